import { roundedSize } from '../shared/phrases.js';
import { type DiffRule, ifBoth } from './finding.js';
import type { TopologyManifest } from './topology-manifest.js';

/** Creates a rule that applies only if the value exists both before and after the change. */
function rule(field: string, read: DiffRule['read'], describe: (to: string, from: string) => string): DiffRule {
  return { area: 'guarantees', field, read, describe: ifBoth(describe) };
}

/** Creates a `diff` rule that compares one environment variable of the agent container. */
function settingRule(name: string, describe: (to: string, from: string) => string): DiffRule {
  return rule(`agent ${name}`, (topology) => topology.setting(name), describe);
}

/** Creates the `diff` rule for one row of "What can be lost" in docs/guarantees.md. */
function lossRule(field: string, event: string, loss: DiffRule['read']): DiffRule {
  const read = (topology: TopologyManifest) => (topology.isDurable ? NO_LOSS : loss(topology));
  return rule(field, read, (to, from) => `${event} loses ${to} (before: ${from})`);
}

const NO_LOSS = 'no acknowledged write';

/** The rules for changes to durability and availability guarantees. */
export const GUARANTEES: readonly DiffRule[] = [
  lossRule('agent FENCE, GATEWAY_PORT', 'A failure of the master', masterFailureLoss),
  lossRule('agent MIN_REPLICAS, MAX_LAG', 'A partition that isolates the master', isolationLoss),
  lossRule('redis.conf appendonly, appendfsync, save', 'A power failure of all nodes', powerFailureLoss),
  rule('agent MIN_REPLICAS', writeCondition, (to, from) => `The master ${to} (before: ${from})`),
  settingRule('FENCE', (to) =>
    to === 'yes'
      ? 'A failover needs a majority of the agents, and waits until a server provably has every confirmed write. Clients and Sentinels cannot run `REPLICAOF`'
      : 'A failover needs only a majority of the Sentinels. If the last master does not return after a full outage, the most up-to-date server takes over',
  ),
  rule(
    'agent DOWN_AFTER_MS',
    (topology) => seconds(topology.setting('DOWN_AFTER_MS')),
    (to, from) => `A master that does not reply is considered down after ${to}, instead of ${from}`,
  ),
  rule(
    'redis.conf maxmemory-policy',
    (topology) => topology.directive('maxmemory-policy'),
    (to, from) => `${evictionText(to)}, instead of ${from} (\`maxmemory-policy\`)`,
  ),
  {
    area: 'guarantees',
    field: 'redis.conf maxmemory',
    read: (topology) => topology.directive('maxmemory'),
    describe: ifBoth((to, from, { after }) => {
      const message = `A server's memory limit for data and buffers is ${roundedSize(Number(to))} instead of ${roundedSize(Number(from))} (\`maxmemory\`)`;
      if (Number(to) > Number(from)) return message;
      const then = after.directive('maxmemory-policy') === 'noeviction' ? 'it refuses writes' : 'it evicts keys';
      return {
        kind: 'danger',
        message: `${message}. If it uses more than that, ${then}`,
        advice: 'First check the memory in use with `INFO memory`',
      };
    }),
  },
  rule(
    'StatefulSet spec.template.spec.affinity',
    (topology) => {
      const { podAntiAffinity } = topology.pod?.affinity ?? {};
      return podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ? 'required' : 'preferred';
    },
    (to) =>
      to === 'required'
        ? 'No two servers share a node. If there are too few nodes, pods stay Pending'
        : 'Two servers may share a node, so one node failure can stop both',
  ),
  settingRule('QUORUM', (to, from) => `${to} Sentinels must agree that the master is down, instead of ${from}`),
];

/**
 * The extra seconds for which an isolated master may still accept writes after `min-replicas-max-lag` has passed. Redis
 * measures the lag in whole seconds, and checks it only once a second (see docs/guarantees.md).
 */
const LAG_MARGIN_SECONDS = 2;

function masterFailureLoss({ profile }: TopologyManifest): string {
  return `the writes that are not replicated yet${profile === 'strict' ? ', but none that `WAIT` confirmed' : ''}`;
}

function isolationLoss(topology: TopologyManifest): string {
  // The loss is bounded only if a minority of the pods cannot contain enough replicas for the master to accept writes.
  const largestMinority = Math.ceil(topology.servers / 2) - 1;
  const replicas = Number(topology.setting('MIN_REPLICAS'));
  if (replicas === 0) return 'all writes until the partition heals';
  if (replicas < largestMinority || topology.workload('sentinel')) {
    return 'all writes until the partition heals, if enough replicas are isolated with it';
  }
  return `up to ${Number(topology.setting('MAX_LAG')) + LAG_MARGIN_SECONDS} s of writes`;
}

function writeCondition(topology: TopologyManifest): string | undefined {
  const replicas = topology.setting('MIN_REPLICAS');
  if (replicas === undefined) return undefined;
  if (replicas === '0') return 'accepts writes without any replica';
  return `refuses writes unless ${replicas === '1' ? '1 replica has' : `${replicas} replicas have`} replied in the last ${topology.setting('MAX_LAG')} s`;
}

function powerFailureLoss(topology: TopologyManifest): string | undefined {
  const appendOnly = topology.directive('appendonly');
  if (appendOnly === undefined) return undefined;
  if (topology.setting('PERSISTENT') === 'no') return 'all data';
  if (appendOnly === 'no') return 'the writes since the last snapshot';
  return topology.directive('appendfsync') === 'always' ? NO_LOSS : 'the last second';
}

function evictionText(policy: string): string {
  return policy === 'noeviction'
    ? 'A full server refuses writes'
    : `A full server evicts keys with the policy \`${policy}\``;
}

function seconds(milliseconds: string | undefined): string | undefined {
  return milliseconds && `${Number(milliseconds) / 1000} s`;
}
