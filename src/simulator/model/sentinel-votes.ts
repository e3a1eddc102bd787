import type { MemberAddress } from '../../programs/agent/decide/observed-state.js';
import type { Sentinel } from './sentinel.js';
import type { Instance } from './sentinel-instance.js';

export const MAX_DESYNC = 1000;

/**
 * Asks the other Sentinels whether the master is down, and requests their votes. If `forced` is true, it asks even if
 * the usual interval between requests has not passed.
 */
export function askOthers(sentinel: Sentinel, forced: boolean): void {
  const { now } = sentinel;
  const { askPeriod, keepsVotes } = sentinel.world.engine;
  if (keepsVotes && !sentinel.master.subjectivelyDown) return;
  // `askWhetherDown` is a separate function for speed. Inlined here, it would slow this loop even if nothing is sent.
  for (const other of sentinel.others) {
    if (now - other.reportedDownAt > 5 * askPeriod) {
      other.reportsDown = false;
      other.leader = undefined;
    }
    if (!sentinel.master.subjectivelyDown || !other.connected) continue;
    if (!forced && now - other.reportedDownAt < askPeriod) continue;
    askWhetherDown(sentinel, other);
  }
}

function askWhetherDown(sentinel: Sentinel, other: Instance): void {
  const candidate = sentinel.failover === 'none' ? undefined : sentinel.id;
  const { currentEpoch, life } = sentinel;
  const { address } = sentinel.master;
  const asked = other.target as Sentinel;
  other.command(() => {
    const reply = isMasterDown(asked, address, currentEpoch, candidate);
    sentinel.network.send(asked.host, sentinel.host, () =>
      sentinel.receive(() => {
        if (sentinel.life !== life) return;
        other.reportedDownAt = sentinel.now;
        other.reportsDown = reply.down;
        if (reply.leader === undefined) return;
        other.leader = reply.leader;
        other.leaderEpoch = reply.epoch;
      }),
    );
  });
}

/** Handles `SENTINEL IS-MASTER-DOWN-BY-ADDR`. If `candidate` is given, the command also requests a vote. */
export function isMasterDown(
  sentinel: Sentinel,
  address: MemberAddress,
  epoch: number,
  candidate?: string,
): { down: boolean; leader?: string; epoch: number } {
  const observed = sentinel.master.address === address;
  const down = observed && sentinel.tiltSince === undefined && sentinel.master.subjectivelyDown;
  if (!observed || candidate === undefined) return { down, epoch: 0 };
  return { down, ...vote(sentinel, epoch, candidate) };
}

/**
 * Votes for `candidate`, unless the Sentinel has already voted in `epoch` or has seen a later epoch. Returns the
 * Sentinel's latest vote.
 */
export function vote(sentinel: Sentinel, epoch: number, candidate: string): { leader?: string; epoch: number } {
  if (epoch > sentinel.currentEpoch) {
    sentinel.currentEpoch = epoch;
    sentinel.flush();
  }
  if (sentinel.leaderEpoch < epoch && sentinel.currentEpoch <= epoch) {
    sentinel.leader = candidate;
    sentinel.leaderEpoch = sentinel.currentEpoch;
    sentinel.flush();
    sentinel.world.note(() => [sentinel.name, `votes for ${candidate} in epoch ${epoch}`]);
    if (candidate !== sentinel.id) sentinel.failoverStartAt = sentinel.now + sentinel.world.random.below(MAX_DESYNC);
  }
  return { leader: sentinel.leader, epoch: sentinel.leaderEpoch };
}
