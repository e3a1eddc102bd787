import type { Size } from 'cdk8s';
import type { EntriesOf } from '../../schema/mappings.js';
import { size } from '../../schema/quantities.js';
import { bytes, MIB } from '../../schema/units.js';
import { type Violation, violation } from '../../schema/violation.js';
import { largestBacklog, memoryBudget } from '../../server/memory-budget.js';

/** The smallest allowed backlog, in bytes. It is Redis' default for `repl-backlog-size`. */
const MIN_BACKLOG = MIB;

/** The prop that sizes the replication backlog. */
export interface BacklogProps {
  /**
   * The size of each server's replication backlog (`repl-backlog-size`). A replica or a standby that falls further
   * behind than this needs a full sync. The backlog counts towards `maxmemory`, so a larger backlog leaves less room
   * for data. The size must be at least 1Mi, and at most 45% of `maxmemory`.
   * @default - 1/32 of `memory` up to 64Mi, or 1% of `memory` if that is larger
   */
  readonly replicationBacklog?: Size;
}

export const backlogKeys: EntriesOf<BacklogProps> = { replicationBacklog: size('64Mi') };

export function backlogBytes({ replicationBacklog }: BacklogProps): number | undefined {
  return replicationBacklog && bytes(replicationBacklog);
}

export function* backlogRules(
  { memory, maxmemory }: { readonly memory: Size; readonly maxmemory?: number },
  { replicationBacklog }: BacklogProps,
): Generator<Violation> {
  if (replicationBacklog === undefined) return;
  const max = largestBacklog(memoryBudget(bytes(memory), { maxmemory }));
  const configured = bytes(replicationBacklog);
  if (configured >= MIN_BACKLOG && configured <= max) return;
  const limit = maxmemory === undefined ? 'memory' : 'maxmemory';
  yield violation(
    ['replicationBacklog'],
    `'replicationBacklog' must be 1Mi to ${Math.floor(max / MIB)}Mi with ${memory.asString()} of memory`,
    replicationBacklog.asString(),
    configured > max
      ? `Choose a smaller backlog, or increase '${limit}'. Otherwise, the backlog would leave too little room for data.`
      : 'Increase it, or remove it to use the default.',
  );
}
