import { Duration } from 'cdk8s';
import type { FailoverSettings } from '../../agent/environment.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { duration, milliseconds, seconds } from '../../schema/quantities.js';
import { count } from '../../schema/value-kind.js';
import { isWithin, type Violation } from '../../schema/violation.js';
import { Profile } from '../../server/profile.js';
import { isOddFrom3, type MemberSettings, majorityOfReplicas } from './members.js';
import type { PersistenceSettings } from './persistence.js';
import type { ProfileSettings } from './profile.js';
import type { RedisSettings } from './redis.js';

/** The conditions under which the master accepts writes. */
export interface WriteSafetyOptions {
  /**
   * The number of replicas that must be in sync for the master to accept writes. A value of 0 disables the check. The
   * value can be at most `servers` - 2, so that losing one server does not stop writes.
   * @default 1 - half of `servers`, rounded down; `1` with separate Sentinels; `0` with the cache profile or one server
   * @see
   * https://redis.io/docs/latest/operate/oss_and_stack/management/replication/#allow-writes-only-with-n-attached-replicas
   */
  readonly minReplicasToWrite?: number;
  /**
   * A replica counts as in sync if it lacks no write that is older than this, in whole seconds. If too few replicas
   * reply within this time, the master refuses writes.
   * @default Duration.seconds(2) - `3s` with the async profile
   */
  readonly maxLag?: Duration;
}

/** The props for write safety. */
export interface SafetyProps {
  /**
   * The number of replicas that must be in sync for the master to accept writes, and the lag they may have.
   * @default - set by the profile
   */
  readonly writeSafety?: WriteSafetyOptions;
  /**
   * Lets the master reply to a simple read without a round trip to another pod, if a majority has confirmed that master
   * within this time. After a failover, the old master's replies can be this stale, but never have a value that can be lost.
   * Requires the durable profile, and must be 10 ms to 1 s.
   * @default - every read asks a majority, and is never stale
   */
  readonly maxReadStaleness?: Duration;
}

/** `WriteSafetyOptions` with all defaults filled in. `maxLag` is 0 if `minReplicasToWrite` is 0. */
export type SafetySettings = Required<WriteSafetyOptions> & Pick<SafetyProps, 'maxReadStaleness'>;

export const safetyKeys: EntriesOf<SafetyProps> = {
  writeSafety: mapping<WriteSafetyOptions>(
    {
      minReplicasToWrite: count(1),
      maxLag: duration('2s'),
    },
    'writeSafety: { minReplicasToWrite: 1, maxLag: 2s }',
  ),
  maxReadStaleness: duration('100ms'),
};

export function resolveSafety(
  { writeSafety = {}, maxReadStaleness }: SafetyProps,
  { profile }: ProfileSettings,
  { servers, hasSeparateSentinels }: MemberSettings,
): SafetySettings {
  // With a majority of the pods, a master cannot accept writes while the other pods elect a new one. Separate Sentinels
  // can do that whichever servers the master reaches.
  const needsMajority = profile.values.minReplicasToWrite > 0 && (profile.values.isDurable || !hasSeparateSentinels);
  const majority = needsMajority ? majorityOfReplicas(servers) : 0;
  const byDefault = servers === 1 ? 0 : Math.max(profile.values.minReplicasToWrite, majority);
  const minReplicasToWrite = writeSafety.minReplicasToWrite ?? byDefault;
  if (minReplicasToWrite === 0) return { minReplicasToWrite, maxLag: Duration.seconds(0), maxReadStaleness };
  // The cache profile has no maxLag, so the async profile's value applies if the user requires replicas.
  const lagProfile = profile.values.minReplicasToWrite > 0 ? profile : Profile.ASYNC;
  return { minReplicasToWrite, maxLag: writeSafety.maxLag ?? lagProfile.values.maxLag, maxReadStaleness };
}

export function* writeSafetyRules(
  settings: SafetySettings & MemberSettings & ProfileSettings,
  props: SafetyProps,
): Generator<Violation> {
  const { minReplicasToWrite: replicas, maxLag, servers } = settings;
  if (!Number.isInteger(replicas) || replicas < 0) {
    yield {
      path: ['writeSafety', 'minReplicasToWrite'],
      message: `'minReplicasToWrite' must be a whole number of at least 0, got ${replicas}. Use 1, or 0 to accept writes without a replica.`,
    };
  } else if (replicas > 0 && hasAllowedServers(settings) && replicas > servers - 2) {
    const isChosen = props.writeSafety?.minReplicasToWrite !== undefined;
    const allowed = `minReplicasToWrite: ${servers - 2}`;
    const alternative = `, or set '${isChosen ? allowed : `writeSafety: { ${allowed} }`}'`;
    yield {
      path: isChosen ? ['writeSafety', 'minReplicasToWrite'] : ['servers'],
      message: `'minReplicasToWrite' must be at most ${servers - 2} with ${servers} servers, got ${replicas}${isChosen ? '' : ` from the ${settings.profile.values.name} profile`}. Use at least ${serversFor(replicas, settings)} servers${alternative}. Otherwise, the loss of one server stops all writes.`,
    };
  }
  if (replicas === 0 && props.writeSafety?.maxLag !== undefined) {
    yield {
      path: ['writeSafety', 'maxLag'],
      message: `'maxLag' must not be set while 'minReplicasToWrite' is 0, got ${seconds(props.writeSafety.maxLag)} s. Set 'minReplicasToWrite: 1', or remove 'maxLag'. The lag only matters if writes require a replica.`,
    };
  }
  if (replicas > 0 && (!Number.isInteger(seconds(maxLag)) || seconds(maxLag) < 1)) {
    yield {
      path: ['writeSafety', 'maxLag'],
      message: `'maxLag' must be whole seconds and at least 1 s, got ${seconds(maxLag)} s. Use a value such as 2s. Replicas acknowledge once per second.`,
    };
  }
}

export function* stalenessRules({ maxReadStaleness, profile }: SafetySettings & ProfileSettings): Generator<Violation> {
  if (maxReadStaleness === undefined) return;
  const path = ['maxReadStaleness'];
  const ms = milliseconds(maxReadStaleness);
  if (!profile.values.isDurable) {
    yield {
      path,
      message: `'maxReadStaleness' must not be set in the ${profile.values.name} profile. Remove it, or set 'profile: durable'. Only durable limits how stale a read can be.`,
    };
  } else if (!isWithin(ms, 10, 1000)) {
    yield {
      path,
      message: `'maxReadStaleness' must be 10 to 1000 ms, got ${ms} ms. Use a value such as 100ms, or remove it to allow no stale read.`,
    };
  }
}

/** Whether the profile allows this number of servers. If not, any advice on the number of replicas would mislead. */
function hasAllowedServers({ profile, servers }: MemberSettings & ProfileSettings): boolean {
  return profile.values.isDurable ? isOddFrom3(servers) : servers >= 2;
}

/** Returns the fewest servers that have `replicas` after one loss. With a Sentinel in each pod, the number is odd. */
function serversFor(replicas: number, { hasSeparateSentinels }: MemberSettings): number {
  return replicas + (hasSeparateSentinels || replicas % 2 === 1 ? 2 : 3);
}

/** Rejects settings that would break the guarantee of the durable profile. */
export function* durableRules(
  settings: SafetySettings & MemberSettings & ProfileSettings & PersistenceSettings & RedisSettings,
): Generator<Violation> {
  const { name, isDurable } = settings.profile.values;
  if (!isDurable) return;
  const { minReplicasToWrite: replicas, servers } = settings;
  if (settings.hasSeparateSentinels) {
    yield {
      path: ['sentinels'],
      message: `'sentinels' must run with the servers in the ${name} profile. Remove 'sentinels', or set 'profile: async' or 'profile: cache'. A failover needs a majority of both the servers and the Sentinels.`,
    };
  }
  if (!settings.storage) {
    yield {
      path: ['persistence'],
      message: `'persistence' must not be 'none' in the ${name} profile. Remove it, or set 'profile: cache' or 'profile: async'. Without persistence, a power failure would lose confirmed writes.`,
    };
  } else if (settings.fsync === 'none') {
    yield {
      path: ['persistence', 'appendOnly'],
      message: `'persistence' must have an append-only file in the ${name} profile. Add 'appendOnly: {}', or set 'profile: async'. With snapshots only, writes since the last snapshot could be lost.`,
    };
  } else if (settings.fsync !== 'always') {
    yield {
      path: ['persistence', 'appendOnly', 'fsync'],
      message: `'fsync' must be 'always' in the ${name} profile, got '${settings.fsync}'. Remove it, or set 'profile: async'. Otherwise, a power failure would lose the last second of confirmed writes.`,
    };
  }
  if (/yes|true/i.test(String(settings.redisConfig['no-appendfsync-on-rewrite']))) {
    yield {
      path: ['redisConfig', 'no-appendfsync-on-rewrite'],
      message: `'redisConfig' must not enable 'no-appendfsync-on-rewrite' in the ${name} profile. Remove it, or set 'profile: async'. Otherwise, a power failure during a rewrite would lose confirmed writes.`,
    };
  }
  const needed = majorityOfReplicas(servers);
  if (hasAllowedServers(settings) && replicas >= 0 && replicas < needed) {
    yield {
      path: ['writeSafety', 'minReplicasToWrite'],
      message: `'minReplicasToWrite' must be at least ${needed} with ${servers} servers in the ${name} profile, got ${replicas}. Use ${needed}, or set 'profile: async' or 'profile: cache'. Otherwise, a master on the minority side of a partition accepts writes that are later lost.`,
    };
  }
}

/** Rejects a `maxLag` that is too close to `downAfter`, at the prop that the user has to change. */
export function* lagRules(
  { profile, maxLag, downAfter }: SafetySettings & ProfileSettings & FailoverSettings,
  { writeSafety }: SafetyProps,
): Generator<Violation> {
  const { name, isDurable } = profile.values;
  const needed = Math.max(1, seconds(maxLag)) + 1;
  if (!isDurable || seconds(downAfter) >= needed) return;
  const why = 'An isolated master must refuse writes before a new one is elected.';
  if (writeSafety?.maxLag === undefined || seconds(downAfter) < 2) {
    yield {
      path: ['failover', 'downAfter'],
      message: `'downAfter' must be at least ${needed} s in the ${name} profile, which is 1 s longer than 'maxLag', got ${seconds(downAfter)} s. Use ${needed}s, or set 'profile: async' or 'profile: cache'. ${why}`,
    };
    return;
  }
  yield {
    path: ['writeSafety', 'maxLag'],
    message: `'maxLag' must be at least 1 s shorter than 'downAfter' in the ${name} profile, got ${seconds(maxLag)} s with 'downAfter' ${seconds(downAfter)} s. Set 'maxLag' to ${Math.floor(seconds(downAfter)) - 1}s, or set 'profile: async'. ${why}`,
  };
}
