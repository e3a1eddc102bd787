import { externalPorts } from '../../../contract/external-ports.js';
import { REDIS_PORT, RELAY_READ_PORT, SENTINEL_PORT } from '../../../contract/ports.js';
import { type Address, formatAddress } from '../../../redis/endpoint.js';
import { ProtocolError } from '../../../redis/parser.js';
import { addressesByName, type MemberAddresses, withoutTrailingDot } from '../../runtime/member-addresses.js';

/** The types that are followed by a payload: bulk string, verbatim string and bulk error. */
const BULK_TYPES = '$=!';
const SCALAR_TYPES = '+-:_,#(';
/** The RESP aggregate types, each with the number of values per element (2 for a map). Sentinel sends no attributes. */
const AGGREGATE_TYPES: Readonly<Record<string, number>> = { '*': 1, '~': 1, '>': 1, '%': 2 };
const LENGTH = /^(-1|\d{1,9})$/;
/** The length of the format prefix of a verbatim string, such as `txt:`. */
const FORMAT_LENGTH = 4;

/** The position of a bulk string in the input, including its header and its final CRLF. */
interface BulkString {
  readonly start: number;
  readonly end: number;
  readonly type: string;
  readonly format: string;
  readonly value: string;
}

/**
 * Replaces bulk strings in a stream of RESP2 or RESP3 replies, and keeps every other byte. The ordinary `Parser` is
 * unsuitable, because it loses the RESP types. All text is latin1, which maps each byte to one character.
 */
export class ReplyRewriter {
  /** The buffered input, starting at the first byte of the current reply. */
  private input = '';
  private position = 0;
  private missingValues = 1;
  private strings: BulkString[] = [];

  /** @param rewrite Receives the bulk strings of one complete reply, and returns the same number of strings. */
  constructor(private readonly rewrite: (strings: readonly string[]) => readonly string[]) {}

  /** The size of the incomplete reply in the buffer. This class sets no limit, so the caller must enforce one. */
  get bufferedBytes(): number {
    return this.input.length;
  }

  /**
   * Adds a chunk of input, and returns the rewritten text of all replies that are now complete.
   * @throws ProtocolError if the input is not RESP
   */
  push(chunk: string): string {
    this.input += chunk;
    let output = '';
    while (this.readValue()) {
      if (this.missingValues === 0) output += this.takeReply();
    }
    return output;
  }

  /** Reads one scalar, one bulk string or the header of an aggregate. Returns false if it needs more input. */
  private readValue(): boolean {
    const { input, position: start } = this;
    const lineEnd = input.indexOf('\r\n', start);
    if (lineEnd < 0) return false;
    const type = input.charAt(start);
    const length = SCALAR_TYPES.includes(type) ? -1 : lengthOf(input.slice(start, lineEnd));
    let end = lineEnd + 2;
    if (BULK_TYPES.includes(type) && length >= 0) {
      if (input.length < end + length + 2) return false;
      const payload = input.slice(end, end + length);
      const format = type === '=' ? payload.slice(0, FORMAT_LENGTH) : '';
      end += length + 2;
      this.strings.push({ start, end, type, format, value: payload.slice(format.length) });
    }
    this.missingValues += (AGGREGATE_TYPES[type] ?? 0) * Math.max(length, 0) - 1;
    this.position = end;
    return true;
  }

  private takeReply(): string {
    const { input, position, strings } = this;
    const values = this.rewrite(strings.map(({ value }) => value));
    let output = '';
    let copied = 0;
    for (const [index, { start, end, type, format, value }] of strings.entries()) {
      if (values[index] === value) continue;
      const payload = format + values[index];
      output += `${input.slice(copied, start)}${type}${payload.length}\r\n${payload}\r\n`;
      copied = end;
    }
    this.input = input.slice(position);
    this.position = 0;
    this.missingValues = 1;
    this.strings = [];
    return output + input.slice(copied, position);
  }
}

function lengthOf(header: string): number {
  const [type, length] = [header.charAt(0), header.slice(1)];
  if ((BULK_TYPES.includes(type) || type in AGGREGATE_TYPES) && LENGTH.test(length)) return Number(length);
  throw new ProtocolError(`${JSON.stringify(header.slice(0, 40))} is not RESP`);
}

export type InstanceRole = 'master' | 'replica' | 'sentinel';

/** Returns the address that a client should use for an instance. */
export type AddressMapper = (address: Address, role: InstanceRole) => Address;

/** An IP address or a fully qualified name. Sentinel announces no short names. */
const HOST = /^[\w.:-]*[.:][\w.:-]*$/;
const MAX_HOST_LENGTH = 253;
const PORT = /^\d{1,5}$/;

/** The master's line in `INFO sentinel`. */
const INFO_ADDRESS = /^((?:master|primary)\d+:name=[^,\n]*,status=\w+,address=)([^,\n]+):(\d+)(?=,)/gm;

/**
 * Replaces the addresses in one Sentinel reply or event. The command is recognized by the structure of its reply, so
 * the proxy never has to parse requests.
 *
 * @param strings The reply's bulk strings in order, with nested arrays and maps flattened.
 * @returns The same number of strings.
 */
export function rewriteAddresses(strings: readonly string[], map: AddressMapper): string[] {
  const rewritten = [...strings];
  const [first = ''] = strings;
  if (first === 'message' || first === 'pmessage') {
    rewritten[strings.length - 1] = rewriteEvent(strings.at(-2), strings.at(-1) ?? '', map);
  } else if (strings.length === 1 && first.startsWith('# ')) {
    rewritten[0] = first.replace(INFO_ADDRESS, (_, prefix: string, host: string, port: string) => {
      const address = map({ host, port: Number(port) }, 'master');
      return `${prefix}${address.host}:${address.port}`;
    });
  } else if (strings.length === 2) {
    // SENTINEL GET-MASTER-ADDR-BY-NAME
    replaceAddress(rewritten, 0, 1, 'master', map);
  } else {
    rewriteInstances(rewritten, map);
  }
  return rewritten;
}

/** Rewrites the fields of `SENTINEL MASTER`, `MASTERS`, `REPLICAS` and `SENTINELS` in place. */
function rewriteInstances(fields: string[], map: AddressMapper): void {
  for (let at = 0; at < fields.length; at += 2) {
    if (fields[at] === 'master-host' && fields[at + 2] === 'master-port') {
      replaceAddress(fields, at + 1, at + 3, 'master', map);
    }
    if (fields[at] !== 'name' || fields[at + 2] !== 'ip' || fields[at + 4] !== 'port') continue;
    const role = roleOf(fields[fields.indexOf('flags', at + 6) + 1]?.split(',') ?? []);
    const address = role && replaceAddress(fields, at + 3, at + 5, role, map);
    // A replica's name is its address.
    if (address && role === 'replica') fields[at + 1] = formatAddress(address);
  }
}

/**
 * Replaces the addresses in a Sentinel event. Most events start with `<type> <name> <host> <port>`. Events about a
 * replica or a Sentinel continue with `@ <name> <host> <port>`, which describes the master.
 * @see https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#pubsub-messages
 */
function rewriteEvent(channel: string | undefined, event: string, map: AddressMapper): string {
  const words = event.split(' ');
  if (channel === '+switch-master') {
    replaceAddress(words, 1, 2, 'master', map);
    replaceAddress(words, 3, 4, 'master', map);
    return words.join(' ');
  }
  const role = roleOf(words.slice(0, 1));
  const address = role && replaceAddress(words, 2, 3, role, map);
  if (address && role === 'replica') words[1] = formatAddress(address);
  if (words[4] === '@') replaceAddress(words, 6, 7, 'master', map);
  return words.join(' ');
}

function roleOf(flags: readonly string[]): InstanceRole | undefined {
  if (flags.includes('master') || flags.includes('primary')) return 'master';
  if (flags.includes('slave') || flags.includes('replica')) return 'replica';
  return flags.includes('sentinel') ? 'sentinel' : undefined;
}

/**
 * Replaces the host and the port at the given indexes of `items` in place. Returns the new address, or undefined if the
 * two items are not a host and a port.
 */
function replaceAddress(items: string[], hostAt: number, portAt: number, role: InstanceRole, map: AddressMapper) {
  const [host = '', port = ''] = [items[hostAt], items[portAt]];
  if (host.length > MAX_HOST_LENGTH || !HOST.test(host) || !PORT.test(port)) return undefined;
  const address = map({ host, port: Number(port) }, role);
  items[hostAt] = address.host;
  items[portAt] = String(address.port);
  return address;
}

const RELAY_PORTS = { master: REDIS_PORT, replica: RELAY_READ_PORT, sentinel: SENTINEL_PORT } as const;

/**
 * Replaces the port in an address from Sentinel with the gateway's port. Used for in-cluster clients of a `durable`
 * topology. The host is not checked, so that no address can lead a client past the gateway.
 */
export const toRelay: AddressMapper = ({ host }, role) => ({ host, port: RELAY_PORTS[role] });

/**
 * Like `toRelay`, but also replaces a member's IP address with its hostname, which a TLS client can verify. Sentinel
 * still reports IP addresses in the first stage of a TLS transition.
 */
export function toRelayByName(names: MemberAddresses, resolved: MemberAddresses): AddressMapper {
  const nameOf = new Map([...addressesByName(names, resolved)].map(([name, address]) => [address, name]));
  return ({ host, port }, role) => toRelay({ host: nameOf.get(host) ?? host, port }, role);
}

export interface ExternalEndpoint {
  readonly host: string;
  readonly firstPort: number;
  /** Whether replicas have a separate port, as in the `durable` profile. */
  readonly hasReadPorts: boolean;
}

/**
 * Returns a function that maps each server and Sentinel of the topology to its port on the external host. Any other
 * address, such as that of a backup Job that is replicating, stays unchanged.
 * @param members The hostnames and the IP addresses of the servers and Sentinels. Sentinel reports hostnames if TLS is
 *   on, and IP addresses otherwise.
 */
export function toExternal(external: ExternalEndpoint, members: readonly MemberAddresses[]): AddressMapper {
  return (address, role) => {
    const lists = members.map(({ servers, sentinels }) => (role === 'sentinel' ? sentinels : servers));
    const ordinal = Math.max(
      ...lists.map((hosts) => hosts.findIndex((host) => withoutTrailingDot(host) === address.host)),
    );
    if (ordinal < 0) return address;
    const { sentinel, server, read } = externalPorts(external.firstPort, ordinal);
    const ports = { sentinel, master: server, replica: external.hasReadPorts ? read : server };
    return { host: external.host, port: ports[role] };
  };
}
