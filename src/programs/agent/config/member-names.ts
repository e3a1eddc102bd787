import { isIP } from 'node:net';
import { type MemberAddresses, withoutTrailingDot } from '../../runtime/member-addresses.js';
import type { MemberAddress } from '../state/observed-state.js';
import type { AgentSettings } from './agent-settings.js';

/**
 * Translates between the two forms of a member's address. Members are addressed by hostname with TLS and by IP address
 * without it. During a TLS transition, servers and Sentinels report both forms.
 */
export interface MemberNames {
  /**
   * Converts an address that a server or Sentinel reported to the form that `PodConfig` uses. An unknown address is
   * returned unchanged.
   */
  canonical(reported: MemberAddress): MemberAddress;
  /**
   * Returns the hostname of `member` if `reported` is a hostname, so that both addresses have the same form. Otherwise
   * returns `member` unchanged.
   */
  like(reported: string | undefined, member: MemberAddress): MemberAddress;
  /**
   * Whether `address` belonged to a member before its Service got a new ClusterIP. `canonical` translates such an
   * address to the current one.
   */
  isFormer(address: MemberAddress): boolean;
  /** Maps every address that `canonical` changes to its result. */
  readonly aliases: Readonly<Record<string, MemberAddress>>;
}

export const IDENTITY_NAMES: MemberNames = {
  canonical: (reported) => reported,
  like: (_reported, member) => member,
  isFormer: () => false,
  aliases: {},
};

/**
 * Creates the translator between the members' hostnames, current IP addresses and former IP addresses.
 * @param resolved the members' IP addresses
 * @param planned the members' addresses in the form that `PodConfig` uses
 */
export function memberNamesOf(
  settings: Pick<AgentSettings, 'servers' | 'sentinels'>,
  resolved: MemberAddresses,
  planned: MemberAddresses,
  former: FormerAddresses = {},
): MemberNames {
  const planForm = new Map<string, MemberAddress>();
  const names = new Map<MemberAddress, string>();
  for (const part of ['servers', 'sentinels'] as const) {
    for (const [index, member] of planned[part].entries()) {
      const name = withoutTrailingDot(settings[part][index] as string);
      planForm.set(name, member).set(resolved[part][index] as string, member);
      names.set(member, name);
    }
  }
  const moved = new Map(Object.entries(former).filter(([address]) => !planForm.has(address)));
  for (const [address, name] of moved) planForm.set(address, planForm.get(withoutTrailingDot(name)) ?? address);
  return {
    aliases: Object.fromEntries([...planForm].filter(([reported, member]) => reported !== member)),
    isFormer: (address) => moved.has(address),
    canonical: (reported) => planForm.get(withoutTrailingDot(reported)) ?? reported,
    like: (reported, member) =>
      reported !== undefined && isIP(reported) === 0 ? (names.get(member) ?? member) : member,
  };
}

/** Maps each ClusterIP that was replaced during this pod's lifetime to the DNS name of its Service. */
export type FormerAddresses = Readonly<Record<string, string>>;
