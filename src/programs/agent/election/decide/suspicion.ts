import { isStallShared } from '../../health/decide/disk-health.js';
import { isMajority, majority } from '../../protocol/membership.js';
import { event } from '../../state/events.js';
import type { AgentReport, ObservedState, ServerInfo } from '../../state/observed-state.js';
import { idle, type Step } from '../../state/orders.js';
import { addressOf, recentReport, recentReports } from '../../state/reports.js';
import { freshInfo, isSilent, REPLY_MAX_AGE_MS, receivesFromMaster, runningInfo } from '../../state/views.js';

const WATCH_NEEDS = { own: 250, servers: 250 };

export interface SuspicionMemory {
  /** The term to which the other fields apply. */
  readonly epoch?: number;
  /** The time since which the local server has received nothing from the master, with no harmless explanation. */
  readonly since?: number;
  readonly suspectsMaster?: true;
}

const NO_SUSPICION = idle<SuspicionMemory>({}, 'the master makes progress, or this pod cannot judge that');

/**
 * Judges the master by what its replica receives, instead of by the master's own report. The first matching row applies.
 *
 * | Condition | Result |
 * |---|---|
 * | The replica receives writes, or loads data | No suspicion |
 * | This agent reaches no majority of the agents | No suspicion: the fault may be this pod's |
 * | The master runs a script that may still finish, or hangs while most disks are stalled | No suspicion |
 * | The master replies, and has no newer writes, sends a full sync, or rejects the replica while its agent is reachable | No suspicion: another master would not help |
 * | Otherwise, after `downAfter` | Report the master as suspect |
 */
export function decideSuspicion(
  observed: ObservedState,
  before: SuspicionMemory,
  own: AgentReport | undefined,
): Step<SuspicionMemory> {
  const { plan, now } = observed;
  const info = runningInfo(observed);
  const awaitsMaster = info
    ? info.role === 'replica' && !receivesFromMaster(info) && !info.loading
    : own?.server === 'stopped';
  if (!own || !awaitsMaster) return NO_SUSPICION;
  const { epoch, master, isWritable } = termOf(observed, own);
  if (!isWritable || master === undefined || master === plan.ordinal || own.ballot.epoch > epoch) return NO_SUSPICION;
  const reachable = [own, ...recentReports(observed)].map(({ ordinal }) => ordinal);
  // The master's agent ends both excuses: it reports a script as busy for 13 s, and kills a silent server after 60 s.
  const condition = recentReport(observed, master)?.server;
  const isExcused = condition === 'busy' || (condition === 'unresponsive' && isStallShared(observed, own));
  if (isExcused || !isMajority(reachable, plan.servers.length)) return NO_SUSPICION;
  if (isExplained(observed, info, master)) return { ...NO_SUSPICION, needs: { servers: 500 } };
  const memory = before.epoch === epoch ? before : { epoch, since: now };
  if (memory.suspectsMaster || now - (memory.since ?? now) < plan.downAfter)
    return idle(memory, 'the replica receives nothing from the master', WATCH_NEEDS);
  return {
    ...idle<SuspicionMemory>({ ...memory, suspectsMaster: true }, 'the master makes no progress', WATCH_NEEDS),
    log: [event('master-suspected', { master: addressOf(observed, master), epoch })],
  };
}

/** Returns the term whose master the server waits for. A server that has not started cannot have joined a newer term. */
function termOf(observed: ObservedState, own: AgentReport): AgentReport['term'] {
  if (own.server !== 'stopped' || own.term.epoch === own.ballot.epoch) return own.term;
  return (recentReports(observed).find(({ term }) => term.epoch === own.ballot.epoch) ?? own).term;
}

/** Whether the master's replies show that it works, although the replica receives no writes. */
function isExplained(observed: ObservedState, replica: ServerInfo | undefined, master: number): boolean {
  const seen = observed.servers.get(addressOf(observed, master) ?? '');
  // A server that a scale-up has added is not polled yet.
  if (!seen) return true;
  const since = observed.now - REPLY_MAX_AGE_MS;
  if (isSilent(seen, observed.now) || seen.askedAt < since || seen.contact === 'refused') return false;
  const info = freshInfo(seen, since);
  if (!info) return true;
  // A master rejects its replicas once it has opened a ballot. If its reports do not arrive, that election never ends.
  const isListed = info.replicas.some(({ address }) => address === observed.plan.me);
  if (replica && !replica.linkUp && !isListed && !recentReport(observed, master)) return false;
  // A paused replica receives writes without applying them, which is not the master's fault.
  return info.role === 'master' && !(replica?.linkUp && info.offset > (replica.receivedOffset ?? replica.offset));
}

/** Whether this agent, and with it a majority of the servers' agents, suspects the master of its term. */
export function isSuspectedByMajority(observed: ObservedState, own: AgentReport): boolean {
  // If no server runs, the topology is starting after a full outage, and the master's pod may only be late.
  if (own.suspectedEpoch !== own.ballot.epoch || own.server !== 'running') return false;
  const agreeing = [own, ...recentReports(observed)].filter((one) => one.suspectedEpoch === own.suspectedEpoch);
  const { servers, quorum } = observed.plan;
  // A user who has raised `quorum` wants that many witnesses, as far as there are replicas.
  return agreeing.length >= Math.max(majority(servers.length), Math.min(quorum, servers.length - 1));
}
