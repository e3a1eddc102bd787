import { Size } from 'cdk8s';
import type { EntriesOf } from '../../schema/mappings.js';
import { size, sizeText } from '../../schema/quantities.js';
import { bytes, MIB } from '../../schema/units.js';
import { type Violation, violation } from '../../schema/violation.js';
import { type BudgetOptions, memoryBudget, memoryForData } from '../../server/memory-budget.js';
import { type BacklogProps, backlogBytes } from './backlog.js';

/** The prop that sizes the servers by their data. */
export interface DataSizeProps {
  /**
   * The amount of data that each server must be able to hold, as `used_memory` in `INFO memory` reports it. If `memory`
   * is not set, the servers get the smallest multiple of 64Mi that holds this amount. If `memory` is set, validation
   * fails if the data does not fit.
   * @default - `memory` determines how much data fits
   */
  readonly dataSize?: Size;
}

export const dataSizeKeys: EntriesOf<DataSizeProps> = { dataSize: size('2Gi') };

/** Returns the memory limit that a server needs to hold `dataSize`, or undefined if `dataSize` is not set. */
export function memoryOfDataSize(props: DataSizeProps & BacklogProps): Size | undefined {
  if (props.dataSize === undefined) return undefined;
  const mebibytes = memoryForData(bytes(props.dataSize), backlogBytes(props)) / MIB;
  return mebibytes % 1024 === 0 ? Size.gibibytes(mebibytes / 1024) : Size.mebibytes(mebibytes);
}

export function* dataSizeRules(
  { memory, maxmemory, replicationBacklog }: BudgetOptions & { readonly memory: Size },
  { dataSize }: DataSizeProps,
): Generator<Violation> {
  const { data } = memoryBudget(bytes(memory), { maxmemory, replicationBacklog });
  if (dataSize === undefined || bytes(dataSize) <= data) return;
  const needed = sizeText(memoryForData(bytes(dataSize), replicationBacklog));
  const fix =
    maxmemory === undefined
      ? `Set 'memory' to at least ${needed}, or remove 'memory'.`
      : "Increase 'memory' or 'maxmemory'.";
  const held = `${Math.max(0, Math.floor(data / MIB))}Mi`;
  yield violation(
    ['dataSize'],
    `'dataSize' must be at most ${held} with ${memory.asString()} of memory`,
    dataSize.asString(),
    fix,
  );
}
