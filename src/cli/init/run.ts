import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { REDIS_VERSION } from '../../contract/versions/images.js';
import { SCHEMA_FILE, schemaLine } from '../../topology-file/json-schema.js';
import { keyDocs } from '../../topology-file/key-docs.js';
import { parseTopology, STDIN } from '../../topology-file/load.js';
import type { initCommand } from '../commands/local.js';
import { CHARTS, nearestBaseFiles } from '../shared/charts.js';
import { type OptionsOf, packageDir } from '../shared/command.js';
import { asInvoked } from '../shared/kubectl.js';
import { printResult, wrapped } from '../shared/terminal.js';

/** The settings in a new topology file. Only those with `isEnabled` are active. The others are commented out. */
const TEMPLATE_SETTINGS: readonly { readonly key: string; readonly line: string; readonly isEnabled?: true }[] = [
  { key: 'profile', line: 'profile: durable', isEnabled: true },
  // Without a version, an upgrade of the library could also upgrade the engine, which cannot be rolled back.
  { key: 'engine', line: `engine: { redis: "${REDIS_VERSION}" }`, isEnabled: true },
  { key: 'memory', line: 'memory: 1Gi', isEnabled: true },
  { key: 'auth', line: 'auth: { generated: {} }', isEnabled: true },
  { key: 'verification', line: 'verification: true', isEnabled: true },
  { key: 'name', line: 'name: cache' },
  { key: 'namespace', line: 'namespace: caches' },
  { key: 'auth.secret', line: 'auth: { secret: { name: cache-auth } }' },
  { key: 'servers', line: 'servers: 5' },
  { key: 'persistence', line: 'persistence: { size: 16Gi }' },
  { key: 'failover', line: 'failover: { downAfter: 3s }' },
  { key: 'resources', line: 'resources: { redis: { cpu: 500m } }' },
  { key: 'spread', line: 'spread: required' },
  { key: 'network', line: 'network: { clients: { namespaces: [shop] } }' },
];

/**
 * Writes a new topology file, or prints it if `nameOrPath` is `-`.
 * @throws if the file exists and `force` is not set, or its name is invalid
 */
export function run(nameOrPath: string | undefined, { force, json }: OptionsOf<typeof initCommand>): void {
  const file = nameOrPath === STDIN ? STDIN : newFileOf(nameOrPath ?? 'topology');
  const text = topologyText(file, packageDir());
  if (file === STDIN) {
    printResult(json, { text }, text.trimEnd());
    return;
  }
  // Validate before writing, because the file name must be a valid topology name.
  parseTopology(file, text);
  writeNew(file, text, force);
  printResult(json, { file, text }, `${file} new\nNext: ${asInvoked(`cdk8s-redis-sentinel synth ${file}`)}`);
}

/**
 * Writes a file and creates its parent folders.
 * @throws if the file exists and `force` is false
 */
export function writeNew(file: string, text: string, force = false): void {
  mkdirSync(dirname(file), { recursive: true });
  try {
    writeFileSync(file, text, { flag: force ? 'w' : 'wx' });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    throw new Error(`${file} already exists. Choose another file, or use --force to overwrite it.`);
  }
}

/**
 * Turns a topology name into `charts/NAME.yaml`, or into `NAME.yaml` if there is no charts/ folder. A path is returned
 * unchanged.
 */
export function fileOf(nameOrPath: string): string {
  if (/[./\\]/.test(nameOrPath)) return nameOrPath;
  return existsSync(CHARTS) ? join(CHARTS, `${nameOrPath}.yaml`) : `${nameOrPath}.yaml`;
}

/**
 * Returns the path of a new topology file, given a topology name (see `fileOf`) or a path.
 * @throws Error if the path has no YAML extension
 */
export function newFileOf(nameOrPath: string): string {
  const file = fileOf(nameOrPath);
  if (/\.ya?ml$/.test(file)) return file;
  throw new Error(`${file} has no YAML extension. Name it ${file}.yaml, so that editors recognize it.`);
}

/**
 * The text of a new topology file, with a comment for each setting. If there is one base file nearby, the new file
 * extends it, and overrides none of its settings.
 */
export function topologyText(file: string, home: string): string {
  const folder = dirname(file);
  const bases = file === STDIN ? [] : nearestBaseFiles(folder).filter((base) => resolve(base) !== resolve(file));
  const paths = bases.map((base) => relative(folder, base).replaceAll(sep, '/'));
  // Several base files may be alternatives, so the user has to choose.
  const extensions = paths.map((path) => `${paths.length > 1 ? '#' : ''}extends: ${path}`);
  const block = (setting: (typeof TEMPLATE_SETTINGS)[number]) => {
    const { summary, default: byDefault = 'none' } = keyDocs(setting.key.split('.'));
    const about = `${setting.key}: ${summary} Default: ${byDefault}`;
    return [
      ...wrapped(`# ${about}`, 120, '# '),
      setting.isEnabled && paths.length !== 1 ? setting.line : `#${setting.line}`,
      '',
    ];
  };
  return [
    schemaLine(schemaPath(file, home)),
    '# A topology of Redis or Valkey with Sentinel. Every key is optional. To list all keys, run:',
    '#   cdk8s-redis-sentinel explain',
    '',
    ...(paths.length > 0
      ? ['# extends: The base file with shared settings. Keys in this file override it.', ...extensions, '']
      : []),
    ...TEMPLATE_SETTINGS.flatMap(block),
  ]
    .join('\n')
    .trimEnd()
    .concat('\n');
}

/**
 * Returns the path of the JSON schema, relative to the topology file. If this package is installed outside the current
 * directory (globally, for example), the path assumes a copy of the package in ./node_modules.
 */
export function schemaPath(file: string, home: string): string {
  const here = resolve('.');
  const inside = !relative(here, home).startsWith('..');
  const schema = join(inside ? home : join(here, 'node_modules/cdk8s-redis-sentinel'), SCHEMA_FILE);
  const path = relative(dirname(resolve(file)), schema);
  return path.startsWith('.') ? path : `./${path}`;
}
