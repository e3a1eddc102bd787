import { SELECTOR_VARIABLE } from '../../contract/backup.js';
import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';
import type { RestoreSelector } from '../../contract/backups/selection.js';
import { BACKUP_USER } from '../../redis/internal-users.js';
import { tlsIn } from '../replication/feeder-settings.js';
import { type EnvironmentReader, readPasswordFile } from '../runtime/settings.js';
import { SentinelSource } from './source.js';
import { RcloneStore } from './store.js';

export function readStore(read: EnvironmentReader, variable = 'FOLDER'): RcloneStore {
  return new RcloneStore(read.path('RCLONE_SOCKET'), read.text(variable));
}

export function readSelector(read: EnvironmentReader): RestoreSelector {
  return JSON.parse(read.optional(SELECTOR_VARIABLE) ?? '{}');
}

/**
 * Reads the retention policy from the environment.
 * @returns undefined if nothing may be deleted
 */
export function readRetention(read: EnvironmentReader): RetentionPolicy | undefined {
  if (!read.has('KEEP')) return undefined;
  const optional = (name: string) => (read.has(name) ? read.number(name, 0) : undefined);
  return {
    last: read.number('KEEP', 1),
    daily: optional('KEEP_DAILY'),
    weekly: optional('KEEP_WEEKLY'),
    monthly: optional('KEEP_MONTHLY'),
  };
}

export function readSource(read: EnvironmentReader): SentinelSource {
  const passwordFile = read.passwordFile('BACKUP_PASSWORD_FILE');
  const tlsDir = read.optional('TLS_DIR');
  const hasClientCertificate = read.optional('TLS_CLIENT') === 'yes';

  return new SentinelSource({
    masterName: read.text('MASTER_NAME'),
    sentinels: read.addresses('SENTINELS'),
    agentPort: read.port('AGENT_PORT'),
    standbyServers: read.has('STANDBY_SERVERS') ? read.addresses('STANDBY_SERVERS') : undefined,
    login: () => ({
      ...(passwordFile !== undefined && { user: BACKUP_USER, password: readPasswordFile(passwordFile) }),
      tls: tlsIn(tlsDir, hasClientCertificate),
    }),
  });
}
