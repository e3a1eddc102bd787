import type { MutableSentinelState, MutableServerState } from '../../src/programs/agent/connections/drive/transport.js';
import { isEquivalentInfo, isEquivalentView } from '../../src/programs/agent/state/equivalence.js';
import type { MasterView, MemberAddress } from '../../src/programs/agent/state/observed-state.js';
import type { SimulatedQuery } from './connection.js';
import { FULL_PACKET_BYTES } from './packet-filter.js';
import type { Sentinel } from './sentinel.js';
import type { SimulatedServer } from './server.js';
import { infoOf } from './server-commands.js';

/**
 * Returns the queries that an agent sends to a server. Their replies update `seen`, the agent's view of that server.
 */
export function serverQueries(server: SimulatedServer, seen: MutableServerState): Record<'info', SimulatedQuery> {
  return {
    info: (respond, askedAt) => {
      const info = infoOf(server);
      respond(() => {
        const isSame = isEquivalentInfo(info, seen.info);
        seen.info = info;
        seen.infoAt = askedAt;
        return isSame && 'same';
      }, FULL_PACKET_BYTES);
    },
  };
}

/**
 * Returns the queries that an agent sends to a Sentinel. Their replies update `seen`, the agent's view of that
 * Sentinel.
 */
export function sentinelQueries(
  sentinel: Sentinel,
  seen: MutableSentinelState,
  isOwn: boolean,
): Record<'view' | 'replicas' | 'claim', SimulatedQuery> {
  return {
    view: (respond, askedAt) => {
      const view = viewOf(sentinel);
      respond(() => {
        const reported = { ...view, hasLinkedReplica: seen.view?.hasLinkedReplica };
        const isSame = isEquivalentView(reported, seen.view);
        seen.view = reported;
        seen.viewAt = askedAt;
        return isSame && 'same';
      });
    },
    claim: (respond, at) => {
      const claim = { isHeld: sentinel.isClaimed, at };
      respond(() => {
        seen.claim = claim;
      }, FULL_PACKET_BYTES);
    },
    replicas: (respond, askedAt) => {
      const flags = flagsOfReplicas(sentinel);
      const hasLinkedReplica = sentinel.replicas.some(({ linkUp }) => linkUp);
      respond(() => {
        seen.replicas = flags;
        seen.replicasAt = askedAt;
        if (isOwn && seen.view) seen.view = { ...seen.view, hasLinkedReplica };
      }, FULL_PACKET_BYTES);
    },
  };
}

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
    hasLinkedReplica: undefined,
  };
}

/** Returns each replica's flags by address, as `SENTINEL REPLICAS` reports them. */
function flagsOfReplicas(sentinel: Sentinel): Map<MemberAddress, string> {
  const result = new Map<MemberAddress, string>();
  for (const instance of sentinel.replicas) {
    let flags = 'slave';
    if (instance.subjectivelyDown) flags += ',s_down';
    if (instance.disconnected) flags += ',disconnected';
    if (instance.promoted) flags += ',promoted';
    if (instance.reconf !== '') flags += `,reconf_${instance.reconf}`;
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
