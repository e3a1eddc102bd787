import { Profile, Sentinels } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

const separate = (count: number) => Sentinels.separate({ count });

export const MEMBERS: readonly Refusal[] = [
  {
    fault: 'one server',
    props: { servers: 1, profile: Profile.ASYNC, sentinels: separate(3), writeSafety: { minReplicasToWrite: 0 } },
    path: ['servers'],
    message:
      "'servers' must be a whole number of at least 2, got 1. Use 3, or 2 with 'sentinels: { separate: { count: 3 } }' plus 'writeSafety: { minReplicasToWrite: 0 }'. A failover needs a replica to promote.",
  },
  {
    fault: 'a fractional number of servers',
    props: { servers: 3.5 },
    path: ['servers'],
    message: /whole number .* got 3\.5/,
  },
  {
    fault: 'four servers with a Sentinel each',
    props: { servers: 4 },
    path: ['servers'],
    message:
      /^'servers' must be an odd number of at least 3, got 4\. Use 5 servers.* a majority of Sentinels must survive the loss of one pod/,
  },
  {
    fault: 'two separate Sentinels',
    props: { profile: Profile.ASYNC, sentinels: separate(2) },
    path: ['sentinels', 'separate', 'count'],
    message:
      "'sentinels' must be an odd number of at least 3, got 2. Use 3. A majority must survive the loss of one Sentinel",
  },
  {
    fault: 'six separate Sentinels',
    props: { profile: Profile.ASYNC, sentinels: separate(6) },
    path: ['sentinels', 'separate', 'count'],
    message: /got 6\. Use 7/,
  },
  {
    fault: 'one separate Sentinel',
    props: { profile: Profile.ASYNC, sentinels: separate(1) },
    path: ['sentinels', 'separate', 'count'],
    message: /got 1\. Use 3/,
  },
  {
    fault: 'a quorum below a majority',
    props: { servers: 5, quorum: 2 },
    path: ['quorum'],
    message: /must be a majority of the 5 Sentinels \(3 to 5\), got 2/,
  },
  {
    fault: 'a quorum above the number of Sentinels',
    props: { quorum: 4 },
    path: ['quorum'],
    message: /\(2 to 3\), got 4/,
  },
  { fault: 'a fractional quorum', props: { quorum: 2.5 }, path: ['quorum'], message: /got 2\.5/ },
];
