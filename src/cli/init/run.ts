import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { SCHEMA_FILE, schemaLine } from '../../topology-file/json-schema.js';
import { keyDocs } from '../../topology-file/key-docs.js';
import { parseTopology } from '../../topology-file/load.js';
import { STDIN } from '../../topology-file/read.js';
import { CHARTS } from '../shared/charts.js';
import { wrapped } from '../shared/print.js';

export interface InitOptions {
  /** A file, or a topology's name; `-`: nothing is written. @default - a topology called `topology` */
  readonly file?: string;
  /** Write over a file that is there. */
  readonly force: boolean;
  /** Folder of this package, which has the schema. */
  readonly home: string;
}

/** What a topology begins with: those lines that stand, and those that are left as comments. */
const CHOICES: readonly { readonly key: string; readonly line: string; readonly stands?: true }[] = [
  { key: 'profile', line: 'profile: default', stands: true },
  { key: 'memory', line: 'memory: 1Gi', stands: true },
  { key: 'auth', line: 'auth: { generated: {} }', stands: true },
  { key: 'verification', line: 'verification: true', stands: true },
  { key: 'name', line: 'name: cache' },
  { key: 'namespace', line: 'namespace: caches' },
  { key: 'auth.secret', line: 'auth: { secret: { name: cache-auth } }' },
  { key: 'engine', line: 'engine: valkey' },
  { key: 'servers', line: 'servers: 5' },
  { key: 'sentinels', line: 'sentinels: { separate: { count: 3 } }' },
  { key: 'persistence', line: 'persistence: { size: 16Gi }' },
  { key: 'maxmemoryPolicy', line: 'maxmemoryPolicy: allkeys-lru' },
  { key: 'writeSafety', line: 'writeSafety: { minReplicasToWrite: 1 }' },
  { key: 'failover', line: 'failover: { downAfter: 3s }' },
  { key: 'resources', line: 'resources: { redis: { cpu: 500m } }' },
  { key: 'spread', line: 'spread: required' },
  { key: 'network', line: 'network: { clients: { namespaces: [shop] } }' },
];

/** @throws Error where the file is there already */
export function initialise({ file: given = 'topology', force, home }: InitOptions): { path?: string; text: string } {
  if (given === STDIN) return { text: topologyText(STDIN, home) };
  const file = newFileOf(given);
  const text = topologyText(file, home);
  // The file's name is the topology's, and not each will do.
  parseTopology(file, text);
  writeNew(file, text, force);
  return { path: file, text };
}

/** @throws Error where the file is there already, unless `force` */
export function writeNew(file: string, text: string, force: boolean): void {
  mkdirSync(dirname(file), { recursive: true });
  try {
    writeFileSync(file, text, { flag: force ? 'w' : 'wx' });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    throw new Error(`${file} is there already; name another file, or give --force to write over it`);
  }
}

/** A name alone is a topology's: its file is where `synth` looks for all of them, if there is such a folder. */
export function fileOf(given: string): string {
  if (/[./\\]/.test(given)) return given;
  return existsSync(CHARTS) ? join(CHARTS, `${given}.yaml`) : `${given}.yaml`;
}

/** The path for a new topology file. @throws Error if it has no YAML extension */
export function newFileOf(given: string): string {
  const file = fileOf(given);
  if (/\.ya?ml$/.test(file)) return file;
  throw new Error(`${file}: a topology file ends in .yaml, so that editors know it; name it ${file}.yaml`);
}

/** @param file that the schema's place is told from */
export function topologyText(file: string, home: string): string {
  const block = (choice: (typeof CHOICES)[number]) => {
    const { summary, default: byDefault = 'none' } = keyDocs(choice.key.split('.'));
    const about = `${choice.key}: ${summary} Default: ${byDefault}`;
    return [...wrapped(`# ${about}`, 120, '# '), choice.stands ? choice.line : `#${choice.line}`, ''];
  };
  return [
    schemaLine(schemaPath(file, home)),
    '# A topology of Redis or Valkey with Sentinel. Every line can be left out. For all keys:',
    '#   cdk8s-redis-sentinel explain',
    '',
    ...CHOICES.flatMap(block),
  ]
    .join('\n')
    .trimEnd()
    .concat('\n');
}

/** From the file's folder; where the package is not below the working folder, the place where npm would put it. */
export function schemaPath(file: string, home: string): string {
  const here = resolve('.');
  const inside = !relative(here, home).startsWith('..');
  const schema = join(inside ? home : join(here, 'node_modules/cdk8s-redis-sentinel'), SCHEMA_FILE);
  const path = relative(dirname(resolve(file)), schema);
  return path.startsWith('.') ? path : `./${path}`;
}
