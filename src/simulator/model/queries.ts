import type { MasterView } from '../../programs/agent/decide/observed-state.js';
import { isEquivalentInfo, isEquivalentView } from '../../programs/agent/decide/steady-state.js';
import type { MutableSentinelState, MutableServerState } from '../../programs/agent/drive/peer-state.js';
import type { ConfirmationResult } from '../../programs/agent/drive/transport.js';
import type { SimulatedQuery } from './connection.js';
import type { Sentinel } from './sentinel.js';
import { flagsOfReplicas, hasLinkedReplica, viewOf } from './sentinel-replies.js';
import type { SimulatedServer } from './server.js';
import { infoOf, publish } from './server-commands.js';

/** The timeout of the agent's `WAIT`. It matches the real agent (src/programs/agent/observe/transport.ts). */
const WAIT_TIMEOUT_MS = 100;
const CONFIRM_BYTES = 60;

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
      });
    },
  };
}

/**
 * Returns the query with which an agent checks how many replicas are receiving the master's writes. It consists of a
 * PUBLISH followed by `WAIT`.
 */
export function confirmQuery(
  server: SimulatedServer,
  minReplicas: number,
  confirmed: (round: ConfirmationResult) => boolean,
): SimulatedQuery {
  return (respond, askedAt) => {
    publish(server, CONFIRM_BYTES, () => {
      if (server.role !== 'master' || server.loading) return respond(false);
      server.feed.wait(server.offset, minReplicas, WAIT_TIMEOUT_MS, (replicas) => {
        if (replicas < 0) return respond(false);
        respond(() => confirmed({ askedAt, replicas }) && 'same');
      });
    });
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
): Record<'view' | 'replicas', SimulatedQuery> {
  return {
    view: (respond, askedAt) => {
      const view = viewOf(sentinel);
      respond(() => {
        const reported = withLink(view, seen.view?.hasLinkedReplica);
        const isSame = isEquivalentView(reported, seen.view);
        seen.view = reported;
        seen.viewAt = askedAt;
        return isSame && 'same';
      });
    },
    replicas: (respond, askedAt) => {
      const flags = flagsOfReplicas(sentinel);
      const linked = hasLinkedReplica(sentinel);
      respond(() => {
        seen.replicas = flags;
        seen.replicasAt = askedAt;
        if (isOwn && seen.view) seen.view = withLink(seen.view, linked);
      });
    },
  };
}

function withLink(view: MasterView, hasLinkedReplica: boolean | undefined): MasterView {
  const { master, epoch, subjectivelyDown, objectivelyDown, failoverInProgress, elected, met, heardMs } = view;
  return {
    master,
    epoch,
    subjectivelyDown,
    objectivelyDown,
    failoverInProgress,
    elected,
    met,
    heardMs,
    monitored: view.monitored,
    isForced: view.isForced,
    downAfter: view.downAfter,
    hasLinkedReplica,
  };
}
