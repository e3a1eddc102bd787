import type { MemberAddress } from '../../src/programs/agent/state/observed-state.js';
import type { FailoverState, Instance, SentinelState } from './sentinel-state.js';
import type { SimulatedServer } from './server.js';
import { slaveof } from './server-commands.js';

/** How long a Sentinel waits to be elected, in milliseconds, as configured by the agents. */
const ELECTION_TIMEOUT = 1000;
const RECONF_TIMEOUT = 10_000;

export function stepFailover(sentinel: SentinelState): void {
  switch (sentinel.failover) {
    case 'wait-start':
      waitStart(sentinel);
      break;
    case 'select-replica':
      select(sentinel);
      break;
    case 'send-slaveof-noone':
      promote(sentinel);
      break;
    case 'wait-promotion':
      if (hasTimedOut(sentinel)) abort(sentinel, '-failover-abort-slave-timeout');
      break;
    case 'reconf-replicas':
      reconfigure(sentinel);
  }
}

function waitStart(sentinel: SentinelState): void {
  const elected = leaderOf(sentinel) === sentinel.id;
  if (!elected && !sentinel.forced) {
    const timeout = Math.min(ELECTION_TIMEOUT, sentinel.world.engine.failoverTimeout);
    if (sentinel.now - sentinel.failoverStartAt > timeout) abort(sentinel, '-failover-abort-not-elected');
    return;
  }
  sentinel.world.note(() => [sentinel.name, `+elected-leader in epoch ${sentinel.failoverEpoch}`]);
  setState(sentinel, 'select-replica');
}

/**
 * Counts the votes for the leader of a failover, and casts this Sentinel's vote. Returns the candidate whose votes
 * reach both a majority and the quorum, if there is one.
 */
function leaderOf(sentinel: SentinelState): string | undefined {
  const votes = new Map<string, number>();
  const add = (leader: string) => {
    const count = (votes.get(leader) ?? 0) + 1;
    votes.set(leader, count);
    return count;
  };
  for (const { leader, leaderEpoch } of sentinel.others) {
    // As in sentinel.c, this uses the current epoch instead of the failover's epoch.
    if (leader !== undefined && leaderEpoch === sentinel.currentEpoch) add(leader);
  }
  let winner: string | undefined;
  let max = 0;
  for (const [leader, count] of votes) {
    if (count <= max) continue;
    max = count;
    winner = leader;
  }
  const mine = vote(sentinel, sentinel.failoverEpoch, winner ?? sentinel.id);
  if (mine.leader !== undefined && mine.epoch === sentinel.failoverEpoch) {
    const count = add(mine.leader);
    if (count > max) {
      max = count;
      winner = mine.leader;
    }
  }
  const voters = sentinel.others.length + 1;
  const needed = Math.max(Math.floor(voters / 2) + 1, sentinel.world.engineOf(sentinel.host).quorum);
  return max >= needed ? winner : undefined;
}

function select(sentinel: SentinelState): void {
  const replica = selectReplica(sentinel);
  if (replica === undefined) {
    abort(sentinel, '-failover-abort-no-good-slave');
    return;
  }
  replica.promoted = true;
  sentinel.promoted = replica;
  sentinel.world.note(() => [sentinel.name, `+selected-slave ${replica.address}`]);
  setState(sentinel, 'send-slaveof-noone');
}

/**
 * Selects the replica to promote. Eligible replicas are ranked by lowest priority value, then highest offset, then
 * lowest run ID.
 */
export function selectReplica(sentinel: SentinelState): Instance | undefined {
  const { now, master, world } = sentinel;
  const { infoPeriod, pingPeriod } = world.engine;
  let longest = 10 * sentinel.downAfter;
  if (master.subjectivelyDown) longest += now - master.subjectivelyDownSince;
  let best: Instance | undefined;
  for (const instance of sentinel.replicas) {
    if (instance.subjectivelyDown || instance.disconnected || instance.priority === 0) continue;
    if (now - instance.availableAt > 5 * pingPeriod) continue;
    if (now - instance.infoAt > (master.subjectivelyDown ? 5 * pingPeriod : 3 * infoPeriod)) continue;
    if (instance.linkDownMs > longest) continue;
    if (
      best === undefined ||
      instance.priority < best.priority ||
      (instance.priority === best.priority &&
        (instance.offset > best.offset || (instance.offset === best.offset && instance.runId < best.runId)))
    ) {
      best = instance;
    }
  }
  return best;
}

function promote(sentinel: SentinelState): void {
  const replica = sentinel.promoted as Instance;
  if (replica.disconnected) {
    if (hasTimedOut(sentinel)) abort(sentinel, '-failover-abort-slave-timeout');
    return;
  }
  const { name, failoverEpoch, world, now } = sentinel;
  replica.command(() => {
    if (world.setting.policy.isDurable) return;
    const server = replica.target as SimulatedServer;
    world.promoting(server, name, failoverEpoch);
    world.checks.promotes(server, now);
    slaveof(server, undefined);
  });
  setState(sentinel, 'wait-promotion');
}

function reconfigure(sentinel: SentinelState): void {
  const { now } = sentinel;
  const promoted = sentinel.promoted as Instance;
  let inProgress = sentinel.replicas.filter(({ reconf }) => reconf === 'sent' || reconf === 'inprog').length;
  for (const instance of sentinel.replicas) {
    if (inProgress >= 1) break;
    if (instance.promoted || instance.reconf === 'done') continue;
    if (instance.reconf === 'sent' && now - instance.reconfSentAt > RECONF_TIMEOUT) instance.reconf = 'done';
    if (instance.reconf !== '' || instance.disconnected) continue;
    instance.command(() => slaveof(instance.target as SimulatedServer, promoted.target as SimulatedServer));
    instance.reconf = 'sent';
    instance.reconfSentAt = now;
    inProgress++;
  }
  if (promoted.subjectivelyDown) return;
  const timeout = hasTimedOut(sentinel);
  const left = sentinel.replicas.some(
    (instance) => !instance.promoted && instance.reconf !== 'done' && !instance.subjectivelyDown,
  );
  if (left && !timeout) return;
  if (timeout) {
    for (const instance of sentinel.replicas) {
      if (instance.promoted || instance.reconf === 'done' || instance.reconf === 'sent' || instance.disconnected)
        continue;
      instance.command(() => slaveof(instance.target as SimulatedServer, promoted.target as SimulatedServer));
    }
  }
  setState(sentinel, 'update-config');
}

function setState(sentinel: SentinelState, state: FailoverState): void {
  sentinel.failover = state;
  sentinel.failoverChangedAt = sentinel.now;
}

function hasTimedOut(sentinel: SentinelState): boolean {
  return sentinel.now - sentinel.failoverChangedAt > sentinel.world.engine.failoverTimeout;
}

function abort(sentinel: SentinelState, reason: string): void {
  sentinel.clearFailover();
  if (sentinel.replicas.length > 0) for (const instance of sentinel.replicas) instance.promoted = false;
  sentinel.world.note(() => [sentinel.name, reason]);
}

export const MAX_DESYNC = 1000;

/**
 * Asks the other Sentinels whether the master is down, and requests their votes. If `forced` is true, it asks even if
 * the usual interval between requests has not passed.
 */
export function askOthers(sentinel: SentinelState, forced: boolean): void {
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

function askWhetherDown(sentinel: SentinelState, other: Instance): void {
  const candidate = sentinel.failover === 'none' ? undefined : sentinel.id;
  const { currentEpoch, life } = sentinel;
  const { address } = sentinel.master;
  const asked = other.target as SentinelState;
  other.command(() => {
    const reply = isMasterDown(asked, address, currentEpoch, candidate);
    asked.send(sentinel.host, () =>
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
  sentinel: SentinelState,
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
function vote(sentinel: SentinelState, epoch: number, candidate: string): { leader?: string; epoch: number } {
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
