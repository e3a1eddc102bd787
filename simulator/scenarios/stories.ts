import { DEFAULT_URL_STATE, type UrlState } from './url-state.js';

/** A guided scenario in the web simulator, with narration. */
export interface Story {
  readonly name: string;
  readonly title: string;
  readonly urlState: UrlState;
  /** The narration. Each text is shown from the time `at` until the next text replaces it. */
  readonly narration: readonly { readonly at: number; readonly text: string }[];
}

const story = (name: string, title: string, urlState: Partial<UrlState>, narration: Story['narration']): Story => ({
  name,
  title,
  urlState: { ...DEFAULT_URL_STATE, time: 8500, ...urlState, story: name },
  narration,
});

const CUT_OFF = 'node-of-the-master-isolated';

export const STORIES: readonly Story[] = [
  story('killed', 'The master is killed', { acts: [{ at: 9000, act: 'master-killed' }] }, [
    { at: 8500, text: 'Three servers, each with a Sentinel. In half a second, the kernel kills the master.' },
    {
      at: 9000,
      text: "The master's agent detects the crash immediately, so it does not wait for downAfter. It requests the Sentinels' votes and promotes a replica within milliseconds.",
    },
    {
      at: 9600,
      text: 'The killed server restarts as a replica. Once it is in sync, it can be promoted again.',
    },
  ]),
  story('async', 'A partition in async: writes are lost', { profile: 'async', acts: [{ at: 9000, act: CUT_OFF }] }, [
    {
      at: 8500,
      text: "A client on the master's node writes 50 times per second. In half a second, the node is isolated.",
    },
    {
      at: 9000,
      text: 'The isolated master cannot distinguish a partition from failed replicas. It accepts writes until their last acknowledgement is 3 s old (maxLag).',
    },
    {
      at: 12_500,
      text: 'The old master now refuses writes. On the other side, downAfter has passed and a replica is promoted. The new master lacks the writes made since the partition began.',
    },
    {
      at: 39_000,
      text: 'The partition heals. The old master becomes a replica and discards the writes that it accepted while isolated. They are counted as "lost".',
    },
  ]),
  story(
    'durable',
    'A partition in durable: nothing is lost',
    { profile: 'durable', acts: [{ at: 9000, act: CUT_OFF }] },
    [
      { at: 8500, text: 'The same partition, with the durable profile. The clients do not use WAIT.' },
      {
        at: 9000,
        text: 'The master sends a reply only after a replica has the write on disk. The isolated master therefore acknowledges nothing more.',
      },
      { at: 10_500, text: 'The other agents promote a replica. That replica has every acknowledged write.' },
      { at: 39_000, text: 'The partition heals, and the old master becomes a replica. No acknowledged write is lost.' },
    ],
  ),
  story('switchover', 'A pod is deleted: nothing is lost', { acts: [{ at: 9000, act: 'pod-of-the-master-deleted' }] }, [
    { at: 8500, text: "In half a second, the master's pod is deleted, as in a node drain or a rolling update." },
    {
      at: 9000,
      text: 'The agent pauses writes, waits for a replica to catch up, promotes it and disconnects the clients. Writes stall for a few milliseconds, and none is lost.',
    },
    { at: 11_000, text: 'The pod comes back as a replica.' },
  ]),
  story('zones', 'Two zones are too few', { zones: 2, acts: [{ at: 9000, act: 'zone-of-the-master-lost' }] }, [
    {
      at: 8500,
      text: 'Three servers in two zones. In half a second, zone a loses power, which takes down two of the three servers.',
    },
    {
      at: 9000,
      text: 'One server and one Sentinel are left. Without a majority there is no election, because the other side might still have a master. Writes are unavailable.',
    },
    { at: 29_000, text: 'The zone comes back, which restores the majority. Try the same fault with three zones.' },
  ]),
];

export function findStory(name: string | undefined): Story | undefined {
  return STORIES.find((one) => one.name === name);
}

/** Returns the narration for the given time. */
export function narrationAt({ narration }: Story, time: number): string {
  return narration.findLast(({ at }) => at <= time)?.text ?? '';
}
