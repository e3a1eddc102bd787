import type { MasterView, MemberAddress, Vote } from '../../programs/agent/decide/observed-state.js';
import type { Sentinel } from './sentinel.js';
import { isMasterDown } from './sentinel-votes.js';

/** Returns the reply to `SENTINEL MASTER`, as an agent parses it. */
export function viewOf(sentinel: Sentinel): MasterView {
  const { now } = sentinel;
  const { pongAt } = sentinel.master;
  return {
    master: sentinel.helloMessage().master.address,
    monitored: sentinel.failoverInProgress ? sentinel.master.address : undefined,
    epoch: sentinel.configEpoch,
    subjectivelyDown: sentinel.master.subjectivelyDown,
    objectivelyDown: sentinel.objectivelyDown,
    failoverInProgress: sentinel.failoverInProgress,
    elected: sentinel.failoverInProgress && sentinel.failover !== 'wait-start',
    met: sentinel.master.runId !== 0,
    downAfter: sentinel.downAfter,
    heardMs: now - pongAt,
    isForced: sentinel.forced,
  };
}

export function hasLinkedReplica(sentinel: Sentinel): boolean {
  return sentinel.replicas.some((instance) => instance.linkUp);
}

/** Returns each replica's flags by address, as `SENTINEL REPLICAS` reports them. */
export function flagsOfReplicas(sentinel: Sentinel): Map<MemberAddress, string> {
  const result = new Map<MemberAddress, string>();
  for (const instance of sentinel.replicas) {
    let flags = 'slave';
    if (instance.subjectivelyDown) flags += ',s_down';
    if (instance.disconnected) flags += ',disconnected';
    if (instance.promoted) flags += ',promoted';
    if (instance.reconf === 'sent') flags += ',reconf_sent';
    if (instance.reconf === 'inprog') flags += ',reconf_inprog';
    if (instance.reconf === 'done') flags += ',reconf_done';
    result.set(instance.address, flags);
  }
  return result;
}

/** Whether the Sentinel is connected to its master, considers it up, and has no failover in progress. */
export function isStable(sentinel: Sentinel): boolean {
  const { master, objectivelyDown, failoverInProgress } = sentinel;
  const isUp = master.runId !== 0 && !master.subjectivelyDown && !master.disconnected;
  return isUp && !objectivelyDown && !failoverInProgress;
}

/** Returns the flags of each other Sentinel, as `SENTINEL SENTINELS` reports them. */
export function flagsOfOthers(sentinel: Sentinel): string[][] {
  return sentinel.others.map(({ subjectivelyDown, disconnected, reportsDown }) => [
    'sentinel',
    ...(subjectivelyDown ? ['s_down'] : []),
    ...(disconnected ? ['disconnected'] : []),
    ...(reportsDown ? ['master_down'] : []),
  ]);
}

/** Whether the Sentinel considers any server or other Sentinel subjectively down. */
export function seesDown(sentinel: Sentinel): boolean {
  return [sentinel.master, ...sentinel.replicas, ...sentinel.others].some(({ subjectivelyDown }) => subjectivelyDown);
}

export function voteFor(sentinel: Sentinel, order: number, old: MemberAddress, epoch: number, candidate: string): Vote {
  const { leader, epoch: inEpoch } = isMasterDown(sentinel, old, epoch, candidate);
  return { order, leader: leader ?? '*', epoch: inEpoch };
}
