// Every change that ends or weakens a protection is a danger, even if the rollout itself loses nothing.

import type { CronJobSpec } from 'kubernetes-types/batch/v1.js';
import type { ServiceSpec } from 'kubernetes-types/core/v1.js';
import { matches } from '../../constructs/auth/control-names.js';
import { Schedule } from '../../constructs/kube/schedule.js';
import { TLS_CLIENTS } from '../../constructs/tls/tls.js';
import { isExposed } from '../../constructs/topology/props/plain-text.js';
import { FIELD_TTL_COMMANDS, UNSAFE_COMMANDS } from '../../contract/engine/unsafe-commands.js';
import { topologyOf } from '../../contract/names.js';
import type { UserEntry } from '../../contract/users.js';
import { containersOf, podSpecsIn, variableOf } from '../shared/kubernetes.js';
import { listed } from '../shared/phrases.js';
import { TLS_STAGES } from '../shared/stages.js';
import { isDefaultDisabled, userListOf } from './clients.js';
import type { DiffSides, Fact } from './finding.js';
import { newOpenings } from './network-openings.js';
import { inventoryOf } from './objects.js';
import { engineOf } from './topology.js';
import { claimsOf, type TopologyManifest } from './topology-manifest.js';

/**
 * The strength of each aspect of a protection, by the words that describe its loss. More is safer, and true is safer than
 * false. An aspect is compared only if both versions have it.
 */
type Strengths = Readonly<Record<string, number | boolean | undefined>>;

const PROTECTIONS: Readonly<Record<string, (topology: TopologyManifest) => Strengths>> = {
  'the backups': backups,
  TLS: encryption,
  authentication,
  persistence,
};

export function weakenedProtections({ before, after }: DiffSides): Fact[] {
  const losses = Object.entries(PROTECTIONS).map(([name, strengthsOf]) => {
    const [old, now] = [strengthsOf(before), strengthsOf(after)];
    return { name, lost: Object.keys(old).filter((aspect) => Number(now[aspect]) < Number(old[aspect])) };
  });
  return [...losses, { name: 'network isolation', lost: [...new Set(newOpenings(before, after))] }]
    .filter(({ lost }) => lost.length > 0)
    .map(({ name, lost }) => ({
      area: 'guarantees',
      kind: 'danger',
      field: name,
      message: `This weakens ${name}: ${listed(lost)}`,
    }));
}

const DAY_SECONDS = 86_400;

function backups(topology: TopologyManifest): Strengths {
  const scheduled = (name: string) => {
    const spec = topology.find('CronJob', name)?.spec as CronJobSpec | undefined;
    const schedule = spec && !spec.suspend ? Schedule.parse(spec.schedule) : undefined;
    return (
      schedule && {
        gap: schedule.longestGap,
        meanGap: schedule.meanGap,
        containers: podSpecsIn(spec).flatMap(containersOf),
      }
    );
  };
  const backup = scheduled(topology.names.backup);
  const exists = { 'no more backups are taken': backup !== undefined };
  if (!backup) return exists;
  // Without KEEP, no backup is deleted.
  const isPruned = variableOf(backup.containers, 'KEEP') !== undefined;
  const kept = (variable: string) => (isPruned ? Number(variableOf(backup.containers, variable) ?? 0) : Infinity);
  // Each rule keeps one backup for each period that has one.
  const reach = (variable: string, days: number) => kept(variable) * Math.max(backup.gap, days * DAY_SECONDS);
  const reaches = [
    kept('KEEP') * backup.meanGap,
    reach('KEEP_DAILY', 1),
    reach('KEEP_WEEKLY', 7),
    reach('KEEP_MONTHLY', 30),
  ];
  // A backup stays if any rule keeps it, so a rule counts together with the finer ones.
  const reachOfFirst = (rules: number) => Math.max(...reaches.slice(0, rules));
  return {
    ...exists,
    'backups are taken less often': -backup.meanGap,
    'the longest time between two backups grows': -backup.gap,
    ...(backup.meanGap < DAY_SECONDS
      ? { 'fewer recent backups are kept': kept('KEEP') }
      : { 'fewer backups are kept': Math.max(kept('KEEP'), kept('KEEP_DAILY')) }),
    'daily backups reach back less far': backup.gap > DAY_SECONDS ? undefined : reachOfFirst(2),
    'weekly backups reach back less far':
      kept('KEEP_WEEKLY') > 0 || kept('KEEP_MONTHLY') > 0 ? reachOfFirst(3) : undefined,
    'the oldest backups are deleted sooner': reachOfFirst(4),
    'point-in-time recovery ends': topology.workload('archive') !== undefined,
    'restores are tested less often, or never': -(scheduled(topology.names.restoreTest)?.gap ?? Infinity),
  };
}

function encryption(topology: TopologyManifest): Strengths {
  const servers = topology.workload('server');
  const stage = servers && TLS_STAGES.stageOf(servers);
  const feeder = containersOf((topology.workload('mover') ?? topology.workload('bridge'))?.spec.template.spec);
  const isOpen = ownObjects(topology, 'Service').some(({ spec }) => isExposed((spec as ServiceSpec).type));
  return {
    'more connections may be unencrypted': stage,
    'fewer clients need a certificate': Math.max(
      0,
      (TLS_CLIENTS as readonly unknown[]).indexOf(topology.setting('TLS_CLIENTS')),
    ),
    'a Service exposes the data without TLS': !isOpen || stage === TLS_STAGES.stages.length - 1,
    'the connection to the other installation is unencrypted':
      feeder.length > 0 ? variableOf(feeder, 'EXTERNAL_TLS_DIR') !== undefined : undefined,
  };
}

function authentication(topology: TopologyManifest): Strengths {
  const password = topology.setting('PASSWORD_FILE');
  const denied = [...UNSAFE_COMMANDS, ...Object.keys(FIELD_TTL_COMMANDS)].filter((name) => isDenied(topology, name));
  return {
    'the servers require no password': password !== 'none',
    'the Sentinels require no password': (topology.setting('SENTINEL_PASSWORD_FILE') ?? password) !== 'none',
    'the manifests contain the password': !inventoryOf(topology.objects).some((name) => name.startsWith('Secret ')),
    'the default user can log in again': isDefaultDisabled(topology),
    ...Object.assign({}, ...(userListOf(topology)?.users ?? []).map((user) => permissions(user, denied))),
  };
}

/** The administrative commands that reveal passwords or all data, or that control the server. */
const ADMINISTRATIVE = [
  ...['acl|setuser', 'config|get', 'config|set', 'module|load', 'client|kill', 'client|pause'],
  ...['monitor', 'psync', 'sync', 'replicaof', 'slaveof', 'failover', 'shutdown'],
];

/** Whether a user gets this command only if its own rules name it. */
function isDenied(topology: TopologyManifest, command: string): boolean {
  return topology.configuration('users.acl').join(' ').split(' ').includes(`-${command}`);
}

/** @param denied the commands that can lose data on the topology's engine */
function permissions({ name, rules }: UserEntry, denied: readonly string[]): Strengths {
  const words = rules.split(' ');
  // No pattern can contain the character 0x01, so only a pattern without a prefix matches it.
  const reachesAll = (sign: RegExp) => words.some((word) => sign.test(word) && matches(word.replace(sign, ''), '\x01'));
  const isAllowed = (command: string) => {
    const names = [command, command.replace(/\|.*/, ''), '@all', '@admin', '@dangerous', '@slow'];
    return words.findLast((word) => /^[+-]/.test(word) && names.includes(word.slice(1)))?.startsWith('+');
  };
  const readsAll = reachesAll(/^(%RW?)?~/);
  const grants = denied.map((command) => [
    `the user ${name} may send ${command.toUpperCase()}, which can lose data`,
    !words.includes(`+${command}`),
  ]);
  return {
    ...Object.fromEntries(grants),
    [`the user ${name} can read all keys`]: !readsAll,
    [`the user ${name} can list all keys`]: readsAll ? undefined : !/\+(keys|scan|randomkey)( |$)/.test(rules),
    [`the user ${name} can change all keys`]: !reachesAll(/^(%R?W)?~/) && !/\+(flushall|flushdb|swapdb)\b/.test(rules),
    [`the user ${name} can use all channels`]: !reachesAll(/^&/),
    [`the user ${name} gets administrative commands`]: -ADMINISTRATIVE.filter(isAllowed).length,
  };
}

function persistence(topology: TopologyManifest): Strengths {
  const servers = topology.workload('server');
  const hasLog = topology.directive('appendonly') === 'yes';
  const replicas = Number(topology.setting('MIN_REPLICAS'));
  const denials = [...UNSAFE_COMMANDS, 'hexpire'].map((command) => [
    `applications may send ${command.toUpperCase()}, which can lose data on ${engineOf(topology) ?? 'this engine'}`,
    isDenied(topology, command),
  ]);
  return {
    'the servers have no volumes': claimsOf(servers).size > 0,
    'scaling down deletes volumes': servers?.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete',
    'a failover can lose acknowledged writes': topology.profile === undefined ? undefined : topology.isDurable,
    'there is no append-only file': hasLog,
    'writes reach the disk later': hasLog
      ? topology.isDurable || topology.directive('appendfsync') === 'always'
      : undefined,
    'writes do not reach the disk during a rewrite': topology.directive('no-appendfsync-on-rewrite') !== 'yes',
    // These names differ if the values are not comparable: an append-only file replaces snapshots, and a majority shrinks.
    [`${hasLog ? 'additional ' : ''}snapshots are taken less often, or never`]: -snapshotInterval(topology),
    [`a write needs fewer replicas among the ${topology.servers} servers`]: replicas > 0 ? replicas : undefined,
    'a master accepts writes without a replica': replicas > 0,
    'an isolated master accepts writes for longer':
      topology.isDurable || !(replicas > 0) ? undefined : -Number(topology.setting('MAX_LAG')),
    'a full server evicts keys': topology.directive('maxmemory-policy') === 'noeviction',
    ...Object.fromEntries(denials),
  };
}

/** Returns the sum of the seconds until a snapshot, at a low, a medium and a high rate of changes. */
function snapshotInterval(topology: TopologyManifest): number {
  const saves = topology.configuration('redis.conf').filter((line) => line.startsWith('save '));
  const rules = [...saves.join(' ').matchAll(/(\d+) (\d+)/g)];
  const wait = (rate: number) =>
    Math.min(...rules.map(([, seconds, changes]) => Math.max(Number(seconds), Number(changes) / rate)));
  return wait(0.001) + wait(1) + wait(1000);
}

function ownObjects({ objects, name }: TopologyManifest, kind: string) {
  return objects.filter((object) => object.kind === kind && topologyOf(object.metadata.labels) === name);
}
