import type { MemberAddress, ObservedState } from './observed-state.js';
import { freshInfo, isOpaque, isSilent, otherServers, REPLY_TIMEOUT_MS } from './views.js';

/** The other servers, classified by their latest replies. */
export interface ClassifiedPeers {
  /** A server that replies as master. */
  readonly master?: MemberAddress;
  /** A replica with a priority above 0, which Sentinel may promote. */
  readonly promotable?: MemberAddress;
  /**
   * The servers that are alive but do not report their role, because of a password or certificate error or a long
   * script. Any of them may be the master or a promotable replica.
   */
  readonly opaque: readonly MemberAddress[];
  /** The servers that neither reply nor refuse connections. Any of them may be the master or a promotable replica. */
  readonly silent: readonly MemberAddress[];
  /** The servers whose reply is still awaited. */
  readonly unknown: readonly MemberAddress[];
}

/**
 * Classifies the other servers by their replies since the time `since`. Servers that refuse connections are omitted.
 */
export function classifyPeers(observed: ObservedState, since: number): ClassifiedPeers {
  let master: MemberAddress | undefined;
  let promotable: MemberAddress | undefined;
  const opaque: MemberAddress[] = [];
  const silent: MemberAddress[] = [];
  const unknown: MemberAddress[] = [];
  for (const address of otherServers(observed)) {
    const seen = observed.servers.get(address);
    const info = freshInfo(seen, since);
    if (info) {
      if (info.role === 'master') master ??= address;
      else if (info.priority > 0) promotable ??= address;
    } else if (observed.now - since >= REPLY_TIMEOUT_MS && isSilent(seen, observed.now)) silent.push(address);
    else if (!seen || seen.askedAt < since) unknown.push(address);
    else if (isOpaque(seen)) opaque.push(address);
    else if (seen.contact !== 'refused') unknown.push(address);
  }
  return { master, promotable, opaque, silent, unknown };
}
