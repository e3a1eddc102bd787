import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { KUBELET_BACKOFF_MS } from '../../../src/cli/rehearse/container.js';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { Finding } from '../../../src/cli/status/evaluation.js';
import { Engine, Persistence, Profile, type RedisSentinelProps } from '../../../src/index.js';
import { leavesCopiesDifferent } from '../../support/audit/rehearsal.js';
import { orSkipped } from '../../support/or-skipped.js';
import { forceSentinelFailover } from '../../support/sentinel-failover.js';
import { PROGRAMS } from '../mover/support/plain-server.js';
import { restarts, timesLogged } from '../topology/support/agent.js';
import { inAgent } from '../topology/support/in-agent.js';
import { acknowledged, epochOf } from '../topology/support/master-terms.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { evaluated, untilEvaluated } from '../topology/support/status.js';
import { writeTo } from '../topology/support/values.js';
import { engineOf, SOON, searchPathOf } from './support.js';

const VALKEY = PROGRAMS.some(({ name }) => name.startsWith('valkey'));

const PERSISTENCE: [string, RedisSentinelProps][] = [
  ['an append-only file', {}],
  ['snapshots', { profile: Profile.ASYNC, persistence: Persistence.of({ snapshots: { save: ['1 1'] } }) }],
];

/** The first command creates a key without replicating that, so the second fails on every replica. */
async function sendRejected(rehearsal: Rehearsal, master: string, key = 'new'): Promise<void> {
  const { view } = rehearsal;
  leavesCopiesDifferent(rehearsal);
  await view.redis(master, 'BITFIELD', key, 'OVERFLOW', 'FAIL', 'INCRBY', 'u2', '0', '9');
  await view.redis(master, 'RENAME', key, 'old');
}

const restartsOf = (rehearsal: Rehearsal) => rehearsal.servers.map((pod) => restarts(rehearsal, pod));

/** Waits until `status` reports the command for both replicas. Their agents notice it up to 1 s apart. */
function untilReported(rehearsal: Rehearsal, command: string) {
  return untilEvaluated(rehearsal, ({ findings, master }) => {
    const reports = findings.filter(({ message }) => message.includes(`has skipped ${command}, which`));
    return rehearsal.servers.every((pod) => pod === master || reports.some(({ message }) => message.includes(pod)));
  });
}

it.for<[string, RedisSentinelProps]>([
  ['async', { profile: Profile.ASYNC }],
  ['cache', { profile: Profile.CACHE }],
  ['durable', { profile: Profile.DURABLE }],
  ['Valkey', { engine: Engine.valkey() }],
])(
  'a repeated command that the replicas reject stops no server, and is reported by name: %s',
  async ([, props], { skip }) => {
    if (props.engine && !VALKEY) skip('valkey-server is not installed');
    const { rehearsal, master } = await healthyRehearsal(props, { backoffMs: KUBELET_BACKOFF_MS });
    const writer = rehearsal.writer({ writers: 1, perSecond: 20 });
    const replica = rehearsal.servers.find((pod) => pod !== master) as string;
    await rehearsal.view.redis(master, 'SET', 'text', 'value');
    await expect.poll(() => rehearsal.view.redis(replica, 'GET', 'text'), SOON).toBe('value');
    // A client's failed read must not be mistaken for a replicated command.
    await expect(rehearsal.view.redis(replica, 'LLEN', 'text')).rejects.toThrow('WRONGTYPE');
    for (let round = 0; round < 3; round++) {
      await sendRejected(rehearsal, master);
      await acknowledged(rehearsal, writer, 10);
    }
    expect(restartsOf(rehearsal)).toEqual([0, 0, 0]);
    await untilReported(rehearsal, 'RENAME');
    expect(writer.lastError).toBe('none');

    rehearsal.killServer(master);
    const second = await rehearsal.masterOtherThan(master);
    await rehearsal.healthy();
    await sendRejected(rehearsal, second);
    await acknowledged(rehearsal, writer, 20);
    expect(restartsOf(rehearsal).sort()).toEqual([0, 0, 1]);
  },
);

it.for(
  orSkipped(
    PROGRAMS.filter((program) => engineOf(program).isAtLeast('7.4')),
    'Redis 7.4 or Valkey',
  ),
)('a rejected command puts no keys or values into the logs or the status: $name', async (program) => {
  const options = { searchPath: searchPathOf(program) };
  const { rehearsal, master } = await healthyRehearsal({ engine: engineOf(program) }, options);
  const { addressOf, agentPort } = rehearsal.endpoints;
  await rehearsal.view.redis(master, 'SET', 'private-key', 'private-value');
  await sendRejected(rehearsal, master, 'private-name');
  await untilReported(rehearsal, 'RENAME');
  for (const pod of rehearsal.servers.filter((one) => one !== master)) {
    // The runbook finds the error by this word.
    await expect.poll(() => rehearsal.log(pod, 'redis'), SOON).toMatch(/CRITICAL.*no such key.*'rename'/);
    for (const name of ['redis', 'sentinel', 'agent']) expect(rehearsal.log(pod, name)).not.toContain('private-');
    for (const path of ['status', 'metrics']) {
      const response = await fetch(`http://${addressOf(pod)}:${agentPort}/${path}`);
      expect(await response.text()).not.toContain('private-');
    }
  }
});

it.for(PERSISTENCE)(
  'only one replica is repaired, once the command is no longer sent: %s',
  { tags: 'long' },
  async ([, props]) => {
    const { rehearsal, master } = await healthyRehearsal(props);
    const writer = rehearsal.writer({ writers: 1, perSecond: 20 });
    const replicas = rehearsal.servers.filter((pod) => pod !== master);
    await sendRejected(rehearsal, master);
    const withKey = async () => {
      const replies = await Promise.all(
        replicas.map((pod) => rehearsal.view.redis(pod, 'EXISTS', 'old').catch(() => 0)),
      );
      return replicas.filter((_, index) => replies[index] === 1);
    };
    await expect.poll(withKey, { timeout: 120_000, interval: 500 }).toHaveLength(1);
    await rehearsal.healthy();
    await sleep(8000);
    expect(restartsOf(rehearsal).sort()).toEqual([0, 0, 1]);
    expect([timesLogged(rehearsal, master, 'repair-ordered'), writer.lastError]).toEqual([1, 'none']);

    // A switchover prefers the repaired replica, and a planned restart repairs the other.
    const [repaired] = await withKey();
    await rehearsal.replacePod(master);
    expect(await rehearsal.healthy()).toBe(repaired);
    await rehearsal.replacePod(replicas.find((pod) => pod !== repaired) as string);
    await expect.poll(withKey, SOON).toHaveLength(2);
  },
);

it('restarted agents keep skipping and reporting rejected commands', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  await sendRejected(rehearsal, master);
  await untilReported(rehearsal, 'RENAME');
  await rehearsal.view.redis(replica, 'CONFIG', 'RESETSTAT');
  const restartAgent = async () => {
    const starts = timesLogged(rehearsal, replica, 'agent-started');
    await rehearsal.container(replica, 'agent').terminate(0);
    rehearsal.container(replica, 'agent').start();
    await expect.poll(() => timesLogged(rehearsal, replica, 'agent-started'), SOON).toBeGreaterThan(starts);
    // Wait until the agent has given its server the role again.
    await sleep(2000);
  };
  await restartAgent();
  const isReported = ({ condition, message }: Finding) => condition === 'CommandRejected' && message.includes(replica);
  expect.soft((await evaluated(rehearsal)).findings.some(isReported), 'whether it is still reported').toBe(true);

  await rehearsal.container(master, 'agent').terminate(0);
  await restartAgent();
  await sendRejected(rehearsal, master);
  await rehearsal.view.redis(master, 'SET', 'last', 'value');
  await expect.poll(() => rehearsal.view.redis(replica, 'GET', 'last').catch(String), SOON).toBe('value');
  expect(restartsOf(rehearsal)).toEqual([0, 0, 0]);
});

it.for(PERSISTENCE)('deleting the pod of a replica repairs it: %s', { tags: 'long' }, async ([, props]) => {
  const { rehearsal, master } = await healthyRehearsal(props);
  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  await sendRejected(rehearsal, master);
  await untilReported(rehearsal, 'RENAME');
  await rehearsal.replacePod(replica);
  await rehearsal.healthy();
  expect(await rehearsal.view.redis(replica, 'EXISTS', 'old')).toBe(1);
});

it.for(PERSISTENCE)(
  "a replica that is deleted before its agent's next poll is repaired too: %s",
  { tags: 'long' },
  async ([, props]) => {
    const { rehearsal, master } = await healthyRehearsal(props);
    const replicas = rehearsal.servers.filter((pod) => pod !== master);
    await sleep(3000); // An idle agent polls only once a second.
    await sendRejected(rehearsal, master);
    await writeTo(rehearsal, master, { later: 'write' }, replicas);
    const replica = replicas[0] as string;
    await rehearsal.replacePod(replica);
    await rehearsal.healthy();
    expect(await rehearsal.view.redis(replica, 'EXISTS', 'old')).toBe(1);
  },
);

it('a former master is reported and repaired if its successor has skipped a command', { tags: 'long' }, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  const reportedPods = async () => {
    const { findings } = await evaluated(rehearsal);
    const messages = findings.flatMap(({ condition, message }) => (condition === 'CommandRejected' ? message : []));
    return rehearsal.servers.filter((pod) => messages.some((message) => message.includes(pod)));
  };
  await sendRejected(rehearsal, master);
  await untilReported(rehearsal, 'RENAME');
  // Only a master that cannot stay moves to such a replica.
  rehearsal.container(master, 'gateway').hold();
  await rehearsal.container(master, 'gateway').terminate(0);
  const successor = await rehearsal.masterOtherThan(master);
  rehearsal.container(master, 'gateway').release();
  const other = rehearsal.servers.find((pod) => pod !== master && pod !== successor);
  await expect.poll(reportedPods, SOON).toEqual([master, other]);

  await rehearsal.replacePod(master);
  await rehearsal.healthy();
  expect(await rehearsal.view.redis(master, 'EXISTS', 'old')).toBe(0);
  await expect.poll(reportedPods, SOON).toEqual([other]);
});

describe('if every replica has skipped a command', () => {
  const hasKey = async (rehearsal: Rehearsal) => rehearsal.view.redis(await rehearsal.healthy(), 'EXISTS', 'old');

  it('a requested switchover is refused, even before their agents have noticed', async () => {
    const { rehearsal, master } = await healthyRehearsal();
    const replicas = rehearsal.servers.filter((pod) => pod !== master);
    const epoch = String(await epochOf(rehearsal, master));
    await sendRejected(rehearsal, master);
    for (const to of [[], [String(rehearsal.servers.indexOf(replicas[1] as string))]]) {
      expect(await inAgent(rehearsal, master, 'switchover', epoch, ...to)).toMatchObject({
        outcome: 'refused',
        reason: expect.stringContaining('has skipped a replicated command'),
      });
    }
    expect(await hasKey(rehearsal)).toBe(1);
  });

  it('SENTINEL FAILOVER leaves the master in place', { tags: 'long' }, async () => {
    const { rehearsal, master } = await healthyRehearsal();
    await sendRejected(rehearsal, master);
    await forceSentinelFailover(rehearsal, master);
    await expect.poll(() => timesLogged(rehearsal, master, 'switchover-refused'), SOON).toBeGreaterThan(0);
    expect([await rehearsal.healthy(), await hasKey(rehearsal)]).toEqual([master, 1]);
  });

  it.for([Profile.DURABLE, Profile.ASYNC].map((profile) => [profile.values.name, profile] as const))(
    "the master's pod stops only after a repair, and loses nothing: %s",
    async ([, profile]) => {
      const { rehearsal, master } = await healthyRehearsal({ profile });
      const writer = rehearsal.writer({ writers: 1, perSecond: 20 });
      await sendRejected(rehearsal, master);
      await rehearsal.replacePod(master);
      expect(await hasKey(rehearsal)).toBe(1);
      expect((await writer.report()).lost).toBe(0);
    },
  );

  it("an application that keeps sending it delays the master's stop by only one repair", { tags: 'long' }, async () => {
    const { rehearsal, master } = await healthyRehearsal();
    const sending = setInterval(() => void sendRejected(rehearsal, master).catch(() => {}), 50);
    await untilReported(rehearsal, 'RENAME');
    await rehearsal.deletePod(master).finally(() => clearInterval(sending));
    const events = ['repair-ordered', 'switchover-completed'];
    expect(events.map((name) => timesLogged(rehearsal, master, name))).toEqual([1, 1]);
  });
});
