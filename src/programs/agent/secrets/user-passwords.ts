import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { rotationKeys } from '../../../contract/users.js';
import { readText, remove, replaceFile } from '../common/files.js';
import type { PasswordProcess } from '../state/observed-state.js';
import { hashOf, readSecret } from './passwords.js';

/** An ACL user whose password is in a mounted Secret. */
export interface ListedUser {
  /** The name of the password in logs and reports. It is the user's name, unless the Sentinels have their own password. */
  readonly id: string;
  readonly name: string;
  readonly file: string;
  /** Whether the file's directory has the whole Secret, and so its `rotationKeys`. @default false */
  readonly hasRotationKeys?: boolean;
  /** The processes that accept this password. */
  readonly parts: readonly PasswordProcess[];
}

export interface SecretReadResult {
  readonly user: ListedUser;
  /** Whether the user's passwords have changed, and have now been stored. */
  readonly changed: boolean;
  /** The reason why the Secret's value cannot be used. The stored passwords remain valid. */
  readonly fault?: string;
}

/** A password that a process must no longer accept, and whose connections have yet to be closed. */
export interface EndedPassword {
  readonly name: string;
  readonly hash: string;
  readonly part: PasswordProcess;
}

interface StoredHashes extends Pick<ListedUser, 'id' | 'name' | 'parts'> {
  /** The hashes of the passwords in the Secret. The current one is first. */
  readonly declared: readonly string[];
  /** The hash of the password that the current one has replaced, unless it was revoked or is still in the Secret. */
  readonly replaced?: string;
}

interface StoredPasswords {
  readonly users: readonly StoredHashes[];
  readonly ended: readonly EndedPassword[];
}

/** The file in which a subcommand names the hash of a replaced password that the agent must forget. */
export const REVOKED_FILE = 'revoked-password';

/**
 * The passwords of the users that have them in a Secret. A user has the password in its key, and those in the
 * `rotationKeys`. If a password is overwritten, it also stays valid until it is revoked or the pod is recreated.
 *
 * The pod never logs in as these users, so it stores only hashes, on its memory volume.
 */
export class UserPasswords {
  private readonly path: string;
  private stored: StoredPasswords;

  /** @param listed returns the current users */
  constructor(
    private readonly passwordsDir: string,
    private readonly listed: () => readonly ListedUser[],
  ) {
    this.path = join(passwordsDir, 'user-passwords');
    this.stored = JSON.parse(readText(this.path) ?? 'null') ?? { users: [], ended: [] };
  }

  get users(): readonly ListedUser[] {
    return this.listed();
  }

  get ended(): readonly EndedPassword[] {
    return this.stored.ended;
  }

  /** Returns a user of the server or the Sentinel. Undefined if that user is disabled, or has no password in a Secret. */
  find(part: PasswordProcess, name: string): ListedUser | undefined {
    return this.users.find((user) => user.name === name && user.parts.includes(part));
  }

  /** The hashes of a user's passwords, the current one first. Empty if the user has never had a valid password. */
  hashesOf(id: string): readonly string[] {
    return acceptedHashes(this.stored.users.find((user) => user.id === id));
  }

  /**
   * Reads all Secrets and stores the passwords.
   * @throws Error if the hashes cannot be written. Nothing changes in that case.
   */
  refresh(): SecretReadResult[] {
    const revokedPath = join(this.passwordsDir, REVOKED_FILE);
    const revoked = existsSync(revokedPath) ? readText(revokedPath) : undefined;
    const read = this.users.map((user) => {
      const { id, name, parts } = user;
      const before = this.stored.users.find((one) => one.id === id);
      const { declared = before?.declared ?? [], fault } = readSettled(user, before?.declared);
      const [current] = before?.declared ?? [];
      const replaced = current === declared[0] ? before?.replaced : current;
      const isKept = replaced !== undefined && replaced !== revoked && !declared.includes(replaced);
      const hashes: StoredHashes = { id, name, parts, declared, ...(isKept && { replaced }) };
      return { user, fault, hashes, changed: !isDeepStrictEqual(acceptedHashes(hashes), acceptedHashes(before)) };
    });
    const users = read.map(({ hashes }) => hashes);
    const dropped = this.stored.users.flatMap((before) => {
      const now = acceptedHashes(users.find(({ id }) => id === before.id));
      const hashes = acceptedHashes(before).filter((hash) => !now.includes(hash));
      return hashes.flatMap((hash) => before.parts.map((part) => ({ name: before.name, hash, part })));
    });
    this.store({ users, ended: [...this.ended, ...dropped] });
    if (revoked !== undefined) remove(revokedPath);
    return read.map(({ user, changed, fault }) => ({ user, changed, fault }));
  }

  /**
   * Records that the connections with these passwords are closed.
   * @throws Error if the file cannot be written
   */
  closed(ended: readonly EndedPassword[]): void {
    this.store({ ...this.stored, ended: this.ended.filter((one) => !ended.includes(one)) });
  }

  private store(next: StoredPasswords): void {
    if (isDeepStrictEqual(next, this.stored)) return;
    replaceFile(this.path, JSON.stringify(next));
    this.stored = next;
  }
}

function acceptedHashes(user: StoredHashes | undefined): string[] {
  return [...(user?.declared ?? []), ...(user?.replaced === undefined ? [] : [user.replaced])];
}

/**
 * Reads a user's files, and reads a change again until two results agree. Otherwise, an update by the kubelet between
 * two files could make a password that only moves to another key look revoked.
 */
function readSettled(user: ListedUser, known: readonly string[] | undefined): ReturnType<typeof readDeclared> {
  const result = readDeclared(user);
  const isSettled = result.declared === undefined || isDeepStrictEqual(result.declared, known);
  return isSettled ? result : readSettled(user, result.declared);
}

/** Returns the hashes of a user's passwords in its Secret, or the reason why the current password cannot be used. */
export function readDeclared({ file, hasRotationKeys }: ListedUser): { declared?: string[]; fault?: string } {
  const { value, missing, fault } = readSecret(file);
  if (value === undefined) return { fault: missing ? 'its key is not in the Secret' : fault };
  const others = hasRotationKeys ? Object.values(rotationKeys(file)).filter(existsSync) : [];
  return { declared: [...new Set([value, ...others.flatMap((other) => readSecret(other).value ?? [])])].map(hashOf) };
}
