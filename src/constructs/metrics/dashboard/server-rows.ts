import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { by, type DashboardRow, graph } from './panel.js';

/** The maximum number of Redis commands that one graph shows. More lines would be hard to distinguish. */
const MAX_COMMANDS = 8;

/** Returns the rows that use the exporter's metrics. */
export function serverRows(monitored: MonitoredTopology): DashboardRow[] {
  if (!monitored.exporter) return [];
  const series = new SeriesSelectors(monitored, { endpoint: 'redis' });
  const perPod = (name: string) => `max by (pod) (${series.other(name)})`;
  const rate = (name: string) => `rate(${series.other(name)}[$__rate_interval])`;
  const ratePerPod = (name: string) => `max by (pod) (${rate(name)})`;
  const perCommand = (name: string) => `sum by (cmd) (${rate(name)})`;
  const calls = perCommand('redis_commands_total');
  const [hits, misses] = [ratePerPod('redis_keyspace_hits_total'), ratePerPod('redis_keyspace_misses_total')];
  const latency = series.other('redis_latency_percentiles_usec', { quantile: '99.9' });
  const commands = {
    title: 'Commands',
    panels: [
      graph({
        title: 'Commands by name',
        width: 8,
        unit: 'ops',
        queries: by('cmd', `topk(${MAX_COMMANDS}, ${calls})`),
      }),
      graph({
        title: 'Execution time by command',
        description: 'The mean execution time, excluding the network and the wait for replicas.',
        width: 8,
        unit: 's',
        queries: by(
          'cmd',
          `topk(${MAX_COMMANDS}, ${perCommand('redis_commands_duration_seconds_total')} / (${calls} > 0))`,
        ),
      }),
      graph({
        title: 'Hit ratio',
        description: 'The share of key lookups that found the key.',
        width: 8,
        unit: 'percentunit',
        queries: by('pod', `${hits} / (${hits} + ${misses} > 0)`),
      }),
      graph({
        title: 'Latency, p99.9',
        description: 'The p99.9 latency of the slowest command type, measured since the server started.',
        width: 8,
        unit: 's',
        queries: by('pod', `max by (pod) (${latency}) / 1e6`),
      }),
      graph({
        title: 'Network',
        width: 8,
        unit: 'Bps',
        queries: [
          { expr: ratePerPod('redis_net_input_bytes_total'), legend: 'into {{pod}}' },
          { expr: ratePerPod('redis_net_output_bytes_total'), legend: 'out of {{pod}}' },
        ],
      }),
      graph({
        title: 'Resident memory (RSS)',
        width: 8,
        unit: 'bytes',
        queries: by('pod', perPod('redis_memory_used_rss_bytes')),
      }),
    ],
  };
  return [commands];
}
