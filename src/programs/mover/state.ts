import { MOVER_PHASES, type MoverStatus } from '../../contract/mover.js';
import { family, flag, renderMetrics, type Sample, single } from '../runtime/metrics.js';

export function metricsOf({ phase, behind, keysBehind, keys }: Omit<MoverStatus, 'version'>): string {
  const phases = MOVER_PHASES.map((name): Sample => [{ phase: name }, flag(name === phase)]);
  return renderMetrics('redis_sentinel_mover_', [
    family('phase', 'gauge', 'Which side accepts writes, and whether the other side is in sync.', phases),
    family('behind_bytes', 'gauge', 'Replication lag in bytes.', single(behind)),
    family('behind_keys', 'gauge', 'Lag in keys, if the source refuses replication.', single(keysBehind)),
    family('copied_keys', 'gauge', 'Number of keys in the last full sync.', single(keys)),
  ]);
}
