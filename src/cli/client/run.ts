import { type ClientFacts, clientEnvironment } from '../../constructs/access/client-facts.js';
import { Sidecar } from '../../constructs/access/sidecar.js';
import { metadata } from '../../constructs/kube/objects.js';
import { clientFacts } from '../../constructs/topology/client-settings.js';
import type { TopologySettings } from '../../constructs/topology/settings.js';
import type { clientCommand } from '../commands/local.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { clusterOf, resolveTopology } from '../shared/target.js';
import { print, printJson } from '../shared/terminal.js';
import { encode } from '../shared/yaml.js';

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

/** The placeholder name of the Secret with the application's client certificate. */
const OWN_CERTIFICATE = 'application-tls';

/**
 * Formats the proxy sidecar as values for an application's Helm chart. A second YAML document holds the sidecar's
 * ConfigMap, for applications that run outside the topology's namespace.
 */
export function sidecarText(settings: TopologySettings, client = clientFacts(settings)): string {
  const sidecar = new Sidecar(settings, client);
  const { facts, data, configMapName } = sidecar;
  const options = facts.tls?.clients === 'required' ? { certificate: { name: OWN_CERTIFICATE } } : {};
  const { password, users } = facts;
  const secret = users?.length === 1 ? users[0]?.password : password;
  const values = {
    podLabels: facts.labels,
    extraInitContainers: [sidecar.container(options)],
    extraVolumes: sidecar.mounts(options).map(({ volume }) => volume),
  };
  const { name: topology, labels, annotations } = settings;
  const place = metadata({ topology, labels, annotations }, configMapName);
  return [
    '# Helm values for the application. It reaches the master at 127.0.0.1:6379 and replicas at 127.0.0.1:6380, without TLS.',
    `# Set 'access: { sidecar: true }' in the topology, which then creates and updates the ConfigMap ${configMapName}.`,
    ...(secret ? [`# Its password is under the key '${secret.key}' of the Secret ${secret.name}.`] : []),
    ...('certificate' in options
      ? [`# The Secret ${OWN_CERTIFICATE} must contain the application's client certificate (tls.crt and tls.key).`]
      : []),
    `${encode([values])}---`,
    "# Apply this ConfigMap only if the application is not in the topology's namespace. Either way, the variable NAMESPACE above must name the topology's namespace.",
    String(encode([{ apiVersion: 'v1', kind: 'ConfigMap', metadata: place, data }])).trimEnd(),
  ].join('\n');
}
