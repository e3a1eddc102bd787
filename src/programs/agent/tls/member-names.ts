import { isIP } from 'node:net';
import type { AgentSettings } from '../config/agent-settings.js';
import type { MemberAddress } from '../decide/observed-state.js';
import type { FormerAddresses } from '../observe/address-watch.js';
import { type MemberAddresses, withoutDot } from '../observe/dns.js';

/**
 * Translates between the two forms of a member's address. Members are addressed by hostname with TLS and by IP address
 * without it. During a TLS transition, servers and Sentinels report both forms.
 */
export interface MemberNames {
  /** Converts a reported address to the form used in the plan. An unknown address is returned unchanged. */
  canonical(reported: MemberAddress): MemberAddress;
  /** Returns the member's hostname if `reported` is a hostname, and otherwise its address in the plan. */
  like(reported: string | undefined, member: MemberAddress): MemberAddress;
  /** Whether this was a member's address before its Service got a new ClusterIP. `canonical` translates it too. */
  isFormer(address: MemberAddress): boolean;
}

/** Leaves all addresses unchanged. */
export const IDENTITY_NAMES: MemberNames = {
  canonical: (reported) => reported,
  like: (_told, member) => member,
  isFormer: () => false,
};

/**
 * @param located the members' IP addresses
 * @param planned the members' addresses in the form used in the plan
 */
export function memberNamesOf(
  settings: Pick<AgentSettings, 'servers' | 'sentinels'>,
  located: MemberAddresses,
  planned: MemberAddresses,
  former: FormerAddresses = {},
): MemberNames {
  const planForm = new Map<string, MemberAddress>();
  const names = new Map<MemberAddress, string>();
  for (const part of ['servers', 'sentinels'] as const) {
    for (const [place, member] of planned[part].entries()) {
      const name = withoutDot(settings[part][place] as string);
      planForm.set(name, member).set(located[part][place] as string, member);
      names.set(member, name);
    }
  }
  const moved = new Map(Object.entries(former).filter(([address]) => !planForm.has(address)));
  for (const [address, name] of moved) planForm.set(address, planForm.get(withoutDot(name)) ?? address);
  return {
    isFormer: (address) => moved.has(address),
    canonical: (reported) => planForm.get(withoutDot(reported)) ?? reported,
    like: (reported, member) =>
      reported !== undefined && isIP(reported) === 0 ? (names.get(member) ?? member) : member,
  };
}
