import { join } from 'node:path';
import { readText, replaceFile } from '../common/files.js';
import type { PasswordProcess } from '../state/observed-state.js';
import { hashOf, readSecret } from './passwords.js';

/** An ACL user whose password is in a mounted Secret. */
export interface ListedUser {
  /** The name of the password in logs and reports. It is the user's name, unless the Sentinels have their own password. */
  readonly id: string;
  readonly name: string;
  readonly file: string;
  /** The processes that accept this password. */
  readonly parts: readonly PasswordProcess[];
}

export interface SecretReadResult {
  readonly user: ListedUser;
  /** Whether the Secret contained a new password, which has now been stored. */
  readonly changed: boolean;
  /** The reason why the Secret's value cannot be used. The stored passwords remain valid. */
  readonly fault?: string;
}

/**
 * The passwords of users that have their own Secret. Each user has up to two passwords: the newest and the previous
 * one. The previous password stays valid until the pod is recreated. The pod never logs in as these users, so it stores
 * only hashes, on its memory volume.
 */
export class UserPasswords {
  private readonly path: string;
  /** The password hashes by user, newest first. */
  private stored: Readonly<Record<string, readonly string[]>>;

  constructor(
    passwordsDir: string,
    readonly users: readonly ListedUser[],
  ) {
    this.path = join(passwordsDir, 'user-passwords');
    this.stored = parseHashes(readText(this.path));
  }

  /** Returns a user of the server or the Sentinel. Undefined if that user has no Secret of its own. */
  find(part: PasswordProcess, name: string): ListedUser | undefined {
    return this.users.find((user) => user.name === name && user.parts.includes(part));
  }

  /** The hashes of a user's passwords, newest first. Empty if the user has never had a valid password. */
  hashesOf(id: string): readonly string[] {
    return this.stored[id] ?? [];
  }

  /**
   * Reads all Secrets and stores any new passwords.
   * @throws Error if the hashes cannot be written. Nothing changes in that case.
   */
  refresh(): SecretReadResult[] {
    const next: Record<string, readonly string[]> = { ...this.stored };
    const results = this.users.map((user): SecretReadResult => {
      const { value, missing, fault } = readSecret(user.file);
      if (value === undefined) return { user, changed: false, fault: missing ? 'its key is not in the Secret' : fault };
      const [newest] = this.hashesOf(user.id);
      const hash = hashOf(value);
      if (hash === newest) return { user, changed: false };
      next[user.id] = newest === undefined ? [hash] : [hash, newest];
      return { user, changed: true };
    });
    if (results.some(({ changed }) => changed)) {
      replaceFile(this.path, JSON.stringify(next));
      this.stored = next;
    }
    return results;
  }
}

function parseHashes(text: string | undefined): Record<string, string[]> {
  try {
    return JSON.parse(text ?? '{}') as Record<string, string[]>;
  } catch {
    // If the file is corrupt, start again from the mounted Secrets.
    return {};
  }
}
