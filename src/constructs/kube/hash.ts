import { sha256 } from '../../contract/release.js';

/** The minimum length of a string whose digest is cached. The cache avoids hashing a bundled program repeatedly. */
const LONG_TEXT = 4096;
const digests = new Map<string, string>();

/** Returns a hash of 8 hexadecimal digits, for a name that must change with the content. The order of keys matters. */
export function contentHash(value: unknown): string {
  return sha256(JSON.stringify(value, shortened)).slice(0, 8);
}

function shortened(_key: string, value: unknown): unknown {
  if (typeof value !== 'string' || value.length < LONG_TEXT) return value;
  let digest = digests.get(value);
  if (digest === undefined) {
    digest = sha256(value);
    digests.set(value, digest);
  }
  return digest;
}
