// A Sentinel, an operator or a feeder can start a full sync without asking the agent, even while the agent is down. The
// agent therefore holds hard links to the files of a running server in advance. They use no space until the server
// replaces those files.

import { basename, join } from 'node:path';
import { PRIVATE_MODE } from '../common/files.js';
import { listFiles, MANIFEST, readAt } from './append-only.js';
import { type DataSource, newestSource, SNAPSHOT } from './data-files.js';
import type { DataNote } from './decide/replacement.js';
import { createFolder, formatChecked, parseChecked } from './durable-files.js';
import { disk, readIfExists } from './file-system.js';
import { deleteCopy } from './kept-copies.js';
import { HEADER_BYTES, readRdbHeader } from './rdb-header.js';

const FOLDER = 'held';
const NOTE_FILE = 'note.json';

/** The links to a server's data files, and the note that describes their data. */
export class HeldFiles {
  private readonly folder: string;

  constructor(private readonly dataDir: string) {
    this.folder = join(dataDir, 'redis', FOLDER);
  }

  /** The held files, or undefined if there are none. */
  get source(): DataSource | undefined {
    return disk.existsSync(this.folder) ? sourceIn(this.folder) : undefined;
  }

  /** Returns a value that changes whenever the server adds or replaces a file, or undefined if it has no files. */
  async currentVersion(): Promise<string | undefined> {
    return versionOf(await newestSource(this.dataDir));
  }

  heldVersion(): Promise<string | undefined> {
    return versionOf(this.source);
  }

  /** Whether the server has replaced the held files by files that may have other data. */
  async areReplaced(): Promise<boolean> {
    const [held, current] = [this.source, await newestSource(this.dataDir)];
    if (!held) return false;
    if (held.format !== current?.format) return true;
    if (held.format === 'append-only')
      return (await listFiles(held.path)).base !== (await listFiles(current.path)).base;
    if ((await versionOf(held)) === (await versionOf(current))) return false;
    const header = readRdbHeader(await readAt(current.path, 0, HEADER_BYTES));
    const note = this.readNote();
    return !note || header?.replicationId !== note.id || (header.offset ?? 0) < note.offset;
  }

  /**
   * Holds the server's current files instead of any earlier ones.
   * @throws Error if the files no longer have the `version` that `note` describes
   */
  async hold(version: string, note: DataNote): Promise<void> {
    const source = await newestSource(this.dataDir);
    if (!source) throw new Error('the data files have disappeared');
    await createFolder(this.folder, async (draft) => {
      for (const file of await filesOf(source)) await disk.link(file, join(draft, basename(file)));
      await this.writeNote(note, draft);
      if ((await this.currentVersion()) !== version) throw new Error('the server is rewriting its files');
    });
  }

  async release(): Promise<void> {
    if (this.source) await deleteCopy(this.dataDir, FOLDER);
  }

  readNote(): DataNote | undefined {
    return parseChecked(readIfExists(join(this.folder, NOTE_FILE))) as DataNote | undefined;
  }

  /** The note changes during a failover, so it is not flushed. Replaced files without a note are kept. */
  async writeNote(note: DataNote, folder = this.folder): Promise<void> {
    const file = await disk.open(join(folder, NOTE_FILE), 'w', PRIVATE_MODE);
    try {
      await file.writeFile(formatChecked(note));
    } finally {
      await file.close();
    }
  }
}

function sourceIn(folder: string): DataSource {
  const dump = join(folder, SNAPSHOT);
  return disk.existsSync(dump) ? { format: 'snapshot', path: dump } : { format: 'append-only', path: folder };
}

async function versionOf(source: DataSource | undefined): Promise<string | undefined> {
  if (source?.format === 'snapshot') return String((await disk.stat(source.path)).ino);
  return source && readIfExists(join(source.path, MANIFEST));
}

async function filesOf({ format, path }: DataSource): Promise<string[]> {
  if (format === 'snapshot') return [path];
  const { base, increments } = await listFiles(path);
  return [MANIFEST, base ?? [], increments].flat().map((name) => join(path, name));
}
