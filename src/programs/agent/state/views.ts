import { majority } from '../protocol/membership.js';
import type {
  Contact,
  MasterView,
  MemberAddress,
  ObservedSentinel,
  ObservedServer,
  ObservedState,
  ServerInfo,
} from './observed-state.js';

/** A peer that has not replied within this time counts as silent. */
const REPLY_TIMEOUT_MS = 1000;
/** A reply that is older than this no longer shows the current state of a server or Sentinel. */
export const REPLY_MAX_AGE_MS = 1500;
/** The maximum age of a reply that probes, metrics and the admission of clients rely on. Idle agents poll every second. */
export const MAX_OBSERVATION_AGE_MS = 5000;
/** A replica acknowledges once per second, and INFO rounds the age of that acknowledgement down to whole seconds. */
export const ACK_INTERVAL_MS = 1000;

export { majority };

export interface ReportedMaster {
  /** The number of Sentinels that have recently replied to SENTINEL MASTER. */
  readonly answered: number;
  /** The highest configuration epoch reported, or -1 if no Sentinel replied. */
  readonly epoch: number;
  /** The master in that epoch. Undefined if no Sentinel replied or they disagree. */
  readonly master?: MemberAddress;
  /** The number of Sentinels that report this master in this epoch. */
  readonly votes: number;
  readonly failoverInProgress: boolean;
}

/**
 * Returns the master that the Sentinels report, using their replies since the time `since`. The Sentinel at `except` is
 * ignored. The highest epoch wins. If two masters are reported in that epoch, `master` is undefined.
 *
 * Within that epoch, Sentinels that are not running a failover take precedence. A Sentinel that is running one still
 * reports the old master, and can do so for a long time if the promoted replica is gone.
 */
export function reportedMaster(observed: ObservedState, since: number, except?: MemberAddress): ReportedMaster {
  const views: MasterView[] = [];
  for (const [address, seen] of observed.sentinels) {
    const view = address === except ? undefined : freshView(seen, since);
    if (view) views.push(view);
  }
  const epoch = Math.max(-1, ...views.map((view) => view.epoch));
  const newest = views.filter((view) => view.epoch === epoch);
  const settled = newest.filter((view) => !view.failoverInProgress);
  const [first, ...others] = settled.length > 0 ? settled : newest;
  const master = others.every((view) => view.master === first?.master) ? first?.master : undefined;
  const votes = newest.filter((view) => view.master === master).length;
  return {
    answered: views.length,
    epoch,
    votes,
    master,
    failoverInProgress: views.some((view) => view.failoverInProgress),
  };
}

export function freshView(seen: ObservedSentinel | undefined, since: number): MasterView | undefined {
  return seen?.view && seen.viewAt >= since ? seen.view : undefined;
}

/**
 * Whether a Sentinel leads a failover that can still succeed. If the promoted server fails before the replicas follow it,
 * the leader waits for that server without a timeout, and no longer counts.
 */
export function isSentinelElected(observed: ObservedState, since: number): boolean {
  const views = [...observed.sentinels.values()].flatMap((seen) => freshView(seen, since) ?? []);
  const isDown = (address: MemberAddress) =>
    views.some(({ master, monitored = master, subjectivelyDown }) => monitored === address && subjectivelyDown);
  return views.some(({ elected, master, monitored = master }) => elected && !(master !== monitored && isDown(master)));
}

/**
 * Returns the server's INFO if it was requested at or after `since`. Returns undefined if the INFO is older, or if the
 * server now refuses connections.
 */
export function freshInfo(seen: ObservedServer | undefined, since: number): ServerInfo | undefined {
  return seen?.info && seen.infoAt >= since && seen.contact !== 'refused' ? seen.info : undefined;
}

/**
 * A replica counts as connected only if it has received data from its master within this time. The link status is not
 * enough, because a link to a hung or isolated master stays up until `repl-timeout`.
 */
const MAX_LINK_IDLE_MS = 2000;

export function receivesFromMaster(info: ServerInfo): boolean {
  return info.linkUp && info.heardMs < MAX_LINK_IDLE_MS;
}

/**
 * Whether the last request to a server or Sentinel timed out, or a request has been pending for `timeoutMs`
 * milliseconds. Sending another request does not reset the result. Silence never proves that the peer is down.
 */
export function isSilent(
  seen: ObservedServer | ObservedSentinel | undefined,
  now: number,
  timeoutMs = REPLY_TIMEOUT_MS,
): boolean {
  if (!seen) return false;
  if (seen.pendingSince !== undefined && now - seen.pendingSince >= timeoutMs) return true;
  return seen.contact === 'silent';
}

/**
 * Whether the peer is alive but does not report its state, because of a password or certificate error or a long script.
 */
export function isOpaque(seen: ObservedServer | ObservedSentinel | undefined): boolean {
  return seen?.contact === 'denied' || seen?.contact === 'untrusted' || seen?.contact === 'busy';
}

export function localServer(observed: ObservedState): ObservedServer | undefined {
  return observed.servers.get(observed.plan.me);
}

/**
 * Whether the server is a replica without a master. Such a server replicates from a closed port of its own address.
 */
export function isDetached({ role, master }: ServerInfo, me: MemberAddress): boolean {
  return role === 'replica' && master === me;
}

/** Returns when the local server's latest INFO was requested, or -Infinity if there is none. */
export function infoAt(observed: ObservedState): number {
  return localServer(observed)?.infoAt ?? Number.NEGATIVE_INFINITY;
}

/** Returns the local server's INFO if it comes from the process that is running now. */
export function runningInfo(observed: ObservedState): ServerInfo | undefined {
  return observed.server.state === 'running' ? freshInfo(localServer(observed), observed.server.since) : undefined;
}

/** Whether the local server refuses connections, which means that its process is not listening. */
export function isServerDown(observed: ObservedState): boolean {
  return localServer(observed)?.contact === 'refused';
}

export function otherServers(observed: ObservedState): MemberAddress[] {
  return observed.plan.servers.filter((address) => address !== observed.plan.me);
}

/** Explains that too few Sentinels reply, and names those that reject this pod's password or certificate. */
export function describeSentinelShortage({ plan, sentinels }: ObservedState, answered: number): string {
  const list = (contact: Contact, text: string) => {
    const addresses = plan.sentinels.filter((address) => sentinels.get(address)?.contact === contact);
    return addresses.length > 0 ? `; ${text} ${addresses.join(' ')}` : '';
  };
  return (
    `${answered} of ${plan.sentinels.length} Sentinels reply, and ${majority(plan.sentinels.length)} are required` +
    list(
      'denied',
      "a changed password takes up to two minutes to reach all pods. These members refuse this pod's password:",
    ) +
    list('untrusted', 'a certificate error prevents connections to')
  );
}

/** A Sentinel may be in a busy loop if it uses at least this percentage of one CPU core. About 2% is normal. */
export const BUSY_LOOP_CPU_PERCENT = 25;

/** After a script has run for this long, the master counts as down. Its agent has had 3 s to kill the script. */
const SCRIPT_FAILOVER_AFTER_MS = 13_000;

/** Whether the local server runs a long script that is still allowed to finish. */
export function isBusyWithScript({ now, busySince }: ObservedState): boolean {
  return busySince !== undefined && now - busySince < SCRIPT_FAILOVER_AFTER_MS;
}
