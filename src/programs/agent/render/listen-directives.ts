import { TLS_FILES } from '../../runtime/tls-files.js';
import type { TlsConfig } from '../tls/tls-store.js';
import { quoted } from './quoted.js';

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
