import { type ClientFacts, clientEnvironment } from '../../constructs/access/client-facts.js';
import type { clientCommand } from '../commands/local.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { print, printJson } from '../shared/print.js';
import { clusterOf } from '../shared/target.js';
import { resolveTopology } from '../shared/topology-input.js';
import { encode } from '../shared/yaml.js';
import { sidecarText } from './sidecar.js';

export async function run(operand: string, options: OptionsOf<typeof clientCommand>): Promise<void> {
  const { json, format = 'env', prefix, user } = options;
  const { settings, client: facts } = await resolveTopology(operand, clusterOf(options));
  if (json || format === 'json') printJson(facts);
  else print(format === 'sidecar' ? sidecarText(settings, facts) : clientText(facts, format, prefix, user));
}

export function clientText(facts: ClientFacts, format: 'env' | 'values', prefix = 'REDIS', user?: string): string {
  if (!/^[A-Z][A-Z0-9_]*$/.test(prefix)) {
    throw new UsageError(`--prefix must be capital letters, digits and underscores, got '${prefix}'`);
  }
  return format === 'env' ? environmentText(facts, prefix, user) : valuesText(facts, prefix, user);
}

function environmentOf(facts: ClientFacts, prefix: string, user: string | undefined) {
  try {
    return clientEnvironment(facts, prefix, user);
  } catch (error) {
    throw new UsageError(`--user: ${(error as Error).message}`);
  }
}

/** Formats the client settings as `NAME=value` lines, with comments that list the Secrets and pod labels to add. */
function environmentText(facts: ClientFacts, prefix: string, user?: string): string {
  const { variables, secrets } = environmentOf(facts, prefix, user);
  const labels = Object.entries(facts.labels).map(([key, value]) => `${key}: "${value}"`);
  return [
    ...secrets.map(
      ({ name, key, directory, file }) => `# mount key '${key}' of the Secret ${name} as the file ${directory}/${file}`,
    ),
    ...(secrets.length > 0 && facts.namespace !== undefined
      ? [`# outside the namespace ${facts.namespace}, mount copies of these keys`]
      : []),
    `# label the pods ${labels.join(', ')}`,
    ...(facts.waitReplicas > 0 ? [`# after a write that must not be lost: WAIT ${facts.waitReplicas}`] : []),
    ...Object.entries(variables).map(([name, value]) => `${name}=${value}`),
  ].join('\n');
}

/** Formats the client settings as values for an application's Helm chart. */
function valuesText(facts: ClientFacts, prefix: string, user?: string): string {
  const { variables, secrets } = environmentOf(facts, prefix, user);
  const values = {
    podLabels: facts.labels,
    env: Object.entries(variables).map(([name, value]) => ({ name, value })),
    ...(secrets.length > 0 && {
      volumeMounts: secrets.map(({ volume, directory }) => ({ name: volume, mountPath: directory, readOnly: true })),
      volumes: secrets.map(({ volume, name, key, file }) => ({
        name: volume,
        secret: { secretName: name, items: [{ key, path: file }] },
      })),
    }),
  };
  return encode([values]).toString().trimEnd();
}
