import { BLOCKS, read } from '../../repository/docs/support/pages.js';

/**
 * A program around a snippet of docs/clients.md. It loads what it needs, prints `loaded`, waits for a line on its standard input, and
 * only then runs the snippet; then it sets the key `count` to 1, 2, 3, … for ever, and prints `ok N` for what was written, any other line for the
 * rest.
 */
export interface Counting {
  /** Files of its folder. */
  readonly files: Readonly<Record<string, string>>;
  /** Run in that folder. */
  readonly command: readonly [string, ...string[]];
  readonly environment?: Readonly<Record<string, string>>;
  /** Where its folder is made, so that it finds its packages. @default - in the repository */
  readonly parent?: string;
}

/** What `bind()` tells an application. */
export interface Told {
  /** `host:port` of each. */
  readonly sentinels: readonly string[];
  readonly masterName: string;
  readonly password: string;
  /** Its name, where there are users. */
  readonly user?: string;
  /** Whom it trusts, where there is TLS, in PEM. */
  readonly authorities?: string;
}

/** Between two writes, ms. */
export const PAUSE_MS = 50;

/** The snippet of docs/clients.md in that language. */
export function snippetOf(language: string, isIt: (text: string) => boolean): string {
  const block = BLOCKS.find((one) => one.page === 'docs/clients.md' && one.language === language && isIt(one.text));
  if (!block) throw new Error(`docs/clients.md has no such snippet in ${language}`);
  return block.text;
}

/** Of the table of docs/clients.md: what the snippet of that client is given for servers, and for Sentinels. */
export function tlsWords(client: string): readonly [servers: string, sentinels: string] {
  const row = new RegExp(`^\\| ${client} \\| \`([^|]+)\` \\| (.+) \\|$`, 'm').exec(read('docs/clients.md'));
  if (!row) throw new Error(`docs/clients.md has no row about TLS for ${client}`);
  return [row[1] as string, row[2] as string];
}

/** The environment that `bind()` gives, its files written by `write`, which returns their paths. */
export function environmentOf(told: Told, write: (name: string, text: string) => string): Record<string, string> {
  const { user, authorities } = told;
  return {
    REDIS_SENTINELS: told.sentinels.join(','),
    REDIS_MASTER_NAME: told.masterName,
    REDIS_PASSWORD_FILE: write('password', told.password),
    ...(user !== undefined && { REDIS_USERNAME: user }),
    ...(authorities !== undefined && { REDIS_TLS: 'true', REDIS_CA_FILE: write('ca.crt', authorities) }),
  };
}
