import type { TopologySettings } from '../../constructs/topology/settings.js';
import { BITNAMI_KEYS } from './bitnami-keys.js';
import type { TopologyDraft } from './draft.js';
import { downAfterDifference, memoryDifference, type SourceFormat } from './source-format.js';

const NO_MASTER_SERVICE =
  "the chart creates no master Service if Sentinel is enabled; set 'access: { master: true }' to get one";

/**
 * Derives the number of servers and applies the chart's defaults. Without Sentinel, the chart differs in two ways: its
 * replica count excludes the master, and clients connect to the Service `<name>-master`. In that case, the topology
 * gets a master Service too.
 */
function prepare(draft: TopologyDraft): void {
  const hasSentinel = draft.get('$sentinel') === true || draft.get('masterName') !== undefined;
  const replicas = draft.get<number>('$replicas');
  if (draft.get('$standalone')) draft.move('$standalone', 'servers', 1);
  else if (!hasSentinel && replicas === 3)
    draft.drop(
      '$replicas',
      "unchanged from the chart's default of 3 replicas, so not converted; the topology has a master and 2 replicas by default",
    );
  else if (replicas !== undefined) draft.move('$replicas', 'servers', hasSentinel ? replicas : replicas + 1);
  if (!hasSentinel) draft.setDefault('$wantsMaster', true);
  if (draft.get('$tls')) draft.setDefault('$tlsClients', 'required');
  draft.moveBelow('$masterAccess', hasSentinel ? undefined : 'access.master', NO_MASTER_SERVICE);
}

function differences(draft: TopologyDraft, settings: TopologySettings): string[] {
  return [
    ...memoryDifference(draft, settings, "the chart's limit was 192Mi, or none in older versions"),
    ...downAfterDifference(draft, settings, 'the chart waited 60s'),
    ...draft.unlessSet(
      'spread',
      'each server needs its own node; set `spread: preferred` for soft anti-affinity, as in the chart',
    ),
    ...draft.unlessSet('redisConfig.rename-command', 'FLUSHALL and FLUSHDB are enabled; the chart disabled them'),
  ];
}

const common = {
  sentinelsAreOptional: true,
  table: BITNAMI_KEYS,
  order: ['replica', 'slave', 'master', 'primary'],
  defaults: {
    'sentinel.downAfterMilliseconds': 60_000,
    'sentinel.failoverTimeout': 180_000,
    ...Object.fromEntries(
      ['master', 'primary', 'replica', 'slave'].flatMap((part) => [
        [`${part}.terminationGracePeriodSeconds`, 30],
        [`${part}.podAntiAffinityPreset`, 'soft'],
        [`${part}.resourcesPreset`, 'nano'],
        [`${part}.disableCommands`, 'FLUSHDB,FLUSHALL'],
      ]),
    ),
    'metrics.podAnnotations.prometheus.io/scrape': true,
    'metrics.podAnnotations.prometheus.io/port': 9121,
  },
  offByDefault: [
    ...['metrics', 'metrics.serviceMonitor', 'metrics.podMonitor', 'metrics.prometheusRule', 'tls'],
    ...['sentinel.masterService', 'sentinel.externalAccess', 'replica.autoscaling', 'volumePermissions', 'sysctl'],
    ...['sysctlImage', 'diagnosticMode', 'useExternalDNS', 'serviceBindings', 'auth.acl'],
    ...['replica.externalMaster', 'sentinel.externalMaster', 'replica.externalPrimary', 'sentinel.externalPrimary'],
    ...['master', 'primary', 'replica', 'slave'].map((part) => `${part}.persistentVolumeClaimRetentionPolicy`),
  ],
  prepare,
  differences,
  headless: (name: string) => `${name}-headless`,
};

/** Returns a function that computes the chart's `fullname`, the base name of its objects, from a release name. */
const fullnameOf = (chart: string) => (release: string) => (release.includes(chart) ? release : `${release}-${chart}`);

/**
 * Returns a function that lists the chart's Services.
 * @param master the chart's word for the master: `master` or `primary`
 */
function services(master: string): SourceFormat['services'] {
  return (name) => [
    { old: name, routesTo: 'sentinel' },
    { old: `${name}-${master}`, routesTo: 'master' },
    { old: `${name}-replicas`, routesTo: 'read' },
    { old: `${name}-headless`, routesTo: 'server' },
  ];
}

/** The keys that identify a values file as belonging to Bitnami's Redis or Valkey chart. */
const SIGNATURE_KEYS = [
  ...['architecture', 'replica', 'replica.replicaCount', 'sentinel.enabled', 'commonConfiguration', 'metrics.enabled'],
  ...['auth.enabled', 'auth.sentinel', 'auth.password', 'auth.existingSecret'],
];

export const BITNAMI_REDIS: SourceFormat = {
  ...common,
  id: 'bitnami-redis',
  title: "the values of Bitnami's Redis chart",
  signatureKeys: [
    ...SIGNATURE_KEYS,
    'master',
    'slave',
    'sentinel.masterSet',
    'cluster.slaveCount',
    'usePassword',
    'global.redis',
  ],
  secretKey: 'redis-password',
  objects: fullnameOf('redis'),
  services: services('master'),
};

export const BITNAMI_VALKEY: SourceFormat = {
  ...common,
  id: 'bitnami-valkey',
  title: "the values of Bitnami's Valkey chart",
  signatureKeys: [...SIGNATURE_KEYS, 'primary', 'sentinel.primarySet', 'global.valkey'],
  secretKey: 'valkey-password',
  prepare(draft) {
    draft.setDefault('$engine', 'valkey');
    prepare(draft);
    if (draft.get('$sentinel')) draft.setDefault('masterName', 'myprimary');
  },
  objects: fullnameOf('valkey'),
  services: services('primary'),
};
