import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MemberAddresses } from '../../runtime/member-addresses.js';
import { readText, remove, replaceFile, writePrivate } from '../common/files.js';
import { type AddressMap, decideAddressChange, type PendingChange } from '../decide/address-change.js';
import { type DnsProps, resolveName, saveAddresses } from './dns.js';

/**
 * How often the agent resolves the Services' DNS names to detect a new ClusterIP.
 *
 * The goal is to handle a change within a minute. DNS caching takes up to 30 s. A new address must then appear in two
 * lookups in a row, which takes 10 s. That leaves 20 s to reconfigure the server and Sentinel.
 */
const LOOKUP_INTERVAL_MS = 5000;

const FORMER_FILE = 'former-addresses.json';
const OUTDATED_FILE = 'sentinel.outdated';

/** Maps each ClusterIP that was replaced during this pod's lifetime to the DNS name of its Service. */
export type FormerAddresses = Readonly<Record<string, string>>;

export function readFormerAddresses(runDir: string): FormerAddresses {
  return JSON.parse(readText(join(runDir, FORMER_FILE)) ?? '{}');
}

export function hasAddressChanged(runDir: string): boolean {
  return existsSync(join(runDir, FORMER_FILE));
}

/** Whether this pod's Sentinel was configured before the Services' IP addresses last changed. */
export function isSentinelOutdated(runDir: string): boolean {
  return existsSync(join(runDir, OUTDATED_FILE));
}

export function markSentinelCurrent(runDir: string): void {
  remove(join(runDir, OUTDATED_FILE));
}

/**
 * Keeps looking up the members' DNS names until a Service has a new ClusterIP. Saves the new addresses for the next
 * start of the agent.
 * @returns the new addresses, by DNS name
 */
export async function awaitAddressChange(
  props: Pick<DnsProps, 'settings' | 'resolve' | 'everyMs'>,
  addresses: MemberAddresses,
): Promise<AddressMap> {
  const { settings, resolve = resolveName, everyMs = LOOKUP_INTERVAL_MS } = props;
  const all = [...addresses.servers, ...addresses.sentinels];
  const names = [...settings.servers, ...settings.sentinels];
  const current: AddressMap = Object.fromEntries(names.map((name, index) => [name, all[index] as string]));
  const former = Object.keys(readFormerAddresses(settings.runDir));
  let pending: PendingChange | undefined;
  for (;;) {
    await sleep(everyMs);
    const resolved: Record<string, string> = {};
    // One lookup at a time, because each blocks a thread that file operations need while DNS is down.
    for (const name of Object.keys(current)) {
      const address = await resolve(name).catch(() => undefined);
      if (address !== undefined) resolved[name] = address;
    }
    const decision = decideAddressChange({ current, resolved, former, now: performance.now() }, pending);
    pending = decision.pending;
    if (!decision.adopt) continue;
    save(settings, current, decision.adopt);
    return decision.adopt;
  }
}

/**
 * Saves the former addresses, and then the current ones. With this order, an agent that is killed between the two
 * writes detects the same change again after its restart.
 */
function save(settings: DnsProps['settings'], before: AddressMap, changed: AddressMap): void {
  const { runDir } = settings;
  const current = { ...before, ...changed };
  const replaced = Object.keys(changed).map((name) => [before[name] as string, name] as const);
  const former = [...Object.entries(readFormerAddresses(runDir)), ...replaced];
  const unused = former.filter(([address]) => !Object.values(current).includes(address));
  replaceFile(join(runDir, FORMER_FILE), JSON.stringify(Object.fromEntries(unused)));
  writePrivate(join(runDir, OUTDATED_FILE), '');
  const addressesOf = (names: readonly string[]) => names.map((name) => current[name] as string);
  saveAddresses(settings, { servers: addressesOf(settings.servers), sentinels: addressesOf(settings.sentinels) });
}
