import { setTimeout as sleep } from 'node:timers/promises';
import { Duration, Size } from 'cdk8s';
import { expect, it } from 'vitest';
import { Profile, type RedisSentinelProps } from '../../../src/index.js';
import { dashboardOf } from '../../unit/constructs/metrics/support/monitored-topology.js';
import { SCRAPED } from '../../unit/constructs/scraped.js';
import type { PlainObject } from '../../unit/constructs/synth.js';
import { commandFor } from './support/command.js';
import { PROMETHEUS, RehearsedPrometheus } from './support/prometheus.js';
import { healthyRehearsal, objectsOf } from './support/rehearsed.js';
import { repeatDuringTest } from './support/repeat.js';

const PROPS: RedisSentinelProps = {
  namespace: 'shop',
  profile: Profile.DURABLE,
  memory: Size.mebibytes(128),
  network: SCRAPED,
  metrics: { monitor: { kind: 'PodMonitor', interval: Duration.seconds(30) }, rules: true, dashboard: true },
};

it.runIf(PROMETHEUS)(
  'without an exporter, the first row shows the present through a switchover, a failover and full memory',
  { tags: 'quick' },
  async () => {
    const { rehearsal, master: first } = await healthyRehearsal(PROPS);
    const prometheus = new RehearsedPrometheus(rehearsal, objectsOf(PROPS) as PlainObject[]);
    const panels: PlainObject[] = dashboardOf(PROPS).panels;
    const targetOf = (title: string) => panels.find((panel) => panel.title === title && panel.targets).targets[0];
    const query = (title: string) => prometheus.query(targetOf(title).expr.replaceAll('$__rate_interval', '10s'));
    const numberIn = async (title: string) => Number((await query(title))[0]?.value[1]);
    const shows = (what: string, check: () => Promise<boolean>) =>
      rehearsal.until(check, `the dashboard does not show ${what}`, { everyMs: 200 });
    const showsMaster = (pod: string) =>
      shows(
        `${pod} as a working master`,
        async () => (await query('Master'))[0]?.metric.pod === pod && (await numberIn('Writes')) === 1,
      );

    const firstRow = panels.filter(({ gridPos }) => gridPos.y === 1).map(({ title }) => title);
    expect(firstRow).toEqual(['Master', 'Writes', 'Memory', 'Errors', 'Latency', 'Commands']);
    // A range query would keep returning a former master.
    for (const title of firstRow) expect(targetOf(title).instant).toBe(true);
    let mostSeries = 0;
    repeatDuringTest(async () => {
      for (const title of firstRow) mostSeries = Math.max(mostSeries, (await query(title)).length);
      await sleep(200);
    });
    await showsMaster(first);

    expect(await commandFor(rehearsal).run(['switchover', 'cache'])).toMatchObject({ status: 0 });
    const second = await rehearsal.masterOtherThan(first);
    await showsMaster(second);
    await rehearsal.healthy();

    await rehearsal.crashPod(second);
    const third = await rehearsal.masterOtherThan(second);
    await showsMaster(third);
    for (const title of ['Memory', 'Latency', 'Commands', 'CPU'])
      await shows(title, async () => (await numberIn(title)) > 0);
    await shows('the relay', async () => (await query('Relay connections')).length > 0);

    let key = 0;
    // Each write waits for a replica's fsync, so a few short commands allocate the memory, 4 MB at a time.
    const write = () => rehearsal.view.redis(third, 'SETRANGE', `cart:${key++}`, '4000000', 'x');
    const isRefused = async () => String(await write().catch((error) => error)).includes('OOM');
    await rehearsal.until(isRefused, "the master's memory is not full");
    const stopWriting = repeatDuringTest(write);
    await prometheus.fire('MemoryFull');
    expect(await numberIn('Writes')).toBe(0);
    expect(await numberIn('Memory')).toBeGreaterThan(0.9);
    expect(await numberIn('Errors')).toBeGreaterThan(0);
    expect((await query('Conditions')).map(({ metric }) => `${metric.pod} ${metric.type}`)).toContain(
      `${third} MemoryFull`,
    );
    await stopWriting();
    await rehearsal.view.redis(third, 'FLUSHALL');
    await showsMaster(third);

    for (const pod of rehearsal.servers) rehearsal.freeze(pod);
    await shows('that there is no master', async () => (await query('Master')).length === 0);
    expect(await numberIn('Writes')).toBe(0);
    expect(mostSeries).toBe(1);
  },
);
