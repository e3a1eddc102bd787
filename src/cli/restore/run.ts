import { basename, extname, resolve } from 'node:path';
import { type Document, parseDocument } from 'yaml';
import type { BackupProps } from '../../constructs/topology/props/backup.js';
import { Names } from '../../contract/names.js';
import { parseTopology } from '../../topology-file/load.js';
import { readTopologyText } from '../../topology-file/read.js';
import { fileOf, writeNew } from '../init/run.js';

export interface RestoreOptions {
  /** The topology whose backups they are: its file, or its name. */
  readonly file: string;
  /** Likewise, the one that is written. @default - the name with `-restored` */
  readonly output?: string;
  /** @default - the newest; where backups are continuous, up to their last second */
  readonly backup?: string;
  readonly time?: string;
  /** Write over a file that is there. */
  readonly force: boolean;
}

export interface Restoring {
  readonly file: string;
  readonly name: string;
  readonly text: string;
}

/**
 * Writes a topology like the one given, which begins with one of its backups. Needs no cluster: that may be what was lost.
 * @throws Error - where it takes no backups, or the new file is there already; TopologyFileError
 */
export function writeRestoring(options: RestoreOptions): Restoring {
  const source = fileOf(options.file);
  const original = readTopologyText(source);
  const { name: oldName, props } = parseTopology(source, original);
  const { backup } = props;
  if (!backup) throw new Error(`${source} has no 'backup': give the file of the topology that took the backups`);
  if (options.time !== undefined && !backup.continuous) {
    throw new Error(`--time needs 'backup.continuous', which ${source} does not have: choose a backup with --backup`);
  }
  const file =
    options.output === undefined ? source.replace(/[^/\\]*$/, `${oldName}-restored.yaml`) : fileOf(options.output);
  const name = resolve(file) === resolve(source) ? oldName : basename(file, extname(file));
  const document = parseDocument(original);
  for (const key of ['migrateFrom', 'migrateTo']) document.delete(key);
  const to = backup.to.replace(/\/+$/, '');
  // Its first backups, of next to nothing, must not be taken for the newest ones.
  if (name === oldName) document.setIn(['backup', 'to'], `${to}/restored`);
  else rename(document, name, new Names(oldName), backup);
  const restore = {
    from: `${to}/${oldName}`,
    config: document.getIn(['backup', 'config']),
    claim: backup.claim,
    backup: options.backup,
    time: options.time ?? (backup.continuous && options.backup === undefined ? 'latest' : undefined),
  };
  document.set('restore', document.createNode(restore, { flow: true }));
  const text = document.toString({ lineWidth: 0 });
  parseTopology(file, text);
  writeNew(file, text, options.force);
  return { file, name, text };
}

/** Secrets that were found by the topology's name are named, so that applications keep their password. */
function rename(document: Document, name: string, old: Names, backup: BackupProps): void {
  if (document.has('name')) document.set('name', name);
  if (backup.config === undefined && backup.claim === undefined) document.setIn(['backup', 'config'], old.backup);
  const makesSecret = ['generated', 'externalSecret', 'literal'].some((key) => document.hasIn(['auth', key]));
  if (document.get('auth') !== 'none' && !makesSecret && !document.hasIn(['auth', 'secret', 'name'])) {
    document.setIn(['auth', 'secret', 'name'], old.secret);
  }
}
