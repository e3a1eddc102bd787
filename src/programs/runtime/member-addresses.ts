import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';

/** The addresses of the members' Services, by ordinal. They stay the same when pods are replaced. */
export interface MemberAddresses {
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
}

/** Removes the trailing dot of a fully qualified name, to match the form in a certificate. */
export function withoutTrailingDot(name: string): string {
  return name.replace(/\.$/, '');
}

/** Returns the saved addresses, or undefined if they are missing or do not match the number of members. */
export function readSavedAddresses(
  settings: MemberAddresses & { readonly runDir: string },
): MemberAddresses | undefined {
  try {
    const [servers = [], sentinels = []] = readFileSync(savedAddressesPath(settings), 'utf8')
      .split('\n')
      .map((line) => line.split(' ').filter((word) => isIP(word) !== 0));
    const fits = servers.length === settings.servers.length && sentinels.length === settings.sentinels.length;
    return fits ? { servers, sentinels } : undefined;
  } catch {
    return undefined;
  }
}

export function savedAddressesPath({ runDir }: { readonly runDir: string }): string {
  return join(runDir, 'located');
}

export function addressesByName(settings: MemberAddresses, resolved: MemberAddresses): Map<string, string> {
  const pairs = (names: readonly string[], addresses: readonly string[]) =>
    names.map((name, index): [string, string] => [withoutTrailingDot(name), addresses[index] as string]);
  return new Map([...pairs(settings.servers, resolved.servers), ...pairs(settings.sentinels, resolved.sentinels)]);
}
