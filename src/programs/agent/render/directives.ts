import { TLS_FILES } from '../../runtime/tls-files.js';
import type { TlsConfig } from '../tls/tls-store.js';

export interface ActivePasswords {
  /** The password that this pod logs in with. Undefined if authentication is disabled. */
  readonly used?: string;
  /** A second password that is also accepted. */
  readonly accepted?: string;
}

/**
 * Returns the configuration lines that set the passwords of the `default` user.
 *
 * A second password needs a `user` line, because `requirepass` takes only one. That line grants all permissions, or the
 * server would silently drop transactions when it loads its AOF.
 * @param rules ACL rules that remove some of these permissions. They must keep those that are needed to load an AOF.
 */
export function authDirectives({ used, accepted }: ActivePasswords, rules: readonly string[] = []): string[] {
  const user = (...passwords: string[]) => ['user default on', ...passwords, '~* &* +@all', ...rules].join(' ');
  if (used === undefined) return rules.length === 0 ? [] : [user('nopass')];
  const one = `requirepass ${quoted(used)}`;
  if (accepted !== undefined) return [one, user(quoted(`>${used}`), quoted(`>${accepted}`))];
  return rules.length === 0 ? [one] : [one, user(quoted(`>${used}`))];
}

export interface Login {
  readonly user?: string;
  readonly password?: string;
}

const AUTH_CLIENTS = { none: 'no', optional: 'optional', required: 'yes' } as const;

/**
 * Returns the port and TLS directives of a server or Sentinel. With TLS, the plaintext port is disabled. While TLS is
 * being turned on or off, the process listens on two internal ports, and the agent listens on the public port.
 */
export function listenDirectives(part: 'redis' | 'sentinel', port: number, tls: TlsConfig | undefined): string[] {
  if (!tls) return [`port ${port}`];
  const inner = tls.transition?.[part];
  return [
    `port ${inner?.plain ?? 0}`,
    `tls-port ${inner?.tls ?? port}`,
    ...Object.entries(certificateFiles(tls.dir)).map(([name, path]) => `${name} ${quoted(path)}`),
    `tls-auth-clients ${AUTH_CLIENTS[tls.clients]}`,
    // This applies to a replica's connection to its master, and to all outgoing connections of a Sentinel.
    `tls-replication ${tls.transition?.stage === 'accept' ? 'no' : 'yes'}`,
    'tls-protocols "TLSv1.2 TLSv1.3"',
  ];
}

export function certificateFiles(dir: string): Record<string, string> {
  return {
    'tls-cert-file': `${dir}/${TLS_FILES.cert}`,
    'tls-key-file': `${dir}/${TLS_FILES.key}`,
    'tls-ca-cert-file': `${dir}/${TLS_FILES.ca}`,
  };
}

/** Quotes a value for a Redis configuration file. The value must not contain control characters. */
export function quoted(text: string): string {
  return `"${text.replace(/[\\"]/g, '\\$&')}"`;
}
