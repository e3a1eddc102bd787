import { MOVER_PHASES, type MoverStatus } from '../../contract/mover.js';
import { flag, gauge, renderMetrics, type Sample } from '../runtime/metrics.js';

export function metricsOf({ phase, behind, keysBehind, keys }: Omit<MoverStatus, 'version'>): string {
  const phases = MOVER_PHASES.map((name): Sample => [{ phase: name }, flag(name === phase)]);
  return renderMetrics('redis_sentinel_mover_', [
    gauge('phase', 'Which side accepts writes, and whether the other side is in sync.', phases),
    gauge('behind_bytes', 'Replication lag in bytes.', behind),
    gauge('behind_keys', 'Lag in keys, if the source refuses replication.', keysBehind),
    gauge('copied_keys', 'Number of keys in the last full sync.', keys),
  ]);
}
