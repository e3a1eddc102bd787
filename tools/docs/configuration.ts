import { entriesOf } from '../../src/constructs/schema/mappings.js';
import type { ValueKind } from '../../src/constructs/schema/value-kind.js';
import { GROUPS } from '../../src/constructs/topology/props.js';
import { keyDocs } from '../../src/topology-file/key-docs.js';

type KeyGroup = (typeof GROUPS)[number];

export const CONFIGURATION_INDEX = 'docs/configuration.md';
const MARKED = /<!-- keys -->[\s\S]*?<!-- end -->/;

/** The title of each page in docs/configuration, by its file name. */
const TITLES = {
  servers: 'Servers and images',
  resources: 'Memory, CPU and Redis',
  durability: 'Persistence and failover',
  security: 'Passwords and TLS',
  network: 'Network and access',
  monitoring: 'Metrics and verification',
  backups: 'Backup and restore',
  migration: 'Migration and standby',
  pods: 'Pods and scheduling',
};

const PAGE_OF_GROUP: Readonly<Record<KeyGroup['title'], keyof typeof TITLES>> = {
  Names: 'servers',
  'Servers and Sentinels': 'servers',
  'Engine and images': 'servers',
  'Memory and CPU': 'resources',
  Redis: 'resources',
  Profile: 'durability',
  Persistence: 'durability',
  'Write safety': 'durability',
  Failover: 'durability',
  Password: 'security',
  TLS: 'security',
  Network: 'network',
  Access: 'network',
  Metrics: 'monitoring',
  Verification: 'monitoring',
  Backups: 'backups',
  Migration: 'migration',
  Standby: 'migration',
  Pods: 'pods',
};

/** A mapping with fewer keys is quicker to read again than to look up. */
const MIN_SHARED_KEYS = 4;

/**
 * Returns the text of every page of the configuration reference, by path.
 * @param index the current text of the index page, in which only the list of pages is generated
 */
export function configurationPages(index: string): ReadonlyMap<string, string> {
  if (!MARKED.test(index)) throw new Error(`${CONFIGURATION_INDEX} has no marks <!-- keys --> and <!-- end -->.`);
  const pages = new Map<string, string>();
  const contents = ['| Page | Keys |', '|---|---|'];
  for (const [name, title] of Object.entries(TITLES)) {
    const groups = GROUPS.filter((group) => PAGE_OF_GROUP[group.title] === name);
    const keys = groups.flatMap((group) => Object.keys(group.keys)).map((key) => `\`${key}\``);
    contents.push(`| [${title}](configuration/${name}.md) | ${keys.join(', ')} |`);
    pages.set(`docs/configuration/${name}.md`, pageOf(title, groups));
  }
  const generated = `<!-- keys -->\n\n${contents.join('\n')}\n\n<!-- end -->`;
  return pages.set(CONFIGURATION_INDEX, index.replace(MARKED, generated));
}

function pageOf(title: string, groups: readonly KeyGroup[]): string {
  return [
    `# Configuration: ${title}`,
    '',
    "<!-- `npm run docs` generates this page from the props' docstrings. -->",
    '',
    '[Configuration](../configuration.md) explains the file format, and lists the other keys.',
    '',
    ...groups.flatMap(sectionOf),
  ].join('\n');
}

/** Returns the table of a group. If several keys contain the same mapping, only the first lists its keys. */
function sectionOf({ title, keys }: KeyGroup): string[] {
  const firstWithMapping = new Map<string, string>();
  const rowsOf = ([path, kind]: KeyEntry): string[] => {
    const nested = nestedKeys(path, kind);
    const mapping = fingerprint(path, kind);
    const first = firstWithMapping.get(mapping);
    if (first) return [`| \`${path}\` | ${describe(path, kind)}<br>Has the same keys as \`${first}\`. |`];
    if (nested.length >= MIN_SHARED_KEYS) firstWithMapping.set(mapping, path);
    return [`| \`${path}\` | ${describe(path, kind)} |`, ...nested.flatMap(rowsOf)];
  };
  return [`## ${title}`, '', '| Key | Description |', '|---|---|', ...Object.entries(keys).flatMap(rowsOf), ''];
}

type KeyEntry = [path: string, kind: ValueKind<unknown>];

function nestedKeys(path: string, kind: ValueKind<unknown>): KeyEntry[] {
  return Object.entries(entriesOf(kind)).map(([name, entry]) => [`${path}.${name}`, entry]);
}

/** Returns a string that is equal for two keys if their nested keys have the same names and documentation. */
function fingerprint(path: string, kind: ValueKind<unknown>): string {
  return nestedKeys(path, kind)
    .map(([key, entry]) => `${key.slice(path.length)} ${describe(key, entry)} (${fingerprint(key, entry)})`)
    .join();
}

/** Returns a table cell with a key's description, default and example. */
function describe(path: string, kind: ValueKind<unknown>): string {
  const { description, default: byDefault = 'none' } = keyDocs(path.split('.'));
  const isMapping = nestedKeys(path, kind).length > 0 && kind.example.includes(':');
  const facts = [kind.required ? '**Required**' : `**Default:** ${byDefault}`];
  if (!isMapping && kind.example !== byDefault) facts.push(`**Example:** \`${kind.example}\``);
  return `${description}<br>${facts.join(' · ')}`.replaceAll('|', '\\|');
}
