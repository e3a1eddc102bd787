import { createHash } from 'node:crypto';

/** The directory in a custom image that holds the files written by `cdkrs export-programs`. */
export const RELEASE_DIR = '/opt/redis-sentinel';

/** The program in `RELEASE_DIR` that checks the other files and copies them to a pod's volumes. */
export const INSTALL_PROGRAM = 'install.cjs';

export function sha256(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}

/** Returns the checksums of files in the format of `sha256sum`, sorted by file name. */
export function checksums(files: Readonly<Record<string, string | Uint8Array>>): string {
  return Object.entries(files)
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, content]) => `${sha256(content)}  ${name}\n`)
    .join('');
}

/**
 * The version of the ports, logins and messages that pods use between them. Raise it if old and new pods cannot work
 * together, so that `diff` advises a restart with `stopped`. A manifest without it has version 1.
 */
export const PROTOCOL_VERSION = 2;
