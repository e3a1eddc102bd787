// @module-tag long

import { setTimeout as sleep } from 'node:timers/promises';
import { Duration, Size } from 'cdk8s';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Maxmemory } from '../../../src/constructs/server/memory-budget.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { ADMIN_USER } from '../../../src/redis/internal-users.js';
import { dashboardQueries, metricsIn } from '../../unit/constructs/metrics/support/monitored-topology.js';
import { SCRAPED } from '../../unit/constructs/scraped.js';
import type { PlainObject } from '../../unit/constructs/synth.js';
import { EXPORTER, PROMETHEUS, RehearsedPrometheus } from './support/prometheus.js';
import { healthyRehearsal, objectsOf } from './support/rehearsed.js';
import { repeatDuringTest } from './support/repeat.js';

const PROPS: RedisSentinelProps = {
  namespace: 'shop',
  profile: Profile.DURABLE,
  memory: Size.mebibytes(128),
  // `writeMuch` is sized for these two limits.
  maxmemory: Maxmemory.percent(65),
  replicationBacklog: Size.mebibytes(32),
  network: SCRAPED,
  metrics: {
    exporter: true,
    monitor: { kind: 'PodMonitor', interval: Duration.seconds(30) },
    rules: true,
    dashboard: true,
  },
};

/** Metrics whose queries have a result only during a problem or a wait, or after a switchover. */
const NOT_TOLD = ['condition', 'waiting_seconds', 'last_switchover_seconds'].map(
  (name) => `redis_sentinel_agent_${name}`,
);

/**
 * Writes 41 MiB, which with the 32 MiB backlog exceeds 90% of maxmemory (83 MiB). Then writes 1.4 MiB/s, which overruns
 * the backlog within a minute. Returns a function that stops the writes.
 */
function writeMuch(rehearsal: Rehearsal, master: string): () => Promise<void> {
  const value = 'x'.repeat(96_000);
  let count = 0;
  return repeatDuringTest(async () => {
    // The writes overlap with the pause, so that the rate does not drop on a slow machine.
    const writes = Array.from({ length: 3 }, () =>
      rehearsal.view.redis(master, 'SET', `much:${count++ % KEYS}`, value),
    );
    await Promise.all([...writes, sleep(count > KEYS ? 200 : 0)]);
  });
}

const KEYS = 450;

/**
 * Stops an agent for five sixths of the time. Each stop is longer than the agent's sleep of up to 1 s, so that the
 * agent detects it. Returns a function that ends the stalls.
 */
function stall(rehearsal: Rehearsal, pod: string): () => Promise<void> {
  return repeatDuringTest(async () => {
    rehearsal.signalAgent(pod, 'SIGSTOP');
    await sleep(1500);
    rehearsal.signalAgent(pod, 'SIGCONT');
    await sleep(300);
  });
}

it.runIf(PROMETHEUS)(
  "a real Prometheus fires each alert for its fault and none for a switchover, and has the dashboard's metrics",
  async () => {
    const { rehearsal, master: first } = await healthyRehearsal(PROPS);
    const prometheus = new RehearsedPrometheus(rehearsal, objectsOf(PROPS) as PlainObject[]);
    const until = rehearsal.until.bind(rehearsal);
    await until(async () => (await prometheus.query('up == 1')).length >= (EXPORTER ? 9 : 6), 'not all are read', {
      everyMs: 200,
    });

    // Generate reads, so that the dashboard's queries have data.
    repeatDuringTest(async () => {
      await Promise.all(rehearsal.servers.map((pod) => rehearsal.view.redis(pod, 'GET', 'a').catch(() => {})));
      await sleep(200);
    });
    await sleep(2000);
    await rehearsal.replacePod(first);
    let master = await rehearsal.healthy();
    expect(master).not.toBe(first);
    await sleep(5000);
    expect(await prometheus.firing('1m')).toEqual([]);

    rehearsal.killServer(master);
    await prometheus.fire('FailedOver');
    master = await rehearsal.healthy();
    const [stalled = '', away = ''] = rehearsal.servers.filter((pod) => pod !== master);
    const empty = [];
    for (const expr of dashboardQueries(PROPS)) if ((await prometheus.query(expr)).length === 0) empty.push(expr);
    expect(
      empty.filter((expr) => {
        const names = metricsIn(expr);
        return (
          !names.some((name) => NOT_TOLD.includes(name)) && (EXPORTER || names[0]?.startsWith('redis_sentinel_agent'))
        );
      }),
    ).toEqual([]);

    // Inject the slowest faults together: one agent stalls, another agent and its Sentinel hang, and the write rate is
    // high.
    const endStalls = stall(rehearsal, stalled);
    const endWrites = writeMuch(rehearsal, master);
    rehearsal.signalAgent(away, 'SIGSTOP');
    rehearsal.killServer(away, 'SIGSTOP', 'sentinel');
    prometheus.endExporter(away);
    await prometheus.fire('AgentStalls', 'AgentsMissing', 'SentinelsMissing', 'BacklogTooSmall', 'MemoryNearLimit');
    if (EXPORTER) await prometheus.fire('ExportersMissing');
    await Promise.all([endStalls(), endWrites()]);
    rehearsal.killServer(away, 'SIGCONT', 'sentinel');
    rehearsal.signalAgent(away, 'SIGCONT');
    await rehearsal.healthy();

    // Isolate the master.
    for (const pod of [stalled, away]) rehearsal.freeze(pod);
    await prometheus.fire('WritesRefused', 'NoSentinelMajority');
    for (const pod of [stalled, away]) rehearsal.thaw(pod);
    master = await rehearsal.healthy();

    // Create a second master while the Sentinels are stopped. In `durable`, that takes an administrator who changes the ACL.
    const [second = ''] = rehearsal.servers.filter((pod) => pod !== master);
    for (const pod of rehearsal.sentinels) rehearsal.killServer(pod, 'SIGSTOP', 'sentinel');
    await rehearsal.view.redis(second, 'ACL', 'DELUSER', 'agent:local');
    await rehearsal.view.redis(second, 'ACL', 'SETUSER', ADMIN_USER, '+replicaof');
    await rehearsal.view.redis(second, 'REPLICAOF', 'NO', 'ONE');
    await prometheus.fire('SeveralMasters');
    for (const pod of [master, second]) rehearsal.killServer(pod);
    await prometheus.fire('NoMaster', 'ServerDown', 'ReplicaOutOfSync', 'Waiting');
    const [waits] = await prometheus.query('ALERTS{alertname="RedisSentinelWaiting"}');
    expect(waits?.metric).toMatchObject({
      namespace: 'shop',
      topology: 'cache',
      process: 'server',
      severity: 'warning',
    });
  },
  240_000,
);
