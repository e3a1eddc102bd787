import { createHash } from 'node:crypto';
import type { MemberAddress } from '../decide/observed-state.js';
import type { TlsConfig } from '../tls/tls-store.js';
import { type Login, listenDirectives, quoted } from './directives.js';

export interface SentinelConfInput extends Required<PreviousSentinelState> {
  /**
   * The part of the configuration that all Sentinels share, from the ConfigMap. It must follow the `sentinel monitor`
   * line.
   */
  readonly common: string;
  readonly bind: string;
  readonly port: number;
  readonly redisPort: number;
  readonly dir: string;
  readonly masterName: string;
  readonly quorum: number;
  readonly me: MemberAddress;
  readonly servers: readonly MemberAddress[];
  readonly sentinels: readonly MemberAddress[];
  readonly sentinelIds: readonly string[];
  readonly authLines: readonly string[];
  /** The credentials that the Sentinel uses for the servers. */
  readonly serverLogin: Login;
  /** The credentials that the Sentinel uses for other Sentinels. */
  readonly sentinelLogin: Login;
  /** The TLS settings. Undefined without TLS. */
  readonly tls?: TlsConfig;
}

/**
 * Renders a complete `sentinel.conf`, with all replicas and Sentinels, for every start. The file that Sentinel last
 * wrote is not reused, because it can contain stale addresses, or duplicates that keep Sentinel from starting. The
 * Sentinel keeps its ID and announces its Service's address, so that the other Sentinels do not count it twice after a
 * restart.
 */
export function sentinelConf(input: SentinelConfInput): string {
  const { masterName: name, port, redisPort, me, master, serverLogin, sentinelLogin } = input;
  const lines = [
    ...listenDirectives('sentinel', port, input.tls),
    `bind ${input.bind}`,
    `dir ${quoted(input.dir)}`,
    ...input.authLines,
    ...(sentinelLogin.user === undefined ? [] : [`sentinel sentinel-user ${sentinelLogin.user}`]),
    ...(sentinelLogin.password === undefined ? [] : [`sentinel sentinel-pass ${quoted(sentinelLogin.password)}`]),
    `sentinel myid ${input.sentinelIds[input.sentinels.indexOf(me)]}`,
    `sentinel announce-ip ${me}`,
    `sentinel announce-port ${port}`,
    `sentinel monitor ${name} ${master} ${redisPort} ${input.quorum}`,
    ...(serverLogin.user === undefined ? [] : [`sentinel auth-user ${name} ${serverLogin.user}`]),
    ...(serverLogin.password === undefined ? [] : [`sentinel auth-pass ${name} ${quoted(serverLogin.password)}`]),
    input.common.trimEnd(),
    `sentinel config-epoch ${name} ${input.configEpoch}`,
    `sentinel leader-epoch ${name} ${input.leaderEpoch}`,
    `sentinel current-epoch ${input.currentEpoch}`,
  ];
  for (const server of input.servers) {
    if (server !== master) lines.push(`sentinel known-replica ${name} ${server} ${redisPort}`);
  }
  for (const [ordinal, sentinel] of input.sentinels.entries()) {
    if (sentinel !== me)
      lines.push(`sentinel known-sentinel ${name} ${sentinel} ${port} ${input.sentinelIds[ordinal]}`);
  }
  return `${lines.join('\n')}\n`;
}

/**
 * Derives a stable ID of 40 hex digits. It serves as a Sentinel's `myid`, or as an agent's ID in a Sentinel election.
 */
export function identity(...words: readonly (string | number)[]): string {
  return createHash('sha1').update(words.join('/')).digest('hex');
}

/** The state that is carried over from a Sentinel's previous configuration file. */
export interface PreviousSentinelState {
  readonly master?: MemberAddress;
  readonly configEpoch: number;
  readonly leaderEpoch: number;
  readonly currentEpoch: number;
}

/** Extracts the master and the epochs from `sentinel.conf`. A missing or invalid epoch is read as 0. */
export function readSentinelConf(text: string | undefined, masterName: string): PreviousSentinelState {
  let master: MemberAddress | undefined;
  const epochs = { configEpoch: 0, leaderEpoch: 0, currentEpoch: 0 };
  for (const line of (text ?? '').split('\n')) {
    const [sentinel, key, ...rest] = line.trim().split(/\s+/);
    if (sentinel !== 'sentinel') continue;
    if (key === 'monitor' && rest[0] === masterName) master ??= rest[1];
    else if (key === 'current-epoch') epochs.currentEpoch = epochOf(rest[0]);
    else if (key === 'config-epoch' && rest[0] === masterName) epochs.configEpoch = epochOf(rest[1]);
    else if (key === 'leader-epoch' && rest[0] === masterName) epochs.leaderEpoch = epochOf(rest[1]);
  }
  return { master, ...epochs };
}

function epochOf(word: string | undefined): number {
  return word !== undefined && /^\d{1,15}$/.test(word) ? Number(word) : 0;
}
