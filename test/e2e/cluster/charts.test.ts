import { expect, it, onTestFinished } from 'vitest';
import { check } from '../../support/load/checker.js';
import type { FaultWindow } from '../../support/load/outages.js';
import { withDiagnostics } from './support/diagnostics.js';
import { hasTime, within } from './support/environment.js';
import { record } from './support/figures.js';
import { Load, type LoadProps } from './support/load.js';
import { type ChartProps, SourceChart } from './support/old-chart.js';
import { sleep } from './support/wait.js';

interface Case extends ChartProps {
  /** The chart's Service that the cutover switches. */
  readonly service: string;
  /**
   * How the applications connect.
   * @default - through the Sentinels
   */
  readonly load?: LoadProps;
}

const CHARTS: readonly Case[] = [
  {
    name: 'redis-ha',
    secret: { name: 'shop-redis-ha', key: 'auth' },
    sentinels: 'shop-redis-ha',
    master: 'shop-redis-ha-server-0',
    service: 'shop-redis-ha-haproxy',
    load: { plain: 'shop-redis-ha-haproxy:6379' },
  },
  {
    name: 'bitnami',
    secret: { name: 'shop-redis', key: 'redis-password' },
    sentinels: 'shop-redis',
    master: 'shop-redis-node-0',
    service: 'shop-redis',
    // Valkey cannot load the RDB files of the chart's Redis 8.
    more: 'engine: valkey',
  },
];

/** In total, 2,000 writes per second with CLUSTER_LONG and 200 otherwise. That measures an outage to about 10 ms. */
const RATE: LoadProps = hasTime ? { writers: 6, pause: 1 } : { rate: 50 };
/** How long the load runs before and after each cutover. */
const WRITING_MS = hasTime ? 20_000 : 1000;

it.each(CHARTS)('migrates from the $name chart and rolls back while applications write', async (chart) => {
  const { name, service, load: props } = chart;
  const { topology, client, cutover } = await SourceChart.start(chart);
  onTestFinished(() => topology.delete());
  await withDiagnostics([topology], async () => {
    const load = await Load.start(client, name, { ...RATE, wait: 0, ...props });
    const cuts: FaultWindow[] = [];
    const paused: number[] = [];
    for (const direction of [[], ['--back']]) {
      await cutover.inSync(60, ...direction);
      await sleep(WRITING_MS);
      const from = Date.now();
      paused.push(await cutover.run(...direction, '--switch-service', service));
      await sleep(WRITING_MS);
      cuts.push(load.clock.there(direction[0] ?? 'there', from, Date.now()));
    }
    const { acknowledged, lost, outages } = check(await load.stop(), cuts);
    const longest = Math.round(
      Math.max(...outages.flatMap(({ perWriter }) => [...perWriter.values()].map(({ ms }) => ms))),
    );
    record({ kind: 'mover', from: name, paused, longest, acknowledged, counted: acknowledged - lost.length });
    expect(lost).toEqual([]);
    expect(Math.max(...paused)).toBeLessThanOrEqual(within(500));
    expect(longest).toBeLessThanOrEqual(within(1500));
  });
});
