import { BACKUP_USER } from '../../../redis/internal-users.js';
import { listedUsers, Password } from '../../auth/password.js';
import { addBackupPassword } from '../../backup/backup-password.js';
import { bytes } from '../../schema/units.js';
import { Certificate } from '../../tls/certificate.js';
import { aclPropsOf, hasBackupUser, hasGateway } from '../members.js';
import { tlsAddresses, tlsNames } from '../tls-names.js';
import { TopologyConfig } from '../topology-config.js';
import type { Mounts, TopologyContext } from './context.js';

export function addMounts({ scope, settings, part }: TopologyContext): Mounts {
  const { auth, tls, resources } = settings;
  const { configMapNames } = new TopologyConfig(scope, 'Config', {
    ...part,
    redis: settings,
    sentinel: { ...settings, memoryLimit: bytes(resources.sentinel.limits.memory) },
    acl: aclPropsOf(settings),
    hasGateway: hasGateway(settings),
  });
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
  const certificate =
    tls &&
    new Certificate(scope, 'Certificate', {
      ...part,
      tls,
      dnsNames: tlsNames(settings),
      ipAddresses: tlsAddresses(settings),
    });
  return {
    configMapNames,
    secrets: { ...secrets, ...(Object.keys(users).length > 0 && { users }) },
    tlsSecret: certificate?.secret,
  };
}
