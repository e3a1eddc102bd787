import { BACKUP_USER } from '../../../redis/internal-users.js';
import { listedUsers, Password } from '../../auth/password.js';
import { addBackupPassword } from '../../backup/backup-password.js';
import { addCertificate, tlsSecretOf } from '../../tls/certificate.js';
import { hasBackupUser } from '../members.js';
import { tlsAddresses, tlsNames } from '../tls-names.js';
import { addConfig } from '../topology-config.js';
import type { Mounts, TopologyContext } from './context.js';

export function addMounts(context: TopologyContext): Mounts {
  const { scope, settings, part } = context;
  const { auth, tls, resources } = settings;
  const configMapNames = addConfig(context);
  const listed = listedUsers(settings.name, auth, settings.verification !== undefined);
  const { secrets } = new Password(scope, 'Password', {
    ...part,
    auth,
    listed,
    image: settings.images.node,
    resources: resources.jobs,
  });
  const users = Object.fromEntries(listed.map(({ name, secret }) => [name, secret]));
  if (hasBackupUser(settings)) users[BACKUP_USER] = addBackupPassword(scope, part, settings);
  if (tls) addCertificate(scope, { ...part, tls, dnsNames: tlsNames(settings), ipAddresses: tlsAddresses(settings) });
  return {
    configMapNames,
    secrets: { ...secrets, ...(Object.keys(users).length > 0 && { users }) },
    tlsSecret: tls && tlsSecretOf(settings.name, tls),
  };
}
