import { tagOf } from '../../contract/versions/images.js';
import { isAtLeast } from '../../contract/versions/version.js';
import { type DiffRule, ifBoth, type RuleFinding } from './finding.js';
import type { TopologyManifest } from './topology-manifest.js';

/** The first Redis version whose data files Valkey cannot read. */
const FIRST_INCOMPATIBLE_REDIS = '7.4';

/** The `diff` rules for changes to the whole topology, such as its namespace, its engine or TLS. */
export const TOPOLOGY: readonly DiffRule[] = [
  {
    area: 'topology',
    field: 'metadata.namespace',
    read: (topology) => topology.workload('server')?.metadata.namespace ?? '(not set)',
    describe: (to, from) => ({
      kind: 'danger',
      message: `The namespace changes from ${from} to ${to}. If the objects end up in a different namespace, a new, empty topology is created there, and pruning (Argo CD, Flux) deletes the old one`,
      advice: 'Keep the namespace, or migrate the data. See "Data that must move" in docs/migration.md',
    }),
  },
  {
    area: 'topology',
    field: 'image of redis',
    read: engineOf,
    describe: ifBoth(describeEngineChange),
  },
  stages(
    'agent TLS_DIR, TLS_TRANSITION',
    ['no TLS', '`transition: accept`', '`transition: prefer`', 'TLS only'],
    (setting) =>
      setting('TLS_DIR') === undefined ? 0 : ({ accept: 1, prefer: 2 }[setting('TLS_TRANSITION') ?? ''] ?? 3),
    'Turn TLS on or off',
  ),
  stages(
    'agent DEFAULT_USER',
    ['no ACL users', '`defaultUser: used`', '`defaultUser: open`', 'ACL users only'],
    (setting) => ({ used: 1, open: 2, closed: 3 })[setting('DEFAULT_USER') ?? ''] ?? 0,
    'Turn on ACL users',
  ),
  {
    area: 'topology',
    field: 'agent PASSWORD_FILE',
    read(topology) {
      const file = topology.setting('PASSWORD_FILE');
      return file && String(file !== 'none');
    },
    describe: ifBoth((to, _, { before }) =>
      needsDowntime(
        before,
        `Servers require ${to === 'true' ? 'a' : 'no'} password`,
        'pods with and without a password cannot connect to each other',
      ),
    ),
  },
  {
    area: 'topology',
    field: 'agent MASTER_NAME',
    read: (topology) => topology.setting('MASTER_NAME'),
    describe: ifBoth((to, from, { before }) =>
      needsDowntime(
        before,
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
      advice: 'Create a second topology, and migrate the data. See "Data that must move" in docs/migration.md',
    })),
  },
];

/** Describes a change that is safe only if the servers are stopped before it. */
function needsDowntime(before: TopologyManifest, change: string, risk: string): string | RuleFinding {
  if (before.isStopped) return change;
  return {
    kind: 'danger',
    message: `${change}. During a rolling update, ${risk}`,
    advice: 'Stop all servers first. See "Apply a change with downtime" in docs/day-2.md',
  };
}

type Setting = (name: string) => string | undefined;

/**
 * Creates a `diff` rule for a setting that must be changed one stage at a time, such as turning on TLS.
 * @param names the descriptions of the stages, in order
 * @param section the heading in docs/day-2.md that explains the procedure
 */
function stages(field: string, names: readonly string[], stageOf: (of: Setting) => number, section: string): DiffRule {
  const read = (topology: TopologyManifest) =>
    topology.setting('TOPOLOGY') && String(stageOf((name) => topology.setting(name)));
  return {
    area: 'topology',
    field,
    read,
    describe: ifBoth((to, from, { before }) => {
      const message = `The topology changes from ${names[Number(from)]} to ${names[Number(to)]}`;
      if (before.isStopped) return message;
      if (Math.abs(Number(to) - Number(from)) === 1) return `${message}. Old and new pods are compatible`;
      return {
        kind: 'danger',
        message: `${message} in one step. During a rolling update, old and new pods cannot connect to each other`,
        advice: `Apply one stage at a time. See "${section}" in docs/day-2.md`,
      };
    }),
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
    message: `${message}. The new engine cannot read the existing data files, so the rolling update stalls at the first pod`,
    advice: 'Create a second topology, and migrate the data. See "Data that must move" in docs/migration.md',
  };
}

/** Returns the major and minor version, such as `8.2`. These two numbers determine the format of the data files. */
function lineOf(version: string): string {
  return version.split('.').slice(0, 2).join('.');
}
