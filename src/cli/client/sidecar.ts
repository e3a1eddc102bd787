import { Sidecar } from '../../constructs/access/sidecar.js';
import { metadata } from '../../constructs/kube/objects.js';
import { clientFacts } from '../../constructs/topology/client-settings.js';
import type { TopologySettings } from '../../constructs/topology/settings.js';
import { encode } from '../shared/yaml.js';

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
    ...(secret ? [`# Its password is under the key '${secret.key}' of the Secret ${secret.name}.`] : []),
    ...('certificate' in options
      ? [`# The Secret ${OWN_CERTIFICATE} must contain the application's client certificate (tls.crt and tls.key).`]
      : []),
    `${encode([values])}---`,
    "# Apply this ConfigMap only if the application is not in the topology's namespace. Either way, the variable NAMESPACE above must name the topology's namespace.",
    String(encode([{ apiVersion: 'v1', kind: 'ConfigMap', metadata: place, data }])).trimEnd(),
  ].join('\n');
}
