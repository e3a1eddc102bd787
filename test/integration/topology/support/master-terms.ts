import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { Ack } from '../../../../src/cli/rehearse/writer.js';

/**
 * Returns the sequence of masters that acknowledged the writes. A server appears again only if another one acknowledged
 * a write in between.
 */
export function masterTerms(acks: readonly Ack[]): string[] {
  const servers = acks.map(({ server }) => server);
  return servers.filter((server, index) => server !== servers[index - 1]);
}

/**
 * Returns the config epoch of a pod's Sentinel, which every promotion increments. Waits until that Sentinel has
 * received the epoch of the first start.
 */
export async function epochOf(rehearsal: Rehearsal, pod: string): Promise<number> {
  let epoch = 0;
  await rehearsal.until(async () => {
    epoch = (await rehearsal.view.sentinelView(pod)).configEpoch;
    return epoch > 0;
  }, 'the first start is not noted');
  return epoch;
}

/** Waits for this many additional acknowledged writes. */
export async function acknowledged(
  rehearsal: Rehearsal,
  writer: { readonly acks: readonly Ack[]; readonly lastError: string },
  more: number,
): Promise<void> {
  const enough = writer.acks.length + more;
  await rehearsal.until(
    () => writer.acks.length >= enough,
    () => `no writes: ${writer.lastError}`,
  );
}
