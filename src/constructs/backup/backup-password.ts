import type { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { GeneratedSecret } from '../auth/generated-secret.js';
import type { PartProps } from '../kube/objects.js';
import type { SecretKey } from '../kube/pod-set.js';
import type { ContainerResources } from '../kube/resources.js';
import type { ResolvedBackup } from './resolved.js';

export interface BackupPasswordOptions {
  readonly backup?: ResolvedBackup;
  readonly images: { readonly node: string };
  readonly resources: { readonly jobs: ContainerResources };
}

/**
 * Returns the Secret with the password of the ACL user `backup`. Also adds a Job that generates the Secret, unless
 * `backup.passwordSecret` is set. The password is independent of the topology's password, so that the pods that take
 * backups hold no password that allows writes.
 */
export function addBackupPassword(scope: Construct, part: PartProps, options: BackupPasswordOptions): SecretKey {
  const existing = options.backup?.passwordSecret;
  const secret = { name: existing ?? new Names(part.topology).backupSecret, key: 'password' };
  if (existing === undefined) {
    new GeneratedSecret(scope, 'BackupPassword', {
      ...part,
      secretName: secret.name,
      secretKey: secret.key,
      image: options.images.node,
      resources: options.resources.jobs,
    });
  }
  return secret;
}
