import type { DataPosition, ObservedState, ServerInfo } from './observed-state.js';

/**
 * The position of a data file that records no epoch and offset. When servers are compared to find the newest data, this
 * position ranks above an empty volume and below every other file.
 */
export const UNKNOWN_POSITION: DataPosition = { epoch: 0, offset: 0, bytes: 1 };
export const NO_DATA: DataPosition = { epoch: 0, offset: 0, bytes: 0 };

/** Compares two positions by epoch, offset and bytes. The result is positive if `one` is more up to date. */
export function comparePositions(one: DataPosition, other: DataPosition): number {
  return one.epoch - other.epoch || one.offset - other.offset || one.bytes - other.bytes;
}

export function positionText({ epoch, offset, bytes }: DataPosition): string {
  return `${epoch}/${offset}/${bytes}`;
}

/** Whether the volume holds a usable data file. */
export function hasData({ data }: Pick<ObservedState, 'data'>): boolean {
  return data.there && data.fault === undefined;
}

/** Whether a running server has been part of a replication stream. A server that never was reports offset 0 or 1. */
export function hasReplicated({ offset }: ServerInfo): boolean {
  return offset > 1;
}

/**
 * Returns how up to date the server's data file is, for the election after a full outage. With `promote-if-certain`, a
 * file that predates the last full sync gets `UNKNOWN_POSITION`, because the server may have confirmed writes that the
 * file lacks.
 */
export function provenPosition(observed: Pick<ObservedState, 'data' | 'plan'>): DataPosition {
  const { data, plan } = observed;
  if (!hasData(observed)) return NO_DATA;
  return data.outdated && plan.whenAbandoned === 'promote-if-certain' ? UNKNOWN_POSITION : data.position;
}
