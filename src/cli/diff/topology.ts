import { tagOf } from '../../contract/versions/images.js';
import { isAtLeast } from '../../contract/versions/version.js';
import { nextCommit, STAGED_FEATURES, type StagedFeature } from '../shared/stages.js';
import { type DiffRule, ifBoth, type RuleFinding } from './finding.js';
import type { TopologyManifest } from './topology-manifest.js';

/** The first Redis version whose data files Valkey cannot read. */
const FIRST_INCOMPATIBLE_REDIS = '7.4';

const MIGRATE = 'See docs/migration.md#migrate-to-another-topology';

/** The `diff` rules for changes to the whole topology, such as its namespace, its engine or TLS. */
export const TOPOLOGY: readonly DiffRule[] = [
  {
    area: 'topology',
    field: 'metadata.namespace',
    read: (topology) => topology.workload('server')?.metadata.namespace ?? '(not set)',
    describe: (to, from) => ({
      kind: 'danger',
      outcome: 'recreated',
      message: `The namespace changes from ${from} to ${to}. The data does not move to another namespace`,
      advice: `Keep the namespace, or migrate the data. ${MIGRATE}`,
    }),
  },
  {
    area: 'topology',
    field: 'image of redis',
    read: engineOf,
    describe: ifBoth(describeEngineChange),
  },
  ...STAGED_FEATURES.map(stageRule),
  passwordRule('PASSWORD_FILE', 'Servers'),
  passwordRule('SENTINEL_PASSWORD_FILE', 'Sentinels'),
  {
    area: 'topology',
    field: 'agent MASTER_NAME',
    read: (topology) => topology.setting('MASTER_NAME'),
    describe: ifBoth((to, from) =>
      needsDowntime(
        `The Sentinel master name changes from \`${from}\` to \`${to}\``,
        'old and new Sentinels use different names, so they can lose their majority',
      ),
    ),
  },
  {
    area: 'topology',
    field: 'agent SENTINELS',
    read: (topology) => topology.workload('server') && String(topology.podsOf('sentinel')),
    describe: ifBoth((to, from) => ({
      kind: 'danger',
      message: `There are ${to} Sentinels in separate pods instead of ${from}. This change has not been tested while clients write`,
      advice: `Create a second topology, and migrate the data. ${MIGRATE}`,
    })),
  },
];

/** Describes a change that is safe only if the servers are stopped before it. */
function needsDowntime(message: string, risk: string): RuleFinding {
  const advice = 'Stop all servers first. See docs/day-2.md#apply-a-change-with-downtime';
  return { message, overlap: { outcome: 'outage', message: `During a rolling update, ${risk}`, advice } };
}

function passwordRule(variable: string, owners: string): DiffRule {
  return {
    area: 'topology',
    field: `agent ${variable}`,
    // Without a setting of their own, the Sentinels share the servers' password.
    read: (topology) => ((topology.setting(variable) ?? topology.setting('PASSWORD_FILE')) === 'none' ? 'no' : 'a'),
    describe: (to) =>
      needsDowntime(
        `${owners} require ${to} password`,
        'pods with and without a password cannot connect to each other',
      ),
  };
}

/** Creates the `diff` rule for a feature that must be turned on or off one stage at a time. */
function stageRule(feature: StagedFeature): DiffRule {
  const { name, field, stages, guide } = feature;
  const describe = (to: number, from: number): RuleFinding => {
    const direction = to > from ? 1 : -1;
    const message = `${name}: stage ${to} of ${stages.length - 1} (${stages[to]}) follows stage ${from} (${stages[from]})`;
    if (to !== from + direction) {
      const risk = 'This skips a stage, so old and new pods, or their clients, cannot connect to each other';
      const advice = `Commit ${stages[from + direction]} first. See ${guide}`;
      return { message, overlap: { outcome: 'outage', message: risk, advice } };
    }
    const next = nextCommit(feature, to, direction);
    const before = `Apply this only if \`status\` reports that stage ${from} is complete`;
    const steps = [
      ...(from > 0 && from < stages.length - 1 ? [before] : []),
      next ? `Wait until \`status\` reports that stage ${to} is complete. Then, ${next}` : 'This is the last stage',
    ];
    return { message, overlap: { advice: steps.join('. ') } };
  };
  return {
    area: 'topology',
    field,
    read: (topology) => {
      const servers = topology.workload('server');
      return servers && String(feature.stageOf(servers));
    },
    describe: ifBoth((to, from) => describe(Number(to), Number(from))),
  };
}

/** The engine and its version, such as `redis 8.2.1`. */
function engineOf(topology: TopologyManifest): string | undefined {
  const version = tagOf(topology.container('redis')?.image ?? '');
  const kind = topology.setting('ENGINE');
  return kind && /^\d/.test(version) ? `${kind} ${version}` : undefined;
}

/**
 * Describes a change of the Redis or Valkey version, or a switch between the two. The change is reported as dangerous
 * if the new server cannot read the existing data files. See "Upgrade Redis or Valkey" in docs/day-2.md.
 */
function describeEngineChange(to: string, from: string): string | RuleFinding {
  const [kind = '', version = ''] = to.split(' ');
  const [oldKind = '', old = ''] = from.split(' ');
  const message = `The engine changes from ${from} to ${to}`;
  const isOlder = kind === oldKind && !isAtLeast(lineOf(version), lineOf(old));
  const isIncompatible = kind !== oldKind && (oldKind === 'valkey' || isAtLeast(old, FIRST_INCOMPATIBLE_REDIS));
  if (!isOlder && !isIncompatible) return message;
  return {
    kind: 'danger',
    outcome: 'stalled',
    message: `${message}. The new engine cannot read the existing data files`,
    advice: `Create a second topology, and migrate the data. ${MIGRATE}`,
  };
}

/** Returns the major and minor version, such as `8.2`. These two numbers determine the format of the data files. */
function lineOf(version: string): string {
  return version.split('.').slice(0, 2).join('.');
}
