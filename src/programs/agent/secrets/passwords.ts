import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { KEPT_PASSWORDS_FILE } from '../../../contract/paths.js';
import { derivedPassword } from '../../../redis/internal-users.js';
import { createFile, readText, replaceFile } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';

/** A password read from a mounted Secret, or the reason why it cannot be used. */
export interface MountedPassword {
  readonly value?: string;
  readonly fault?: string;
  /** Whether the file does not exist or cannot be read. */
  readonly missing?: boolean;
}

export function readSecret(path: string): MountedPassword {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch {
    return { missing: true, fault: `${path} cannot be read. Add the missing key to the Secret` };
  }
  const value = bytes.toString('utf8');
  if (!Buffer.from(value, 'utf8').equals(bytes))
    return {
      fault:
        "the Secret's value is not UTF-8. Use a UTF-8 password, because clients would otherwise send different bytes",
    };
  if (bytes.some((byte) => byte < 0x20 || byte === 0x7f)) {
    return {
      fault:
        "the Secret's value contains a line break or another control character. Create it with 'printf %s' or --from-literal, because 'echo' adds a line break",
    };
  }
  return value === '' ? { fault: "the Secret's value is empty. Set a password of at least one character" } : { value };
}

/**
 * The internal password that this pod derives its logins from and, during a rotation, a second one that its server and Sentinel also
 * accept.
 *
 * The pod's processes do not read the mounted Secret directly. The kubelet can update the Secret at any time, and the
 * other pods may not accept the new password yet. The passwords are stored on the pod's memory volume for the lifetime
 * of the pod.
 */
export class Passwords {
  private constructor(
    private readonly path: string,
    private current: readonly [used: string, accepted?: string],
  ) {}

  /** Loads the stored passwords, or initializes them from the Secret. Returns undefined if neither is available. */
  static load(passwordsDir: string, secret: MountedPassword): Passwords | undefined {
    const path = join(passwordsDir, KEPT_PASSWORDS_FILE);
    const stored = readText(path);
    if (stored) return new Passwords(path, parse(stored));
    if (secret.value === undefined) return undefined;
    // A subcommand can get here at the same time. The first process wins.
    createFile(path, format([secret.value]));
    return new Passwords(path, parse(readText(path) ?? format([secret.value])));
  }

  /** The password that this pod logs in with. */
  get used(): string {
    return this.current[0];
  }

  /** A second password that this pod's server and Sentinel accept besides `used`, during and after a rotation. */
  get accepted(): string | undefined {
    return this.current[1];
  }

  /**
   * Stores the passwords and then makes them current.
   * @throws Error if the file cannot be written. Nothing changes in that case.
   */
  activate(used: string, accepted?: string): void {
    replaceFile(this.path, format([used, accepted]));
    this.current = [used, accepted];
  }

  /** Masks the Sentinels' passwords in a text, such as an error reply that quotes a command. */
  redacted(text: string): string {
    const passwords = this.current.flatMap((password) => (password ? derivedPassword(password, 'sentinel') : []));
    return passwords.reduce((rest, password) => rest.replaceAll(password, '***'), text);
  }
}

function format([used, accepted = '']: readonly [string, string?]): string {
  return `${used}\n${accepted}\n`;
}

function parse(text: string): [string, string?] {
  const [used = '', accepted = ''] = text.split('\n');
  return [used, accepted === '' ? undefined : accepted];
}

/** The SHA-256 hash of a password. ACL rules contain only the hash, never the password. */
export function hashOf(password: string): string {
  return createHash('sha256').update(password).digest('hex');
}

/**
 * Returns the internal password for a subcommand. During a rotation, the Secret may hold a different one.
 * @throws Error if the pod has none
 */
export function internalPassword({ passwordsDir, internalPasswordFile }: AgentSettings): string {
  const passwords = Passwords.load(passwordsDir, readSecret(internalPasswordFile));
  if (!passwords) throw new Error('The internal Secret has no valid password. Run status to see why.');
  return passwords.used;
}
