import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import { by, type DashboardRow, graph } from './panel.js';

/** Returns the queries for each server's workload. They use the agents' metrics, so they need no exporter. */
export function workloadQueries(monitored: MonitoredTopology) {
  const series = new SeriesSelectors(monitored);
  const value = (name: string) => `max by (pod) (${series.agent(`server_${name}`)})`;
  const rate = (name: string) => `max by (pod) (rate(${series.agent(`server_${name}_total`)}[$__rate_interval]))`;
  return {
    memory: `${value('memory_used_bytes')} / (${value('maxmemory_bytes')} > 0)`,
    clients: value('clients'),
    commands: rate('commands'),
    latency: `${rate('command_seconds')} / (${rate('commands')} > 0)`,
    cpu: rate('cpu_seconds'),
    errors: rate('errors'),
    evictions: rate('evicted_keys'),
  };
}

/** Returns the row for the servers' workload, and the row for the relay if the topology has one. */
export function workloadRows(monitored: MonitoredTopology): DashboardRow[] {
  const { memory, clients, commands, latency, cpu, errors, evictions } = workloadQueries(monitored);
  const panels = [
    graph({ title: 'Commands per second', width: 6, unit: 'ops', queries: by('pod', commands) }),
    graph({ title: 'Mean execution time', width: 6, unit: 's', queries: by('pod', latency) }),
    graph({ title: 'Error replies', width: 6, unit: 'ops', queries: by('pod', errors) }),
    graph({
      title: 'CPU',
      description: 'The share of one core that the main thread uses. At 100 %, the server is saturated.',
      width: 6,
      unit: 'percentunit',
      queries: by('pod', cpu),
    }),
    graph({ title: 'Share of maxmemory used', width: 8, unit: 'percentunit', queries: by('pod', memory) }),
    graph({ title: 'Evicted keys', width: 8, unit: 'ops', queries: by('pod', evictions) }),
    graph({ title: 'Clients', width: 8, unit: 'none', queries: by('pod', clients) }),
  ];
  return [{ title: 'Workload', panels }, ...(monitored.hasRelay ? [relayRow(monitored)] : [])];
}

function relayRow(monitored: MonitoredTopology): DashboardRow {
  const relay = (name: string) => new SeriesSelectors(monitored).other(`redis_sentinel_gateway_relay_${name}`);
  const rate = (labels: string, name: string) => `sum by (${labels}) (rate(${relay(name)}[$__rate_interval]))`;
  const panels = [
    graph({
      title: 'Wait for the replicas, p99',
      description: 'How long the relay holds a reply until the replicas confirm it.',
      width: 8,
      unit: 's',
      queries: by('pod', `histogram_quantile(0.99, ${rate('pod, le', 'confirmation_seconds_bucket')})`),
    }),
    graph({
      title: 'Relay connections',
      width: 8,
      unit: 'none',
      queries: by('pod', `max by (pod) (${relay('connections')})`),
    }),
    graph({
      title: 'Connections closed by the relay',
      width: 8,
      unit: 'ops',
      queries: by('reason', rate('reason', 'closed_connections_total')),
    }),
  ];
  return { title: 'Relay', panels };
}
