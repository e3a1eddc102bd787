import type { DataPosition, ObservedState, ServerInfo } from './observed-state.js';

/** The position of data whose epoch and offset are unknown. It ranks only above no data. */
export const UNKNOWN_POSITION: DataPosition = { epoch: 0, offset: 0, bytes: 1 };
export const NO_DATA: DataPosition = { epoch: 0, offset: 0, bytes: 0 };

/** Compares two positions by epoch, offset and bytes. The result is positive if `one` is more up to date. */
export function comparePositions(one: DataPosition, other: DataPosition): number {
  return one.epoch - other.epoch || one.offset - other.offset || one.bytes - other.bytes;
}

/** Formats a position for the log. */
export function positionText({ epoch, offset, bytes }: DataPosition): string {
  return `${epoch}/${offset}/${bytes}`;
}

/** Whether the volume holds a usable data file. */
export function hasData({ data }: Pick<ObservedState, 'data'>): boolean {
  return data.there && data.fault === undefined;
}

/** Whether a running server has been part of a replication stream. Otherwise it reports the offset 0 or 1. */
export function hasReplicated({ offset }: ServerInfo): boolean {
  return offset > 1;
}

/**
 * Returns the position that a candidate may publish. With `promote-if-certain`, an outdated file has an unknown
 * position, because the server may have confirmed writes that the file lacks.
 */
export function provenPosition(observed: Pick<ObservedState, 'data' | 'plan'>): DataPosition {
  const { data, plan } = observed;
  if (!hasData(observed)) return NO_DATA;
  return data.outdated && plan.whenAbandoned === 'promote-if-certain' ? UNKNOWN_POSITION : data.position;
}
