// A topology does not start with a Secret that it should generate, but that already exists without its mark.

import type { PolicyRule } from 'kubernetes-types/rbac/v1.js';
import { OWNER_KEY, topologyOf } from '../../contract/names.js';
import { isUserSecret } from '../../contract/users.js';
import { findObject, type KubeObject } from '../shared/kubernetes.js';
import type { DiffSides, Fact } from './finding.js';
import type { TopologyManifest } from './topology-manifest.js';

/** Returns the names of the Secrets that a topology's Jobs generate. */
export function generatedSecrets(objects: readonly KubeObject[]): string[] {
  const roles = objects.filter(({ kind, metadata }) => kind === 'Role' && topologyOf(metadata.labels));
  const rules = roles.flatMap((role) => (role.rules ?? []) as PolicyRule[]);
  return rules.flatMap(({ verbs, resourceNames = [] }) => (verbs.includes('patch') ? resourceNames : []));
}

/** Reports the Secrets that the new version generates, although they exist and were not generated for this topology. */
export function* foreignSecrets({ before, after, existing }: Omit<DiffSides, 'operand'>): Generator<Fact> {
  for (const name of generatedSecrets(after.objects)) {
    const live = findObject(existing, { kind: 'Secret', name });
    const isSupplied = suppliedSecrets(before).includes(name);
    if (live ? isGeneratedFor(after.name, live) : !isSupplied) continue;
    yield {
      area: 'topology',
      kind: 'danger',
      field: 'Role rules.resourceNames',
      outcome: 'stalled',
      message: `The topology would generate the Secret ${name}, which already exists. Its pods do not start with a Secret that it has not generated`,
      advice: adviceFor(name, after, isSupplied),
    };
  }
}

function isGeneratedFor(topology: string, { metadata, data = {} }: KubeObject): boolean {
  const owner = topologyOf(metadata.labels);
  return owner === undefined ? Object.hasOwn(data as object, OWNER_KEY) : owner === topology;
}

/** Returns the Secrets that the servers mount, and that the user has to create. */
function suppliedSecrets({ pod }: TopologyManifest): string[] {
  return (pod?.volumes ?? []).flatMap(({ secret }) => (secret?.optional && secret.secretName) || []);
}

function adviceFor(secret: string, topology: TopologyManifest, isSupplied: boolean): string {
  if (isUserSecret(topology.name, secret)) return 'Rename that Secret, or the user';
  const setting = settingFor(secret, topology);
  if (isSupplied) return `To keep the password, set ${setting}`;
  return `If another application owns that Secret, give the topology another name. Otherwise, set ${setting}`;
}

/** Returns the setting with which a topology reads an existing Secret instead of generating it. */
function settingFor(secret: string, { names }: TopologyManifest): string {
  if (secret === names.internalSecret) return `\`internalSecret: '${secret}'\``;
  if (secret === names.backupSecret) return `\`passwordSecret: '${secret}'\` in \`backup\``;
  return `\`auth: Auth.fromSecret('${secret}')\`, or \`auth: { secret: { name: ${secret} } }\` in a topology file`;
}
