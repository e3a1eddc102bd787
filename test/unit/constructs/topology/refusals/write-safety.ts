import { Duration } from 'cdk8s';
import { Profile, Sentinels } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

const separate = (count: number) => Sentinels.separate({ count });
const ms = (value: number) => Duration.millis(value);
const s = (value: number) => Duration.seconds(value);

export const WRITE_SAFETY: readonly Refusal[] = [
  {
    fault: 'a replica minimum at which losing one server stops all writes',
    props: { writeSafety: { minReplicasToWrite: 2 } },
    path: ['writeSafety', 'minReplicasToWrite'],
    message: /at most 1 with 3 servers, got 2\. Use at least 5 servers.* the loss of one server stops all writes/,
  },
  {
    fault: 'two servers under a profile that waits for a replica',
    props: { servers: 2, profile: Profile.ASYNC, sentinels: separate(3) },
    path: ['servers'],
    message: /got 1 from the async profile\. Use at least 3 servers, or set 'writeSafety: \{ minReplicasToWrite: 0 \}'/,
  },
  {
    fault: 'a negative number of replicas',
    props: { writeSafety: { minReplicasToWrite: -1 } },
    path: ['writeSafety', 'minReplicasToWrite'],
    message: /got -1/,
  },
  ...[Profile.ASYNC, Profile.CACHE].map((profile) => ({
    fault: `detectNodeLoss in the ${profile.values.name} profile`,
    props: { profile, failover: { detectNodeLoss: true } },
    path: ['failover', 'detectNodeLoss'],
    message: /must be false in the \w+ profile\. Set 'profile: durable', or remove 'detectNodeLoss'/,
  })),
  {
    fault: 'maxReadStaleness without a relay',
    props: { profile: Profile.ASYNC, maxReadStaleness: ms(100) },
    path: ['maxReadStaleness'],
    message: /must not be set in the async profile\. Remove it, or set 'profile: durable'/,
  },
  ...[0, 1001].map((value) => ({
    fault: `a maxReadStaleness of ${value} ms`,
    props: { maxReadStaleness: ms(value) },
    path: ['maxReadStaleness'],
    message: new RegExp(`must be 10 to 1000 ms, got ${value} ms`),
  })),
  {
    fault: 'SWAPDB under another name',
    props: { redisConfig: { 'rename-command': ['FLUSHALL ""', 'swapdb exchange'] } },
    path: ['redisConfig', 'rename-command'],
    message: /must not give SWAPDB another name in 'rename-command', got 'swapdb exchange'/,
  },
  {
    fault: 'a maxLag that has no effect',
    props: { profile: Profile.ASYNC, writeSafety: { minReplicasToWrite: 0, maxLag: s(2) } },
    path: ['writeSafety', 'maxLag'],
    message: /must not be set while 'minReplicasToWrite' is 0/,
  },
  {
    fault: 'a fractional maxLag',
    props: { writeSafety: { maxLag: ms(1500) } },
    path: ['writeSafety', 'maxLag'],
    message: /whole seconds.* got 1\.5 s/,
  },
  {
    fault: 'a maxLag of zero',
    props: { writeSafety: { maxLag: s(0) } },
    path: ['writeSafety', 'maxLag'],
    message: /at least 1 s/,
  },
];
