import type { Container } from 'kubernetes-types/core/v1.js';
import { VOLUMES } from '../../constructs/kube/container.js';
import { SELECTOR_VARIABLE } from '../../contract/backup.js';
import { tagOf } from '../../contract/versions/images.js';
import { isAtLeast } from '../../contract/versions/version.js';
import { variableOf, type Workload } from '../shared/kubernetes.js';
import { listed } from '../shared/phrases.js';
import { nextCommit, nextStage, STAGED_FEATURES, type StagedFeature } from '../shared/stages.js';
import { type DiffRule, type DiffSides, ifBoth, type RuleFinding } from './finding.js';
import type { TopologyManifest } from './topology-manifest.js';

/** The first Redis version whose data files Valkey cannot read. */
const FIRST_INCOMPATIBLE_REDIS = '7.4';

const TEST_STREAMS =
  'The new version may not load a stream that has had both deletions and trims, so test it with a restore of that backup. ';

const MIGRATE = 'See docs/migration.md#migrate-to-another-topology';

/** The `diff` rules for changes to the whole topology, such as its namespace, its engine or TLS. */
const SETTINGS: readonly DiffRule[] = [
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
  {
    area: 'topology',
    field: 'agent PROTOCOL',
    read: (topology) => topology.workload('server') && (topology.setting('PROTOCOL') ?? '1'),
    describe: ifBoth((to, from) =>
      needsDowntime(
        `The pods use version ${to} of the protocol between them instead of version ${from}`,
        'old and new pods cannot work together',
      ),
    ),
  },
  ...STAGED_FEATURES.map(stageRule),
  {
    area: 'topology',
    field: 'StatefulSet volume internal-auth',
    read: ({ pod }) =>
      pod && (pod.volumes?.find(({ name }) => name === VOLUMES.internalAuth)?.secret?.secretName ?? ''),
    describe: ifBoth(describeInternalSecret),
  },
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

/** @param to the name of the Secret with the internal password. It is empty for a release that has no such Secret. */
function describeInternalSecret(to: string, from: string): RuleFinding {
  const risk = 'old and new pods cannot log in to each other';
  if (to === '') return needsDowntime("The applications' password becomes the administrator's", risk);
  if (from === '') {
    return needsDowntime(
      `The topology's components get their own passwords, from the Secret ${to}. The default user keeps its password, and loses the administrative commands`,
      risk,
    );
  }
  return {
    message: `The internal password comes from the Secret ${to} instead of ${from}`,
    overlap: { message: 'Both must contain the same passwords during the rolling update' },
  };
}

function passwordRule(variable: string, owners: string): DiffRule {
  return {
    area: 'topology',
    field: `agent ${variable}`,
    // Without a setting of their own, the Sentinels share the servers' password.
    read: (topology) => ((topology.setting(variable) ?? topology.setting('PASSWORD_FILE')) === 'none' ? 'no' : 'a'),
    describe: (to) =>
      needsDowntime(`${owners} require ${to} password`, 'a client cannot log in to both the old and the new pods'),
  };
}

/** Creates the `diff` rule for a feature that must be turned on or off one stage at a time. */
function stageRule(feature: StagedFeature): DiffRule {
  const { name, field, stages, guide } = feature;
  const describe = (to: number, from: number, sides: DiffSides): RuleFinding => {
    const [old, now] = [sides.before.workload('server'), sides.after.workload('server')] as [Workload, Workload];
    const direction = to > from ? 1 : -1;
    const message = `${name}: stage ${to} of ${stages.length - 1} (${stages[to]}) follows stage ${from} (${stages[from]})`;
    const required = feature.optionalStage?.(now) === undefined ? from + direction : nextStage(feature, old, direction);
    if (to !== from + direction && to !== required) {
      const risk = 'This skips a stage, so old and new pods, or their clients, cannot connect to each other';
      const advice = `Commit ${stages[required]} first. See ${guide}`;
      return { message, overlap: { outcome: 'outage', message: risk, advice } };
    }
    const next = nextCommit(feature, now, direction);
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
    describe: ifBoth((to, from, sides) => describe(Number(to), Number(from), sides)),
  };
}

/** The engine and its version, such as `redis 8.2.1`. */
export function engineOf(topology: TopologyManifest): string | undefined {
  const version = tagOf(topology.container('redis')?.image ?? '');
  const kind = topology.setting('ENGINE');
  return kind && /^\d/.test(version) ? `${kind} ${version}` : undefined;
}

/**
 * Describes a change of the Redis or Valkey version, or a switch between the two. The change is reported as dangerous
 * if the new server cannot read the existing data files. See "Upgrade Redis or Valkey" in docs/day-2.md.
 */
function describeEngineChange(to: string, from: string): string | RuleFinding {
  const message = `The engine changes from ${from} to ${to}`;
  if (readsFilesOf(to, from)) {
    if (readsFilesOf(from, to)) return message;
    return {
      isIrreversible: true,
      message: `${message}. This cannot be rolled back, because ${from} may not read the new engine's data`,
      advice: `Take a backup first. ${mayRejectStreams(to, from) ? TEST_STREAMS : ''}To keep the old version, set it in \`engine\``,
    };
  }
  return {
    kind: 'danger',
    outcome: 'stalled',
    message: `${message}. The new engine cannot read the existing data files`,
    advice: `Create a second topology, and migrate the data. ${MIGRATE}`,
  };
}

/** Redis loads no stream node without a live entry from 8.8 on, and a trim can leave such a node before 8.12 (redis#15815). */
function mayRejectStreams(reader: string, writer: string): boolean {
  const isRedisSince = (engine: string, since: string) =>
    engine.startsWith('redis ') && isAtLeast(engine.slice('redis '.length), since);
  return isRedisSince(reader, '8.8') && !isRedisSince(writer, '8.12');
}

/** Whether one engine, such as `redis 8.2.1`, can read the data files and the full syncs of another. */
function readsFilesOf(reader: string, writer: string): boolean {
  const [kind, version = ''] = reader.split(' ');
  const [writerKind, writerVersion = ''] = writer.split(' ');
  if (kind === writerKind) return isAtLeast(lineOf(version), lineOf(writerVersion));
  return writerKind === 'redis' && !isAtLeast(writerVersion, FIRST_INCOMPATIBLE_REDIS);
}

/** Returns the major and minor version, such as `8.2`. These two numbers determine the format of the data files. */
function lineOf(version: string): string {
  return version.split('.').slice(0, 2).join('.');
}

const RESTORE_IN_PLACE = 'To replace the data of a running topology, run `cdkrs restore`';

const LOADS_NOTHING: RuleFinding = {
  kind: 'danger',
  message:
    '`restore` and `migrateFrom` only load data into a new topology. The existing topology keeps its data, and nothing is loaded',
  advice: `To load the data, create a topology with another name. ${RESTORE_IN_PLACE}`,
};

/**
 * The `diff` rules for the keys that connect a topology to another copy of its data. The manifests do not show which
 * side accepts writes, so the removal of such a key is always reported as dangerous.
 */
const DATA_SOURCES: readonly DiffRule[] = [
  {
    area: 'topology',
    field: 'agent STANDBY',
    read: (topology) => topology.setting('STANDBY'),
    describe: (to) => {
      if (to === 'yes') return 'The topology becomes one site of an active-standby pair';
      const risk =
        to === 'no'
          ? 'The site leaves its pair. If the other site is promoted later, both sites accept writes. A standby stays read-only'
          : '`standbyOf` is removed. The servers of an active site refuse to start without it, and a standby stops receiving data. A site that has lost its volumes starts empty and accepts writes';
      const advice = 'First make this site the active one, and uninstall the other site. Then keep `standbyOf: none`';
      return { kind: 'danger', message: risk, advice: `${advice}. See docs/disaster-recovery.md#remove-a-standby` };
    },
  },
  keyRule('migrateFrom', (topology) => moverDirection(topology) === 'from', LOADS_NOTHING, {
    message:
      'Before the cutover, the topology then stays read-only. After it, the source is no longer kept in sync or read-only, so you cannot roll back',
    advice: 'Apply this only after the cutover. See docs/migration.md#finish-the-migration',
  }),
  keyRule('migrateTo', (topology) => moverDirection(topology) === 'to', 'A mover copies the data to `migrateTo`', {
    message:
      'Before the cutover, the target then stops receiving writes. After it, this topology stays read-only with outdated data, and you cannot roll back',
    advice: 'To keep using this topology, roll back first. See docs/migration.md#migrate-out-of-a-topology',
  }),
  keyRule('restore', isRestored, LOADS_NOTHING, {
    message:
      'An unfinished restore can then leave the topology read-only. After a loss of all volumes, the topology starts empty instead of loading the backup',
    advice: 'You can keep `restore` in the file. Otherwise, first check with `cdkrs status` that it has finished',
  }),
];

function keyRule(
  key: string,
  isSet: (topology: TopologyManifest) => boolean,
  added: string | RuleFinding,
  removed: RuleFinding,
): DiffRule {
  return {
    area: 'topology',
    field: key,
    read: (topology) => (isSet(topology) ? 'set' : undefined),
    describe: (to) =>
      to ? added : { ...removed, kind: 'danger', message: `\`${key}\` is removed. ${removed.message}` },
  };
}

function moverDirection(topology: TopologyManifest): string | undefined {
  return variableOf(topology.workload('mover')?.spec.template.spec.containers ?? [], 'DIRECTION');
}

/** Whether the servers wait for data that neither a mover nor another site provides. Jobs are not read from a cluster. */
function isRestored(topology: TopologyManifest): boolean {
  return topology.setting('RECEIVE') === 'yes' && topology.setting('STANDBY') !== 'yes' && !moverDirection(topology);
}

/** The `diff` rules for changes that Kubernetes accepts, but that work as intended only on a new topology. */
const NEW_TOPOLOGY_ONLY: readonly DiffRule[] = [
  {
    area: 'topology',
    field: `Job FOLDER, ${SELECTOR_VARIABLE}`,
    read(topology) {
      const [job] = jobsWith(topology, SELECTOR_VARIABLE);
      return job && `${variableOf([job], 'FOLDER')} ${variableOf([job], SELECTOR_VARIABLE)}`;
    },
    describe: ifBoth(() => ({
      kind: 'danger',
      message:
        '`restore` selects another backup. If the earlier restore has already finished, this backup is not loaded',
      advice: RESTORE_IN_PLACE,
    })),
  },
  {
    area: 'topology',
    field: 'Job PASSWORD_LENGTH',
    read: (topology) => variableOf(passwordJobsOf(topology), 'PASSWORD_LENGTH'),
    describe: ifBoth((to) => ({
      kind: 'danger',
      message: `The password is generated only once, so the new length of ${to} characters has no effect`,
      advice: 'To change the password, see "Rotate passwords" in docs/day-2.md',
    })),
  },
  {
    area: 'volumes',
    field: 'StatefulSet spec.template.spec.securityContext.runAsUser',
    read: (topology) => topology.pod?.securityContext?.runAsUser?.toString(),
    describe(to, from, { before, after }) {
      const hasVolumes = after.setting('PERSISTENT') !== 'no';
      // The kubelet updates the group permissions of existing files only if `fsGroup` changes.
      const keepsGroup = before.pod?.securityContext?.fsGroup === after.pod?.securityContext?.fsGroup;
      if (!to || !from || !hasVolumes || !keepsGroup) return;
      return {
        kind: 'danger',
        outcome: 'stalled',
        message: `The servers run as user ${to}, but only user ${from} can read the files on their volumes`,
        advice: 'Change `pod.securityContext.fsGroup` too, so that Kubernetes updates the permissions',
      };
    },
  },
  {
    area: 'volumes',
    field: 'redis.conf dual-channel-replication-enabled',
    read: (topology) => topology.directive('dual-channel-replication-enabled'),
    describe(_, from, { before, operand }) {
      if (from !== 'yes' || before.directive('appendonly') !== 'yes' || before.isStopped) return;
      const rewrite = (_: unknown, pod: number) => `cdk8s-redis-sentinel cli ${operand} --pod ${pod} BGREWRITEAOF`;
      return {
        kind: 'danger',
        message:
          "The running servers' files can lack the writes that arrived during a full sync. Those writes are lost if such a server restarts and becomes the master",
        advice:
          'Before you apply, rewrite the files of every server, and wait until `INFO persistence` shows `aof_rewrite_in_progress:0`, `aof_rewrite_scheduled:0` and `aof_last_bgrewrite_status:ok` on each',
        commands: Array.from({ length: before.servers }, rewrite),
      };
    },
  },
  {
    area: 'topology',
    field: 'redis.conf loadmodule',
    read: (topology) => modulesOf(topology).join(' '),
    describe(_, __, { before, after }) {
      const removed = modulesOf(before).filter((module) => !modulesOf(after).includes(module));
      if (removed.length === 0) return;
      return {
        kind: 'danger',
        message: `Servers no longer load ${listed(removed)}. A server cannot load data that still contains a removed module's data types`,
        advice: "First delete the module's keys and indexes, and run `BGREWRITEAOF` on every server",
      };
    },
  },
];

export const TOPOLOGY = [...SETTINGS, ...DATA_SOURCES, ...NEW_TOPOLOGY_ONLY];

/** Returns the Job containers that set the environment variable `variable`. Init containers are left out. */
function jobsWith({ objects }: TopologyManifest, variable: string): Container[] {
  return (objects.filter(({ kind }) => kind === 'Job') as Workload[])
    .flatMap(({ spec }) => spec.template?.spec?.containers ?? [])
    .filter((container) => variableOf([container], variable) !== undefined);
}

function passwordJobsOf(topology: TopologyManifest): Container[] {
  return jobsWith(topology, 'SECRET_NAME').filter((job) => variableOf([job], 'SECRET_NAME') === topology.names.secret);
}

function modulesOf(topology: TopologyManifest): string[] {
  return topology.configuration('redis.conf').flatMap((line) => /^loadmodule (\S+)/.exec(line)?.[1] ?? []);
}
