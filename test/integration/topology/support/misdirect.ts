import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';

/**
 * Makes the Sentinel in `pod` report `replica` as master, and the others `master`. All get the same new epoch, so none
 * accepts another's view. Each hello message names another Sentinel as its sender, because a Sentinel ignores its own.
 */
export async function misdirectSentinel(
  rehearsal: Rehearsal,
  pod: string,
  master: string,
  replica: string,
): Promise<void> {
  const { endpoints, view, sentinels } = rehearsal;
  const ids = await Promise.all(sentinels.map((name) => view.sentinel(name, 'SENTINEL', 'MYID')));
  // Exceed every Sentinel's epoch. Just after a start, some have not received the first one yet.
  const known = await Promise.all(sentinels.map((name) => view.sentinelView(name)));
  const epoch = Math.max(...known.map(({ configEpoch }) => configEpoch)) + 1;
  await Promise.all(
    sentinels.map((name, place) => {
      const sender = (place + 1) % sentinels.length;
      const from = [endpoints.addressOf(sentinels[sender] ?? ''), endpoints.sentinelPort, ids[sender], epoch];
      const named = [endpoints.addressOf(name === pod ? replica : master), endpoints.redisPort, epoch];
      return view.sentinel(name, 'PUBLISH', '__sentinel__:hello', [...from, 'mymaster', ...named].join(','));
    }),
  );
}
