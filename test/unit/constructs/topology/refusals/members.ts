import { Drill, Profile, Sentinels } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

const separate = (count: number) => Sentinels.separate({ count });
const SINGLE = { servers: 1, profile: Profile.ASYNC };

export const MEMBERS: readonly Refusal[] = [
  {
    fault: 'one server without an explicit profile',
    props: { servers: 1 },
    path: ['servers'],
    message:
      /at least 3 in the durable profile, got 1\. Use 3, or set 'profile: async' or 'profile: cache' for a preview/,
  },
  {
    fault: 'one server with separate Sentinels',
    props: { ...SINGLE, sentinels: separate(3) },
    path: ['sentinels'],
    message: /^'sentinels' must not be set with one server/,
  },
  {
    fault: 'one server that needs a replica to write',
    props: { ...SINGLE, writeSafety: { minReplicasToWrite: 1 } },
    path: ['writeSafety', 'minReplicasToWrite'],
    message: /must not be set with one server/,
  },
  {
    fault: 'one server with a drill',
    props: { ...SINGLE, verification: { drill: Drill.switchover() } },
    path: ['verification', 'drill'],
    message: /A failover needs a replica/,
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
