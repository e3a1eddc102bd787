// A topology does not start with a Secret that it should generate, but that somebody else has created.

import { OWNER_KEY, topologyOf } from '../../contract/names.js';
import { findObject, type KubeObject, podSpecsIn, variableOf } from '../shared/kubernetes.js';
import type { DiffSides, Fact } from './finding.js';
import type { TopologyManifest } from './topology-manifest.js';

/** Returns the names of the Secrets that a topology's Jobs generate. */
export function generatedSecrets(objects: readonly KubeObject[]): string[] {
  const jobs = objects.filter(({ kind, metadata }) => kind === 'Job' && topologyOf(metadata.labels));
  return podSpecsIn(jobs).flatMap(({ containers }) => variableOf(containers, 'SECRET_NAME') ?? []);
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
      field: 'Job SECRET_NAME',
      outcome: 'stalled',
      message: `The topology would generate the Secret ${name}, which already exists. Its pods do not start with a Secret that it has not generated`,
      advice: isSupplied
        ? `To keep the password, set ${settingFor(name, after)}`
        : `If another application owns that Secret, give the topology another name. Otherwise, set ${settingFor(name, after)}`,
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

/** Returns the setting with which a topology reads an existing Secret instead of generating it. */
function settingFor(secret: string, { names }: TopologyManifest): string {
  if (secret === names.internalSecret) return `\`internalSecret: '${secret}'\``;
  if (secret === names.backupSecret) return `\`passwordSecret: '${secret}'\` in \`backup\``;
  if (secret !== names.secret) return `\`secret: { name: '${secret}' }\` for its user`;
  return `\`auth: Auth.fromSecret('${secret}')\`, or \`auth: { secret: { name: ${secret} } }\` in a topology file`;
}
