import type { BackupManifest, RestoreTestResult } from '../../contract/backups/catalog.js';

/**
 * The cap on the sequence numbers of backups. Once it is reached, all further backups get this number. Without the cap,
 * a forged manifest with a huge number could make the next backup's number invalid.
 */
export const MAX_SEQUENCE = 2 ** 48;

export const dumpOf = (name: string) => `${name}.rdb`;
export const manifestOf = (name: string) => `${name}.json`;
export const testOf = (name: string) => `${name}.test.json`;

const BACKUP_FILE = /^(\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ-[0-9a-f]{4})\.(?:rdb|json|test\.json)$/;

/** Formats a time for file names, such as `2026-12-22T03-00-00Z`. Some remotes do not allow colons. */
export function nameAt(time: Date): string {
  return `${time.toISOString().slice(0, 19).replaceAll(':', '-')}Z`;
}

/** Returns the name of the backup that a file belongs to, or undefined for any other file. */
export function backupNameOf(file: string): string | undefined {
  return BACKUP_FILE.exec(file)?.[1];
}

type Check = (value: unknown) => boolean;

const isCount: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const isFlag: Check = (value) => typeof value === 'boolean';
const matches = (pattern: RegExp) => (value: unknown) => typeof value === 'string' && pattern.test(value);
/**
 * Accepts 1 to 200 printable ASCII characters. Manifest fields are printed on terminals, so they must not hold control
 * characters.
 */
const isText = matches(/^[ -~]{1,200}$/);
const isTime: Check = (value) => typeof value === 'string' && new Date(value).toJSON() === value;

const MANIFEST_FIELDS: Readonly<Record<keyof BackupManifest, Check>> = {
  version: (value) => value === 2,
  name: isText,
  topology: isText,
  namespace: isText,
  incarnation: isText,
  sequence: (value) => isCount(value) && (value as number) <= MAX_SEQUENCE,
  time: isTime,
  forArchive: isFlag,
  engine: isText,
  keys: isCount,
  exactKeys: isFlag,
  databases: isCount,
  modules: (value) => Array.isArray(value) && value.every(isText),
  usedMemory: isCount,
  bytes: (value) => isCount(value) && value !== 0,
  sha256: matches(/^[0-9a-f]{64}$/),
  replicationId: matches(/^[0-9a-f]{40}$/),
  offset: isCount,
};

const TEST_FIELDS: Readonly<Record<keyof RestoreTestResult, Check>> = {
  time: isTime,
  seconds: Number.isFinite,
  problem: (value) => value === undefined || typeof value === 'string',
};

/** Parses a manifest from the bucket, which is not trusted. @returns the manifest, or why it is invalid */
export function parseManifest(text: string): BackupManifest | string {
  return parseFields<BackupManifest>(text, MANIFEST_FIELDS);
}

/** Parses a test result from the bucket. @returns undefined if it is invalid */
export function parseTestResult(text: string): RestoreTestResult | undefined {
  const result = parseFields<RestoreTestResult>(text, TEST_FIELDS);
  if (typeof result === 'string') return undefined;
  return { ...result, problem: result.problem?.replace(/\p{Cc}/gu, ' ') };
}

/** Parses a JSON object, and keeps only the listed `fields`. Returns the reason if the text or a field is invalid. */
function parseFields<T>(text: string, fields: Readonly<Record<string, Check>>): T | string {
  let input: Record<string, unknown> | null;
  try {
    input = JSON.parse(text);
  } catch {
    return 'it is not JSON';
  }
  const known: Record<string, unknown> = {};
  for (const [field, isValid] of Object.entries(fields)) {
    if (!isValid(input?.[field])) return `its field ${field} is missing or invalid`;
    known[field] = input?.[field];
  }
  return known as T;
}
