import { topologyManifest } from '../../src/cli/shared/manifests.js';
import { MAX_TOPOLOGY_NAME_LENGTH } from '../../src/contract/names.js';
import { parseTopology } from '../../src/topology-file/load.js';

export const LONGEST_NAME = 'n'.repeat(MAX_TOPOLOGY_NAME_LENGTH);

const COMMON = `
labels: { team: shop }
annotations: { contact: shop }
pod: { labels: { tier: data }, annotations: { owner: shop }, imagePullSecrets: [pull], nodeSelector: { kubernetes.io/os: linux } }
defaultCpuLimit: 1
backup: { schedule: "0 3 * * *", to: s3:backups, continuous: true }
verification: true
network:
  from: [{ ipBlock: { cidr: 10.0.0.0/8 } }]
  metrics: { namespaces: [monitoring] }
  ingress: [{ ports: [{ protocol: TCP, port: 15008 }] }]
  egress: [{ ports: [{ protocol: TCP, port: 15012 }] }]
`;

/** Some features exclude each other, so it takes several topologies to turn all of them on. Add new features here. */
const FEATURES = {
  'with volumes and official images': `
profile: async
sentinels: { separate: { count: 3 } }
auth: { generated: {}, users: [{ name: shop }] }
tls: { certManager: { issuer: { name: ours } } }
metrics: { exporter: true, monitor: { kind: ServiceMonitor }, rules: true, dashboard: true }
restore: { from: s3:earlier }
access: { master: true, read: true }
`,
  'with the durable profile and external clients': `
profile: durable
allowPlainText: true
access: { master: true, external: { host: redis.example.com, firstPort: 30060 } }
images: { programs: registry.example.com/programs:1 }
`,
  'that is a standby': `
profile: async
allowPlainText: true
standbyOf: { server: west.example.com }
access: { sidecar: true }
images: { programs: registry.example.com/programs:1 }
`,
  'without volumes, with hardened images': `
profile: cache
auth: { externalSecret: { store: { name: vault }, remoteKey: redis } }
metrics: { exporter: true, monitor: true }
migrateFrom: { server: old }
access: { master: true, sidecar: true }
images: { shell: docker.io/library/busybox:1.37.0-musl, programs: registry.example.com/programs:1 }
`,
};

/** Returns the objects of topologies that have the longest allowed name, and together use every feature. */
export function everyFeature(namespace = 'caches', name = LONGEST_NAME) {
  return Object.entries(FEATURES).map(([title, text]) => ({
    title,
    objects: topologyManifest(parseTopology(`${name}.yaml`, `namespace: ${namespace}${COMMON}${text}`)).objects,
  }));
}
