import { constants, setPriority } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Denial,
  EVIDENCE_WINDOW_MS,
  type KeyScan,
  type PodEvidence,
  type ServerEvidence,
  type SlowCommand,
} from '../../../contract/evidence.js';
import type { DeniedClient } from '../../../contract/relay.js';
import { clientsIn, hostOf, isRelayed, unreadOutputOf } from '../../../redis/client-list.js';
import { Connection } from '../../../redis/connection.js';
import { type Info, keyCounts, numberIn, parseInfo, totalKeys } from '../../../redis/info.js';
import { BACKUP_USER, INTERNAL_USERS, TEST_AUTH } from '../../../redis/internal-users.js';
import { describe, type Reply } from '../../../redis/outcome.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { AGENT_LIMITS } from '../connections/link.js';
import { clientHosts, deniedClients } from '../health/client-hosts.js';
import { listedUsers } from '../secrets/accounts.js';
import { localEndpoint } from './cli-login.js';

/** The timeout of each command. A server that is blocked by slow commands replies only between them. */
const COMMAND_TIMEOUT_MS = 8000;
const SLOW_LOG_ENTRIES = 128;
/** Matches the names that the topology's own processes give their connections. */
const INTERNAL_CLIENT = /^(agent|sentinel|gateway)-|^diagnose$/;

/**
 * Collects the evidence for `cdkrs diagnose` from this pod's server and Sentinel. It sends only commands that read.
 * @param scanMs how long to scan keys. A master is never scanned.
 */
export async function collectEvidence(settings: AgentSettings, scanMs: number): Promise<PodEvidence> {
  // This process shares its container's CPU with the agent.
  setPriority(constants.priority.PRIORITY_LOW);
  const users = ['default', BACKUP_USER, ...listedUsers(settings).map(({ name }) => name)];
  const readServer = async (send: Send): Promise<PodEvidence> => {
    const readDenials = async () => denialsOf(send, 'server', users, await deniedClients(settings));
    const [server, denials] = await Promise.all([serverEvidence(send, settings), readDenials()]);
    if (scanMs === 0 || server.after.role !== 'slave') return { server, denials };
    return scanKeys(send, new Map(Object.entries(server.after)), scanMs).then(
      (scan) => ({ server, denials, scan }),
      ({ message }: Error) => ({ server, denials, problem: message }),
    );
  };
  const [evidence, ofSentinel] = await Promise.all([
    settings.hasServer
      ? connected(settings, 'redis', readServer).catch(({ message }: Error) => ({ problem: message, denials: [] }))
      : { denials: [] },
    // The status already reports a Sentinel that does not reply.
    settings.hasSentinel
      ? connected(settings, 'sentinel', (send) => denialsOf(send, 'Sentinel', users)).catch(() => [])
      : [],
  ]);
  return { ...evidence, denials: [...evidence.denials, ...ofSentinel] };
}

async function connected<T>(settings: AgentSettings, part: 'redis' | 'sentinel', read: (send: Send) => Promise<T>) {
  const endpoint = { ...localEndpoint(settings, part, 'diagnostics'), connectTimeoutMs: COMMAND_TIMEOUT_MS };
  const connection = Connection.open(endpoint, { limits: AGENT_LIMITS, setup: [['CLIENT', 'SETNAME', 'diagnose']] });
  try {
    return await read(async (...command) => {
      const outcome = await connection.send(command, COMMAND_TIMEOUT_MS);
      if (outcome.kind !== 'reply') throw new Error(describe(outcome));
      return outcome.reply;
    });
  } finally {
    connection.close();
  }
}

async function serverEvidence(send: Send, settings: AgentSettings): Promise<ServerEvidence> {
  const before = await infoOf(send);
  await sleep(EVIDENCE_WINDOW_MS);
  const [after, slowLog, latency, clientList] = await Promise.all([
    infoOf(send),
    send('SLOWLOG', 'GET', String(SLOW_LOG_ENTRIES)),
    send('LATENCY', 'LATEST'),
    send('CLIENT', 'LIST'),
  ]);
  const now = numberIn(after, 'server_time_usec', 0) / 1e6;
  // A replica also logs the writes that it receives from its master.
  const isFromApplication = ([, , , , address, client]: SlowLogEntry) =>
    !INTERNAL_CLIENT.test(client) && !address.endsWith(`:${after.get('master_port')}`);
  const clients = clientsIn(String(clientList)).filter(({ field }) => !/[SM]/.test(field('flags')));
  return {
    before: Object.fromEntries(before),
    after: Object.fromEntries(after),
    slowLog: await slowCommands(send, (slowLog as SlowLogEntry[]).filter(isFromApplication), now),
    latency: (latency as [string, number, number][]).map(([event, at, ms]) => ({ event, ageSeconds: now - at, ms })),
    hosts: await clientHosts(clients, settings),
    readers: biggest(clients.map(unreadOutputOf).filter(({ bytes }) => bytes > 0)),
  };
}

async function infoOf(send: Send) {
  const info = parseInfo(String(await send('INFO', 'all', 'debug')));
  // A script can return any text as an error, and its first word becomes part of a field's name.
  return new Map([...info].filter(([name]) => !name.startsWith('errorstat_') || ERROR_CODES.test(name)));
}

const ERROR_CODES =
  /^errorstat_(ERR|OOM|BUSY|MISCONF|NOREPLICAS|READONLY|LOADING|MASTERDOWN|NOAUTH|NOPERM|WRONGPASS|WRONGTYPE|NOSCRIPT|EXECABORT)$/;

type SlowLogEntry = [id: number, at: number, microseconds: number, args: string[], address: string, client: string];

/** Reduces the applications' slow commands to their names and keys, because other arguments can be stored values. */
async function slowCommands(send: Send, entries: readonly SlowLogEntry[], now: number): Promise<SlowCommand[]> {
  const nameOf = ([, , , [name = '']]: SlowLogEntry) => name.toLowerCase();
  const names = [...new Set(entries.map(nameOf))];
  const specs = (names.length > 0 ? await send('COMMAND', 'INFO', ...names) : []) as (Reply[] | null)[];
  const commands = entries.map(async (entry): Promise<SlowCommand> => {
    const [, at, microseconds, args, address] = entry;
    const command = nameOf(entry);
    const firstKey = Number(specs[names.indexOf(command)]?.[3] ?? 0);
    const name = firstKey > 0 ? args[firstKey] : undefined;
    const bytes = name === undefined ? null : await send('MEMORY', 'USAGE', name);
    const key = name !== undefined && typeof bytes === 'number' ? { name: shortName(name), bytes } : undefined;
    return { command, key, ms: microseconds / 1000, ageSeconds: now - at, host: hostOf(address) };
  });
  return Promise.all(commands);
}

/** @param relayed the relay's record of its denied clients, whose addresses the server does not have */
async function denialsOf(
  send: Send,
  process: Denial['process'],
  users: readonly string[],
  relayed: readonly DeniedClient[] = [],
): Promise<Denial[]> {
  return ((await send('ACL', 'LOG', '32')) as Reply[][]).flatMap((entry) => {
    const field = (name: string) => String(entry.find((_, i) => i % 2 === 1 && entry[i - 1] === name) ?? '');
    const [client] = clientsIn(field('client-info'));
    const user = field('username');
    // The topology's own processes are denied by design, for example a replica of an earlier epoch.
    const isInternal = /^(agent|replica):/.test(user) || INTERNAL_USERS.some((name) => name === user);
    if (!client || isInternal || field('object') === TEST_AUTH || INTERNAL_CLIENT.test(client.field('name'))) return [];
    const isLogin = field('reason') === 'auth';
    const ofUser = relayed.filter((one) => one.user === (isLogin ? undefined : user));
    // The relay receives a denial just after the server has logged it. The latest denial can be missing from its list.
    const denied = ofUser.find(({ at }) => at >= Number(field('timestamp-last-updated'))) ?? ofUser.at(-1);
    return {
      process,
      object: isLogin ? undefined : shortName(field('object')),
      reason: field('reason'),
      user: !isLogin || users.includes(user) ? user : undefined,
      host: isRelayed(client) && denied ? denied.host : client.host,
      count: Number(field('count')),
      ageSeconds: Number(field('age-seconds')),
    };
  });
}

/** Sends a command. Rejects unless there is a reply. */
export type Send = (...command: string[]) => Promise<Reply>;

/** The keys per `SCAN`. Measuring that many blocks the replica for less than a millisecond. */
const BATCH_KEYS = 200;
const REPORTED_ENTRIES = 5;
/** The most patterns that are tracked. Further keys count as `*`. */
const MAX_PATTERNS = 1000;
const MAX_NAME_LENGTH = 120;

/**
 * Measures the memory of keys as `redis-cli --memkeys` does, but stops at a deadline, and is idle for half of the time.
 * `SCAN` visits keys in hash order, so a partial scan is a random sample. Keys whose names are not UTF-8 are skipped.
 */
async function scanKeys(send: Send, info: Info, durationMs: number): Promise<KeyScan> {
  const databases = [...keyCounts(info)].map(([db, keys]) => ({ db, keys }));
  const tally = new KeyTally();
  const end = performance.now() + durationMs;
  let isComplete = true;
  // Small databases come first, and leave their unused time to the others.
  for (const [index, { db }] of databases.sort((a, b) => a.keys - b.keys).entries()) {
    const deadline = performance.now() + (end - performance.now()) / (databases.length - index);
    await send('SELECT', String(db));
    let cursor = '0';
    do {
      const began = performance.now();
      const [next, names] = (await send('SCAN', cursor, 'COUNT', String(BATCH_KEYS))) as [string, string[]];
      const sizes = await Promise.all(names.map((name) => send('MEMORY', 'USAGE', name)));
      for (const [i, name] of names.entries()) tally.add(db, name, sizes[i]);
      cursor = next;
      await sleep(performance.now() - began);
    } while (cursor !== '0' && performance.now() < deadline);
    isComplete &&= cursor === '0';
  }
  return { ...tally.result, total: totalKeys(info), isComplete };
}

function shortName(key: string): string {
  return key.length > MAX_NAME_LENGTH ? `${key.slice(0, MAX_NAME_LENGTH)}…` : key;
}

/** Returns a key's first two segments, up to the first one that looks like an ID: `user:17:cart` gives `user:*`. */
function patternOf(key: string): string {
  return `${/^(?:[A-Za-z_{}-]{1,32}[:./|]){1,2}/.exec(key)?.[0] ?? ''}*`;
}

class KeyTally {
  private largest: KeyScan['largest'][number][] = [];
  private readonly patterns = new Map<string, { name: string; keys: number; bytes: number }>();

  /** @param bytes the reply to `MEMORY USAGE`, which is null if the key no longer exists */
  add(db: number, key: string, bytes: Reply | undefined): void {
    if (typeof bytes !== 'number') return;
    const pattern = patternOf(key);
    const name = this.patterns.size < MAX_PATTERNS || this.patterns.has(pattern) ? pattern : '*';
    const { keys = 0, bytes: sum = 0 } = this.patterns.get(name) ?? {};
    this.patterns.set(name, { name, keys: keys + 1, bytes: sum + bytes });
    if (bytes <= (this.largest[REPORTED_ENTRIES - 1]?.bytes ?? 0)) return;
    // SCAN can return a key twice.
    const others = this.largest.filter((other) => other.db !== db || other.name !== shortName(key));
    this.largest = biggest([...others, { db, name: shortName(key), bytes }]);
  }

  get result(): Omit<KeyScan, 'total' | 'isComplete'> {
    const patterns = [...this.patterns.values()];
    return {
      measured: patterns.reduce((sum, { keys }) => sum + keys, 0),
      bytes: patterns.reduce((sum, { bytes }) => sum + bytes, 0),
      largest: this.largest,
      patterns: biggest(patterns),
    };
  }
}

/** Returns the few entries with the most bytes, largest first. */
function biggest<T extends { readonly bytes: number }>(entries: T[]): T[] {
  return entries.sort((a, b) => b.bytes - a.bytes).slice(0, REPORTED_ENTRIES);
}
