import { Duration } from 'cdk8s';
import { Persistence, Profile, Sentinels } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

const ms = (value: number) => Duration.millis(value);
const s = (value: number) => Duration.seconds(value);

export const DURABLE: readonly Refusal[] = [
  {
    fault: 'no persistence',
    props: { profile: Profile.DURABLE, persistence: Persistence.none() },
    path: ['persistence'],
    message: /must not be 'none' in the durable profile/,
  },
  {
    fault: 'an fsync policy other than always',
    props: { profile: Profile.DURABLE, persistence: Persistence.appendOnly({ fsync: 'everysec' }) },
    path: ['persistence', 'appendOnly', 'fsync'],
    message: /must be 'always' in the durable profile, got 'everysec'/,
  },
  {
    fault: 'no fsync during a rewrite',
    props: { profile: Profile.DURABLE, redisConfig: { 'no-appendfsync-on-rewrite': 'yes' } },
    path: ['redisConfig', 'no-appendfsync-on-rewrite'],
    message: /must not enable 'no-appendfsync-on-rewrite' in the durable profile/,
  },
  {
    fault: 'writes without a replica',
    props: { profile: Profile.DURABLE, writeSafety: { minReplicasToWrite: 0 } },
    path: ['writeSafety', 'minReplicasToWrite'],
    message: /at least 1 with 3 servers in the durable profile/,
  },
  {
    fault: 'writes that reach fewer than half of the servers',
    props: { servers: 5, profile: Profile.DURABLE, writeSafety: { minReplicasToWrite: 1 } },
    path: ['writeSafety', 'minReplicasToWrite'],
    message: /at least 2 with 5 servers in the durable profile/,
  },
  {
    fault: 'separate Sentinels',
    props: { profile: Profile.DURABLE, sentinels: Sentinels.separate({ count: 3 }) },
    path: ['sentinels'],
    message: /must run with the servers in the durable profile/,
  },
  {
    fault: 'a maxLag that lets the old master write after a failover',
    props: { profile: Profile.DURABLE, writeSafety: { maxLag: s(3) } },
    path: ['writeSafety', 'maxLag'],
    message: /at least 1 s shorter than 'downAfter' .* got 3 s with 'downAfter' 3 s\. Set 'maxLag' to 2s/,
  },
  {
    fault: 'a downAfter too short for any lag',
    props: { profile: Profile.DURABLE, failover: { downAfter: ms(1500) } },
    path: ['failover', 'downAfter'],
    message: /at least 3 s in the durable profile, .* got 1\.5 s\. Use 3s, or set 'profile: async'/,
  },
];
