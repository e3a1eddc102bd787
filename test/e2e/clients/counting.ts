import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { blocksOf, read, root } from '../../repository/docs/support/pages.js';

/**
 * A program that wraps a snippet of docs/clients.md. It prints `loaded` once its packages are loaded, and waits for a
 * line on stdin. It then keeps writing a counter, and prints `ok N` or `failed N …` for each attempt.
 */
export interface Counting {
  /** The contents of its files, by name. */
  readonly files: Readonly<Record<string, string>>;
  /** The command, which runs in the folder with the files. */
  readonly command: readonly [string, ...string[]];
  readonly environment?: Readonly<Record<string, string>>;
  /**
   * The folder in which the working folder is created. Node.js resolves packages from there.
   * @default - in the repository
   */
  readonly parent?: string;
}

/** The connection settings that a client is given. */
export interface ClientInput {
  /** Addresses as `host:port`. */
  readonly sentinels: readonly string[];
  readonly masterName: string;
  readonly password: string;
  /** The ACL user, if any. */
  readonly user?: string;
  /** The trusted CA certificates. Setting them enables TLS. */
  readonly authorities?: string;
}

/** The delay between two writes, in milliseconds. */
export const PAUSE_MS = 50;

/** The folder in which other versions of the clients are installed and cached. */
export const CACHE = join(root, 'node_modules', '.cache', 'clients');

/** Returns the folders with other client versions, such as `PYTHON_CLIENTS=/opt/redis-py-8:/opt/redis-py-6`. */
export const foldersIn = (variable: string) => (process.env[variable] ?? '').split(':').filter((path) => path !== '');

/** Returns the first matching code block of a page. */
export function snippetOf(language: string, isIt: (text: string) => boolean, page = 'docs/clients.md'): string {
  const block = blocksOf(page).find((one) => one.language === language && isIt(one.text));
  if (!block) throw new Error(`${page} has no such snippet in ${language}`);
  return block.text;
}

/** How a client finds the master. */
export type Route = 'sidecar' | 'sentinels';

/** Returns a snippet of a client for which the guide recommends the sidecar. Its Sentinel route is in the record. */
export function snippetVia(route: Route, language: string, part: string): string {
  const page = route === 'sidecar' ? 'docs/clients.md' : 'bench/records/clients.md';
  return snippetOf(language, (text) => text.includes(part), page);
}

/** Returns a client's TLS options for servers and for Sentinels, from the table in docs/clients.md. */
export function tlsWords(client: string): readonly [servers: string, sentinels: string] {
  const row = new RegExp(`^\\| ${client} \\| \`([^|]+)\` \\| (.+) \\|$`, 'm').exec(read('docs/clients.md'));
  if (!row) throw new Error(`docs/clients.md has no row about TLS for ${client}`);
  return [row[1] as string, row[2] as string];
}

/** Writes the files that `bind()` would mount into a folder, and returns the variables that the snippets read. */
export function environmentOf(told: ClientInput, folder: string): Record<string, string> {
  const { user, authorities } = told;
  const mount = join(folder, 'production');
  mkdirSync(mount);
  const write = (name: string, text: string) => {
    writeFileSync(join(mount, name), text);
    return join(mount, name);
  };
  return {
    REDIS_SENTINELS: told.sentinels.join(','),
    REDIS_MASTER_NAME: told.masterName,
    REDIS_PASSWORD_FILE: write('password', told.password),
    ...(user !== undefined && { REDIS_USERNAME: user }),
    ...(authorities !== undefined && { REDIS_TLS: 'true', REDIS_CA_FILE: write('ca.crt', authorities) }),
  };
}
