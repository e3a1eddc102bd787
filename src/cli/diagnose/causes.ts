import { UNCONFINED_COMMANDS } from '../../constructs/topology/acl.js';
import { EVENT_WINDOW_SECONDS } from '../../contract/conditions.js';
import { FIELD_TTL_COMMANDS, UNSAFE_COMMANDS } from '../../contract/engine/unsafe-commands.js';
import type { KeyScan, KeySize, ServerEvidence, SlowCommand } from '../../contract/evidence.js';
import { bytesText, memoryText, percentText, ratesOf } from '../../contract/workload.js';
import { numberIn, pairsIn } from '../../redis/info.js';
import { workloadIn } from '../../redis/workload.js';
import { groupBy } from '../shared/collections.js';
import { oomKillFix } from '../shared/oom-kills.js';
import type { Evaluation, Finding } from '../status/evaluation.js';
import { type MeasuredPod, RECENT_SECONDS } from './measure.js';

export interface Cause extends Finding {
  /** The name of the cause, such as `SlowCommand`. For a finding of `status`, it is the condition's type or `Status`. */
  readonly cause: string;
  readonly evidence: readonly string[];
}

/** A command with this mean time is slow if it uses `BLOCKING_SHARE` of the server's time. Most take microseconds. */
const SLOW_MEAN_MS = 1;
const BLOCKING_SHARE = 0.1;
/** A command with this mean time is slow if it is called at least once a second. */
const VERY_SLOW_MEAN_MS = 10;
/** The total time in the slow log from which a command is reported. On a busy node, any command is slow now and then. */
const SLOW_LOG_TOTAL_MS = 1000;
/** A key is huge from this size on, or from a tenth of `maxmemory` if that is less. */
const HUGE_KEY_BYTES = 16 * 2 ** 20;
/** The kernel buffers much less for a client that keeps reading. */
const UNREAD_BYTES = 2 ** 20;
const THROTTLED_SHARE = 0.25;
const SATURATED_SHARE = 0.9;
/** The mean time to write and fsync the append-only file from which a disk is slow. An SSD takes about 1 ms. */
const SLOW_DISK_MS = 20;
/** Evictions are a storm if they replace all keys in less than this time. A cache normally evicts much more slowly. */
const STORM_TURNOVER_SECONDS = 600;
/** A denial or a disconnection counts as current for this long. */
const CURRENT_SECONDS = 60;
/** The number of idle connections from one address that suggests a leak. Pools are usually much smaller. */
const LEAKED_CONNECTIONS = 500;

/**
 * Returns the problems of a topology, the most likely cause first. It does no I/O.
 *
 * A cause that is measurable now comes before the errors of `status`, which are often its symptoms. Past events and
 * warnings come last.
 */
export function causesOf({ findings, master }: Evaluation, pods: readonly MeasuredPod[]): Cause[] {
  const servers = pods.flatMap((pod) => (pod.server ? [measurementsOf(pod, pod.server)] : []));
  const scan = pods.find((pod) => pod.scan)?.scan;
  const known = findings.map((finding): Cause => {
    const cause = finding.condition ?? 'Status';
    const evidence = cause.startsWith('Client')
      ? hostLines(pods)
      : cause.startsWith('Memory')
        ? patternLines(scan)
        : [];
    return { ...finding, cause, evidence, fix: finding.fix.replace(/ For details, run cdkrs diagnose.*/, '') };
  });
  const conditions = (...types: string[]) => known.filter(({ cause }) => types.includes(cause));
  const errors = known.filter(({ kind, cause }) => kind === 'error' && cause !== 'ClientsDisconnected');
  const dropped = pods.flatMap(droppedReader);
  const huge = hugeKeys(servers, scan);
  const denied = denials(pods);
  const leaks = servers.flatMap(connectionLeak);
  const isError = ({ kind }: Cause) => kind === 'error';
  const all = [
    ...conditions('VolumeFull'),
    ...pods.flatMap(busyScript),
    ...(master === undefined ? errors : []),
    ...conditions('ClientLimitReached'),
    ...pods.flatMap(slowReader),
    ...huge.filter(isError),
    ...conditions('MemoryFull'),
    ...servers.flatMap(blockingCommand),
    ...pods.flatMap(throttled),
    ...servers.flatMap(slowDisk),
    ...servers.flatMap(evictionStorm),
    ...denied.filter(isError),
    ...conditions('ClientsNearLimit'),
    ...dropped.filter(isError),
    ...leaks.filter(isError),
    ...errors,
    ...pods.flatMap(serverExited),
    ...denied,
    ...huge,
    ...leaks,
    ...servers.flatMap(saturated),
    ...dropped,
    ...servers.flatMap(pastSlowCommand),
    ...servers.flatMap(pastStall),
    ...servers.flatMap(flushed),
    ...known,
    ...pods.flatMap(unmeasured),
  ];
  // Replicas repeat the master's writes, so they often show the same cause. The master's finding is enough.
  const keyOf = ({ cause, message }: Cause) => (['Status', 'Denied', 'HugeKey'].includes(cause) ? message : cause);
  return groupBy(all, keyOf).map(([first]) => first);
}

type Measurements = ReturnType<typeof measurementsOf>;

function measurementsOf({ pod }: MeasuredPod, server: ServerEvidence) {
  const [before, after] = [new Map(Object.entries(server.before)), new Map(Object.entries(server.after))];
  const increase = (name: string) => numberIn(after, name, 0) - numberIn(before, name, 0);
  const seconds = increase('server_time_usec') / 1e6;
  const workload = workloadIn(after);
  const commands = [...after.keys()].flatMap((name) => {
    if (!name.startsWith('cmdstat_')) return [];
    const total = (info: typeof after, field: string) => numberIn(pairsIn(info.get(name) ?? ''), field, 0);
    const [calls = 0, usec = 0] = ['calls', 'usec'].map((field) => total(after, field) - total(before, field));
    return [
      { command: name.slice('cmdstat_'.length), calls, meanMs: usec / 1000 / calls, share: usec / 1e6 / seconds },
    ];
  });
  return {
    pod,
    info: after,
    increase,
    seconds,
    workload,
    rates: ratesOf(workloadIn(before).counters, workload.counters, seconds),
    commands: commands.filter(({ calls }) => calls > 0).sort((a, b) => b.share - a.share),
    hosts: server.hosts,
    slowLog: server.slowLog.filter(({ ageSeconds }) => ageSeconds <= RECENT_SECONDS),
    latency: server.latency.filter(({ ageSeconds }) => ageSeconds <= RECENT_SECONDS),
  };
}

function found(cause: string, kind: Finding['kind'], message: string, fix: string, evidence: string[] = []): Cause[] {
  return [{ cause, kind, message, fix, evidence }];
}

const SCRIPT_FIX = 'Make the script do less work in each call. No other command runs while a script does.';

function busyScript({ pod, problem }: MeasuredPod): Cause[] {
  if (!problem?.startsWith('BUSY ')) return [];
  return found('SlowCommand', 'error', `A script blocks the server of ${pod}.`, SCRIPT_FIX, [problem]);
}

function serverExited({ pod, lastExit }: MeasuredPod): Cause[] {
  if (!lastExit || lastExit.exitCode === 0 || lastExit.ageSeconds > RECENT_SECONDS) return [];
  const { exitCode, reason, ageSeconds } = lastExit;
  const [what, fix] =
    reason === 'OOMKilled'
      ? ['was OOM-killed', oomKillFix('redis')]
      : [
          `exited with status ${exitCode}`,
          `Read the end of its log: kubectl logs ${pod} -c redis --previous --tail=100`,
        ];
  return found('ServerExited', 'warning', `The server of ${pod} ${what} ${Math.round(ageSeconds)} s ago.`, fix);
}

/** A replica also counts the flushes that it has replicated, so the finding survives a failover. */
function flushed({ pod, info, slowLog }: Measurements): Cause[] {
  const callsOf = (command: string) => numberIn(pairsIn(info.get(`cmdstat_${command}`) ?? ''), 'calls', 0);
  const commands = ['flushall', 'flushdb'].filter((command) => callsOf(command) > 0);
  if (commands.length === 0) return [];
  const startedAt = new Date(
    numberIn(info, 'server_time_usec', 0) / 1000 - numberIn(info, 'uptime_in_seconds', 0) * 1000,
  );
  const message = `The server of ${pod} has run ${commands.join(' and ').toUpperCase()} since it started at ${startedAt.toISOString().slice(0, 19)}Z.`;
  const fix = 'If keys are missing, restore them (see docs/backups.md). Users in `auth.users` cannot flush by default.';
  return found('Flushed', 'warning', message, fix, [
    ...commands.map((command) => `Calls of ${command.toUpperCase()}: ${callsOf(command)}.`),
    ...slowLogLines(slowLog.filter(({ command }) => commands.includes(command))),
  ]);
}

function slowCommandFix(command: string): string {
  if (/^(eval|fcall)/.test(command)) return SCRIPT_FIX;
  if (command === 'keys') return 'Use SCAN instead of KEYS, which reads every key in one step.';
  return 'Read and write less in each call, for example with HSCAN or a range, and split large keys.';
}

function slowLogLines(entries: readonly SlowCommand[]): string[] {
  const [slowest] = [...entries].sort((a, b) => b.ms - a.ms);
  if (!slowest) return [];
  const { command, key, ms, host } = slowest;
  const call = `${command.toUpperCase()}${key ? ` ${JSON.stringify(key.name)}` : ''}`;
  return [
    `Recent calls in the slow log: ${entries.length}. The slowest, ${call} from ${host}, took ${Math.round(ms)} ms.`,
  ];
}

function blockingCommand({ pod, commands, slowLog, seconds }: Measurements): Cause[] {
  const slow = commands.filter(({ command, calls, meanMs, share }) => {
    // The agents and the Sentinels send INFO. It only appears slow if the server is short of CPU.
    if (command === 'info') return false;
    if (meanMs >= VERY_SLOW_MEAN_MS && calls >= Math.floor(seconds)) return true;
    return share >= BLOCKING_SHARE && (meanMs >= SLOW_MEAN_MS || command === 'keys');
  });
  // The time of EXEC includes that of the commands in the transaction.
  const first = slow.find(({ command }) => command !== 'exec') ?? slow[0];
  if (!first) return [];
  const { command, calls, meanMs, share } = first;
  const message = `${command.toUpperCase()} blocks the server of ${pod} for ${percentText(Math.min(1, share))} of the time.`;
  return found('SlowCommand', 'error', message, slowCommandFix(command), [
    `Calls during the measurement: ${calls}, with a mean of ${meanMs.toFixed(1)} ms.`,
    ...slowLogLines(slowLog.filter((entry) => entry.command === command.split('|')[0])),
  ]);
}

function pastSlowCommand({ pod, slowLog }: Measurements): Cause[] {
  const totalMs = (entries: readonly SlowCommand[]) => entries.reduce((sum, { ms }) => sum + ms, 0);
  const [entries = []] = groupBy(slowLog, ({ command }) => command).sort((a, b) => totalMs(b) - totalMs(a));
  const [first] = entries;
  if (!first || totalMs(entries) < SLOW_LOG_TOTAL_MS) return [];
  const message = `${first.command.toUpperCase()} has blocked the server of ${pod} for ${(totalMs(entries) / 1000).toFixed(1)} s in the last ${RECENT_SECONDS / 60} minutes.`;
  return found('SlowCommand', 'warning', message, slowCommandFix(first.command), slowLogLines(entries));
}

/** Reports huge keys. A key is an error if slow commands use it now, or if it holds much of a full memory. */
function hugeKeys(servers: readonly Measurements[], scan: KeyScan | undefined): Cause[] {
  const [first] = servers;
  if (!first) return [];
  const { maxmemory, usedMemory } = first.workload;
  const limit = Math.min(HUGE_KEY_BYTES, maxmemory / 10 || Infinity);
  const slowLog = servers.flatMap((server) => server.slowLog);
  const keys: KeySize[] = [...(scan?.largest ?? []), ...slowLog.flatMap(({ key }) => key ?? [])];
  const huge = keys.filter(({ name, bytes }, i) => bytes >= limit && keys.findIndex((key) => key.name === name) === i);
  const fix = 'Split the key into smaller ones, trim it, or delete it with UNLINK. Read it only in parts.';
  if (huge.length === 0) return scan?.isComplete ? [] : unseenHugeKey(first);
  return huge.flatMap(({ name, bytes }) => {
    const calls = slowLog.filter(({ key }) => key?.name === name);
    const isInUse = calls.some(({ ageSeconds }) => ageSeconds < 2 * first.seconds);
    const fillsMemory = maxmemory > 0 && usedMemory > SATURATED_SHARE * maxmemory && bytes > usedMemory / 3;
    const message = `The key ${JSON.stringify(name)} uses ${bytesText(bytes)}, ${percentText(Math.min(1, bytes / usedMemory))} of the used memory.`;
    return found('HugeKey', isInUse || fillsMemory ? 'error' : 'warning', message, fix, slowLogLines(calls));
  });
}

/** Since version 8, Redis has a histogram of key sizes. It shows huge keys that a partial scan has missed. */
function unseenHugeKey({ info }: Measurements): Cause[] {
  const lines = [...info].flatMap(([name, value]) => {
    const [, db, type, unit] = /^db(\d+)_distrib_(\w+)_(items|sizes)$/.exec(name) ?? [];
    const [size = '', count] = [...pairsIn(value)].at(-1) ?? [];
    const mebi = size.endsWith('G') ? Infinity : size.endsWith('M') ? Number.parseInt(size, 10) : 0;
    if (db === undefined || mebi < (unit === 'sizes' ? HUGE_KEY_BYTES / 2 ** 20 : 1)) return [];
    return [`Database ${db} has ${type} with at least ${size} ${unit === 'sizes' ? 'bytes' : 'elements'}: ${count}.`];
  });
  if (lines.length === 0) return [];
  const fix = 'To find its name, run this command again with a longer --scan, such as --scan 5m.';
  return found('HugeKey', 'warning', 'There is a huge key among those that were not scanned.', fix, lines);
}

const READER_FIX = 'Restart or repair that client. It must keep reading, or request less at a time.';

function slowReader({ pod, server }: MeasuredPod): Cause[] {
  // A client that fetches a large value also has unread replies, but is not idle.
  const reader = server?.readers.find(
    ({ bytes, isSubscriber, idleSeconds }) => bytes >= UNREAD_BYTES && (isSubscriber || idleSeconds > 1),
  );
  if (!reader) return [];
  const message = `A ${reader.isSubscriber ? 'subscriber' : 'client'} at ${reader.host} does not read its replies.`;
  return found('SlowReader', 'error', message, READER_FIX, [
    `The server of ${pod} buffers ${bytesText(reader.bytes)} for it, and disconnects it at the limit.`,
  ]);
}

function droppedReader({ pod, dropped }: MeasuredPod): Cause[] {
  const last = dropped.at(-1);
  if (!last) return [];
  const message = `A ${last.isSubscriber ? 'subscriber' : 'client'} at ${last.host} did not read its replies, and was disconnected.`;
  return found('SlowReader', last.ageSeconds <= CURRENT_SECONDS ? 'error' : 'warning', message, READER_FIX, [
    `Such disconnections by ${pod} in the last ${EVENT_WINDOW_SECONDS / 60} minutes: ${dropped.length}. The last client had ${bytesText(last.bytes)} unread.`,
  ]);
}

/** Reports many idle connections from one address. That is an error while their number grows. */
function connectionLeak({ pod, hosts, increase, workload }: Measurements): Cause[] {
  const leak = hosts.find(({ idle }) => idle >= LEAKED_CONNECTIONS);
  if (!leak) return [];
  const added = increase('connected_clients');
  const isGrowing = added >= LEAKED_CONNECTIONS / 100;
  const message = `A client at ${leak.host} holds ${leak.connections} connections, of which ${leak.idle} are idle.`;
  const fix =
    'Make the application reuse or close its connections. If that address is a proxy, check the clients behind it.';
  return found('ConnectionLeak', isGrowing ? 'error' : 'warning', message, fix, [
    `The server of ${pod} has ${workload.clients} of at most ${workload.maxClients} connections. Added during the measurement: ${added}.`,
  ]);
}

function throttled({ pod, throttling }: MeasuredPod): Cause[] {
  if (!throttling || throttling.share < THROTTLED_SHARE) return [];
  const message = `The server of ${pod} is throttled by its CPU limit of ${throttling.limit}.`;
  return found('CpuThrottled', 'error', message, 'Remove or raise `resources.redis.limits.cpu`.', [
    `The kernel paused it in ${percentText(throttling.share)} of the scheduling periods.`,
  ]);
}

function saturated({ pod, rates, commands }: Measurements): Cause[] {
  if (rates.cpuSeconds < SATURATED_SHARE) return [];
  const message = `The server of ${pod} uses ${percentText(rates.cpuSeconds)} of one core for ${Math.round(rates.commands)} commands per second.`;
  const evidence = commands.slice(0, 3).map(({ command, share }) => `${command.toUpperCase()}: ${percentText(share)}`);
  return found('CpuSaturated', 'warning', message, 'Pipeline commands, or see docs/scaling.md', evidence);
}

const DISK_FIX = 'Use a faster storage class. See docs/day-2.md#change-the-storage-class-or-shrink-the-volumes';

function slowDisk({ pod, increase, seconds, latency }: Measurements): Cause[] {
  // These two fields exist since version 7.2.
  const waitedMs = increase('eventloop_duration_aof_sum') / 1000;
  const meanMs = waitedMs / Math.max(1, increase('eventloop_cycles'));
  const evidence = [
    ...(meanMs >= SLOW_DISK_MS
      ? [
          `A write and fsync takes ${Math.round(meanMs)} ms, ${percentText(waitedMs / 1000 / seconds)} of the time in total.`,
        ]
      : []),
    ...latency
      .filter(({ event, ageSeconds }) => event === 'aof-fsync-always' && ageSeconds <= seconds)
      .map(({ ms }) => `The last slow fsync took ${ms} ms.`),
    ...(increase('aof_delayed_fsync') > 0 ? ['A background fsync has taken more than 2 s.'] : []),
  ];
  return evidence.length > 0
    ? found('SlowDisk', 'error', `The server of ${pod} waits for its disk.`, DISK_FIX, evidence)
    : [];
}

/** The advice for the events of `LATENCY LATEST`, by the start of their names. */
const STALL_FIXES: Readonly<Record<string, string>> = {
  aof: DISK_FIX,
  fork: 'Keep less data in one server. See docs/scaling.md',
  expire: 'Add jitter to TTLs, so that fewer keys expire at once.',
  eviction: 'Raise `memory`, or store smaller values.',
};

function pastStall({ pod, latency }: Measurements): Cause[] {
  return latency.flatMap(({ event, ms, ageSeconds }) => {
    const fix = STALL_FIXES[event.split('-')[0] ?? ''];
    if (fix === undefined || ms < SLOW_LOG_TOTAL_MS / 2) return [];
    const message = `The server of ${pod} stalled for ${ms} ms in the event ${event}, ${Math.round(ageSeconds)} s ago.`;
    return found('Stall', 'warning', message, fix);
  });
}

function evictionStorm({ pod, workload, rates }: Measurements): Cause[] {
  const turnover = workload.keys / rates.evictedKeys;
  if (!(turnover < STORM_TURNOVER_SECONDS)) return [];
  const message = `The server of ${pod} evicts ${Math.ceil(rates.evictedKeys)} keys per second, which replaces all keys every ${Math.ceil(turnover)} s.`;
  const lookups = rates.hits + rates.misses;
  return found('EvictionStorm', 'error', message, 'Raise `memory`, or find the application that writes the new keys.', [
    `It uses ${memoryText(workload)}, and maxmemoryPolicy is ${workload.maxmemoryPolicy}.`,
    ...(lookups > 0 ? [`The hit rate is ${percentText(rates.hits / lookups)}.`] : []),
  ]);
}

/** Reports failed logins and denied commands, once for each client address and user. */
function denials(pods: readonly MeasuredPod[]): Cause[] {
  const current = pods.flatMap(({ pod, denials: all }) =>
    all.filter(({ ageSeconds }) => ageSeconds <= CURRENT_SECONDS).map((denial) => ({ pod, ...denial })),
  );
  return current
    .sort((a, b) => b.count - a.count)
    .flatMap(({ pod, process, reason, object, user, host, count, ageSeconds }) => {
      const evidence = [`Denials by the ${process} of ${pod}: ${count}, the last one ${Math.round(ageSeconds)} s ago.`];
      const [problem, fix] =
        reason !== 'auth'
          ? [`is denied the ${reason} ${JSON.stringify(object ?? '')} as '${user}'`, denialFix(reason, object ?? '')]
          : [
              user === undefined
                ? 'logs in as a user that does not exist'
                : `logs in as '${user}' with a wrong password`,
              "Correct that application's credentials, and restart it.",
            ];
      // A single denial is more likely a typing error than an incident.
      return found('Denied', count > 1 ? 'error' : 'warning', `A client at ${host} ${problem}.`, fix, evidence);
    });
}

function denialFix(reason: string, object: string): string {
  if (reason === 'key') return "Give the application's keys the user's prefix. See docs/add-a-team.md#key-prefixes";
  if (reason === 'channel')
    return "Give the channel the user's prefix, and add a pattern that the client subscribes to, exactly as it is, to `channels`. See docs/add-a-team.md#key-prefixes";
  if (Object.hasOwn(FIELD_TTL_COMMANDS, object))
    return 'Put the TTL on the key, or use Valkey. See docs/runbooks.md#a-client-gets-noperm';
  if (UNSAFE_COMMANDS.some((command) => command === object))
    return 'This command can lose data on some versions of Redis. See docs/guarantees.md#denied-commands';
  if (UNCONFINED_COMMANDS.includes(object.replace(/^pubsub\|.*/, 'pubsub')))
    return "This command would reach the other users' keys or channels. Avoid it, or give the application its own topology.";
  return "Grant it in the user's `commands`, or correct the application.";
}

function hostLines([first]: readonly MeasuredPod[]): string[] {
  const [busiest] = first?.server?.hosts ?? [];
  return busiest ? [`${busiest.connections} connections to ${first?.pod} come from ${busiest.host}.`] : [];
}

function patternLines(scan: KeyScan | undefined): string[] {
  const [first] = scan?.patterns ?? [];
  return scan && first
    ? [`Keys that match ${first.name} use ${percentText(first.bytes / scan.bytes)} of the scanned memory.`]
    : [];
}

function unmeasured({ pod, problem }: MeasuredPod): Cause[] {
  if (problem === undefined) return [];
  const fix = 'Solve the problems above first. On a busy node, use a longer --timeout.';
  return found('Status', 'unknown', `The measurement of ${pod} failed: ${problem}`, fix);
}
