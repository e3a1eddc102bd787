/**
 * The rule for every command that replaces one copy of the data with another: `restore`, `follow`, `cutover --discard`
 * and the forced promotions. The CLI applies it for its preview, and the agent applies it again before it acts.
 */

/** One copy of the data: a topology, a server, an external Redis or a backup. */
export interface DataSummary {
  /** A noun phrase for messages, such as `the other site`. */
  readonly name: string;
  /** The number of keys in all databases. Undefined if the keys could not be counted. */
  readonly keys?: number;
  /**
   * The time up to which this copy has received writes, as an ISO 8601 timestamp in UTC. The value is `now` if the copy
   * still receives writes, and undefined if the time is unknown.
   */
  readonly lastWrite?: string;
}

/** The two copies that a destructive command chooses between. */
export interface Replacement {
  readonly kept: DataSummary;
  readonly destroyed: DataSummary;
}

/**
 * Returns why the replacement must not happen, or undefined if it may. Data is never replaced with nothing, and no option
 * overrides that. A copy whose keys could not be counted is assumed to be the worse case.
 */
export function whyNotReplace({ kept, destroyed }: Replacement): string | undefined {
  if (destroyed.keys === 0 || (kept.keys ?? 0) > 0) return undefined;
  const problem = kept.keys === 0 ? `${kept.name} is empty` : `the keys of ${kept.name} could not be counted`;
  const loss = destroyed.keys === undefined ? 'data' : keysText(destroyed.keys);
  return `The ${loss} of ${destroyed.name} cannot be replaced, because ${problem}.`;
}

/** Returns two lines with the key count and the last write of each copy. */
export function describeReplacement({ kept, destroyed }: Replacement): string {
  return `Keeps:    ${describeData(kept)}\nReplaces: ${describeData(destroyed)}`;
}

/** Returns a file name for a dump of replaced data. It contains the time, so an earlier dump is never overwritten. */
export function newDumpName(isoTime: string): string {
  return `replaced-${isoTime.replace(/[-:.]/g, '')}.rdb`;
}

function describeData({ name, keys, lastWrite }: DataSummary): string {
  return `${name} (${keys === undefined ? 'number of keys unknown' : keysText(keys)}, ${lastWriteText(lastWrite)})`;
}

function keysText(keys: number): string {
  return keys === 1 ? '1 key' : `${keys} keys`;
}

function lastWriteText(lastWrite: DataSummary['lastWrite']): string {
  if (lastWrite === undefined) return 'time of the last write unknown';
  if (lastWrite === 'now') return 'still accepting writes';
  return `writes up to ${lastWrite.replace(/\.\d+/, '')}`;
}
