import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import type { AlertProps } from './alert.js';
import { AlertDurations } from './durations.js';

/** The topologies in which a member is receiving data and no member is active. */
function receiving(monitored: MonitoredTopology): string {
  const inPhase = (phase: string) =>
    `max by (namespace, topology) (${new SeriesSelectors(monitored).agent('phase', { phase })}) == 1`;
  return `${inPhase('receiving')} unless ${inPhase('active')}`;
}

/** Silences an alert while the topology is receiving data, because it has no master and no Sentinels by design. */
export function unlessReceiving(expr: string, monitored: MonitoredTopology): string {
  return `(${expr}) unless on (namespace, topology) (${receiving(monitored)})`;
}

/** These exist for every topology without `standbyOf`, because the phase is stored on the volumes and outlives the key that started it. */
export function receivingAlerts(monitored: MonitoredTopology): AlertProps[] {
  // A standby is read-only by design, and has its own alerts.
  if (monitored.isSite) return [];
  const durations = new AlertDurations(monitored);
  return [
    {
      name: 'Receiving',
      severity: 'warning',
      expr: receiving(monitored),
      forSeconds: durations.forTopology,
      summary: 'is still receiving data, and is read-only',
      description:
        'The topology has not been promoted, so it accepts no writes. That is expected until a restore has finished or a migration is cut over.',
    },
    {
      name: 'LoadFailed',
      severity: 'critical',
      expr: `max by (namespace, topology) (${new SeriesSelectors(monitored).agent('load_failed')}) == 1`,
      forSeconds: durations.atLeast(60),
      summary: 'failed to load its data',
      description: 'A restore or a migration could not load all data. The topology stays read-only.',
    },
  ];
}
