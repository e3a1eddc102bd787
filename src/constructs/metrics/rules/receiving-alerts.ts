import { type MonitoredTopology, SeriesSelectors } from '../monitored-topology.js';
import type { AlertProps } from './alert.js';
import { AlertDurations } from './durations.js';

/**
 * Returns PromQL that selects the topologies that are still receiving data from a migration, a restore or the active
 * site of an active-standby pair. In those topologies, at least one agent reports the phase `receiving`, and no agent
 * reports `active`.
 */
function receiving(monitored: MonitoredTopology): string {
  const inPhase = (phase: string) =>
    `max by (namespace, topology) (${new SeriesSelectors(monitored).agent('phase', { phase })}) == 1`;
  return `${inPhase('receiving')} unless ${inPhase('active')}`;
}

/**
 * Wraps an alert's expression so that the alert does not fire while the topology receives data from a migration, a
 * restore or the active site of an active-standby pair. During that time, it is normal to have no master and no
 * Sentinels.
 */
export function unlessReceiving(expr: string, monitored: MonitoredTopology): string {
  return `(${expr}) unless on (namespace, topology) (${receiving(monitored)})`;
}

/**
 * Returns the alerts for a migration or restore that is unfinished or has failed.
 *
 * Every topology without `standbyOf` gets these alerts, because a user may remove `migrateFrom` or `restore` too early.
 * The topology then stays read-only, because its volumes record that it is still receiving data.
 */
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
        'The topology is the target of a restore or a migration, and accepts no writes yet. That is expected until the restore has finished or the migration is cut over.',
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
