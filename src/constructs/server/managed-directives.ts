import type { EngineKind } from '../../contract/engine/engine.js';

/**
 * The directives that `redisConfig` may not set, each with the reason or the alternative. A directive is listed if the
 * agent manages it, if another prop sets it, or if a different value would break the topology's guarantees.
 */
const MANAGED_DIRECTIVES: Readonly<Record<string, string>> = {
  bind: "Use 'network' to restrict who can connect.",
  'bind-source-addr': 'The agent configures the addresses.',
  port: 'The other servers, the Services and the NetworkPolicies expect port 6379.',
  ...tlsDirectives(),
  ...sameReason(
    ['unixsocket', 'unixsocketperm', 'unixsocketgroup'],
    "The pod's own containers use the server's Unix socket.",
  ),
  ...sameReason(['rdma-port', 'rdma-bind'], 'Clients could bypass the NetworkPolicy and the relay through RDMA.'),
  'tls-auth-clients-user':
    "Set 'auth.users' instead. The topology's components have a certificate too, and must not log in with it.",
  dir: 'The agent sets it to the data volume.',
  dbfilename: 'The agent expects the default name of the RDB file.',
  appenddirname: 'The agent expects the default names of the append-only files.',
  appendfilename: 'The agent expects the default names of the append-only files.',
  daemonize: 'The launcher runs the server in the foreground and supervises it.',
  supervised: 'The launcher runs the server in the foreground and supervises it.',
  pidfile: 'The launcher runs the server in the foreground and supervises it.',
  logfile: "The server writes to the container's log.",
  'syslog-enabled': "The server writes to the container's log.",
  include: "Put the directives directly in 'redisConfig', because the pod has no other configuration files.",
  'protected-mode':
    "Use 'network' to restrict who can connect. If no password is set, protected mode rejects connections from other pods.",
  requirepass: "Set 'auth' instead.",
  masterauth: "Set 'auth' instead.",
  masteruser: "Set 'auth' instead.",
  user: "Set 'auth.users' instead.",
  aclfile: "Set 'auth.users' instead.",
  'acl-pubsub-default': "Set 'channels' for each of the 'auth.users' instead.",
  replicaof:
    "Sentinel and the agent choose the master. To replicate from outside the topology, set 'migrateFrom' or 'standbyOf'.",
  'replica-priority': 'The agent adjusts it so that a replica without data is never promoted.',
  'replica-announced': 'Sentinel must list every replica.',
  'replica-announce-ip': "The agent sets it to the address of the server's Service.",
  'replica-announce-port': "The agent sets it to the port of the server's Service.",
  'replica-read-only': 'Replicas are always read-only, because writes to a replica would be lost silently.',
  'replica-serve-stale-data': 'The agent adjusts it so that only a replica with data serves reads.',
  'propagation-error-behavior': 'The agents set it, depending on whether a replica runs the same engine as its master.',
  'replica-ignore-disk-write-errors':
    'If disk errors were ignored, a replica that cannot write to its disk could be promoted.',
  'cluster-enabled': 'A topology uses Sentinel, not Redis Cluster.',
  databases:
    'A topology has the standard 16 databases. With more, servers with default settings could not load its data.',
  maxmemory: "Set the top-level 'maxmemory' instead, which is checked against 'memory'.",
  'maxmemory-policy': "Set 'maxmemoryPolicy' instead.",
  'io-threads': "Set 'ioThreads' instead, which is checked against the CPU request.",
  'maxmemory-clients': "Increase 'memory' or change 'maxmemory' instead. The value is derived from the memory budget.",
  'client-output-buffer-limit':
    "Increase 'memory' or change 'maxmemory' instead. The value is derived from the memory budget.",
  'repl-backlog-size': "Set 'replicationBacklog' instead, which is checked against 'memory'.",
  'replica-full-sync-buffer-limit': "Increase 'memory' instead. The value is derived from the memory budget.",
  'repl-diskless-sync': "A full sync streams directly to the replica, without an RDB file on the master's disk.",
  'repl-diskless-sync-delay':
    'A full sync must start immediately, because no failover is possible until a replica has synced.',
  'repl-backlog-ttl': 'Freeing the backlog changes the replication ID, by which an election compares the servers.',
  'repl-diskless-load': 'With diskless loading, an interrupted full sync can leave a replica without data.',
  'repl-rdb-channel': 'It must stay enabled, or a full sync under load may never finish.',
  'dual-channel-replication-enabled':
    "It must stay disabled, because the writes during a full sync would be missing from the replica's files.",
  'repl-timeout': 'The agent relies on a replication timeout of 20 seconds.',
  'repl-ping-replica-period': 'The master must ping its replicas often enough for them to count as connected.',
  'min-replicas-to-write': "Set 'writeSafety.minReplicasToWrite' instead.",
  'min-replicas-max-lag': "Set 'writeSafety.maxLag' instead.",
  'repl-compression': 'A compressed full sync leaves an RDB file in which the agent cannot read the position.',
  appendonly: "Set 'persistence: { appendOnly: {} }' or 'persistence: none' instead.",
  appendfsync: "Set 'persistence.appendOnly.fsync' instead.",
  'bio-aof-offload-enabled': 'A replica must have flushed a write to its disk before it confirms that write.',
  'aof-load-truncated': 'A server must be able to start after a crash has truncated its append-only file.',
  'aof-use-rdb-preamble': 'An append-only file with an RDB preamble loads several times faster.',
  'aof-timestamp-enabled': 'The agent needs the timestamps to decide whether old files may have lost writes.',
  save: "Set 'persistence.snapshots.save' instead.",
  rdbcompression: 'The agent reads the RDB file, and expects the default format.',
  rdbchecksum: 'The agent reads the RDB file, and expects the default format.',
  'shutdown-timeout':
    "Set 'pod.terminationGracePeriod' instead. The shutdown timeout is fixed, and must fit into the pod's grace period.",
  'shutdown-on-sigterm': 'Changing it could lose writes when all servers shut down.',
  loadmodule: "Set 'modules' instead.",
  'enable-debug-command': 'If it were enabled, any client with the password could crash the server.',
  'enable-module-command': 'If it were enabled, any client with the password could run arbitrary code.',
  'enable-protected-configs': 'If it were enabled, any client with the password could write arbitrary files.',
};

/**
 * Managed directives that always have the same value. `redisConfig` may set them, but only to the value listed here.
 */
const FIXED_VALUES: Readonly<Record<string, string>> = {
  port: '6379',
  dbfilename: 'dump.rdb',
  appenddirname: 'appendonlydir',
  appendfilename: 'appendonly.aof',
  daemonize: 'no',
  'syslog-enabled': 'no',
  'protected-mode': 'no',
  'replica-announced': 'yes',
  'replica-read-only': 'yes',
  'replica-serve-stale-data': 'yes',
  'propagation-error-behavior': 'panic-on-replicas',
  'replica-ignore-disk-write-errors': 'no',
  'cluster-enabled': 'no',
  databases: '16',
  'repl-diskless-sync': 'yes',
  'repl-diskless-sync-delay': '0',
  'repl-diskless-load': 'disabled',
  'dual-channel-replication-enabled': 'no',
  'repl-timeout': '20',
  'repl-compression': 'no',
  'tls-auth-clients-user': 'off',
  'bio-aof-offload-enabled': 'no',
  'aof-load-truncated': 'yes',
  'aof-use-rdb-preamble': 'yes',
  'aof-timestamp-enabled': 'yes',
  rdbcompression: 'yes',
  rdbchecksum: 'yes',
  'enable-debug-command': 'no',
  'enable-module-command': 'no',
  'enable-protected-configs': 'no',
};

/**
 * Returns the TLS directives that `redisConfig` may not set, such as those for certificate files and client
 * authentication. The user may still configure ciphers and sessions.
 */
function tlsDirectives(): Record<string, string> {
  const names = [
    ...['port', 'cert-file', 'key-file', 'key-file-pass', 'client-cert-file', 'client-key-file'],
    ...['client-key-file-pass', 'ca-cert-file', 'ca-cert-dir', 'auth-clients', 'replication', 'cluster', 'protocols'],
  ];
  return sameReason(
    names.map((name) => `tls-${name}`),
    "Set 'tls' instead.",
  );
}

function sameReason(directives: readonly string[], reason: string): Record<string, string> {
  return Object.fromEntries(directives.map((name) => [name, reason]));
}

/**
 * Returns the spelling of a directive that the tables in this file use. Redis also accepts `slave` for `replica`, and
 * Valkey accepts `primary` for `master`.
 */
export function canonicalDirective(directive: string): string {
  return directive.replace('slave', 'replica').replace('primary', 'master');
}

/** Returns the reason why `redisConfig` may not set a directive, or undefined if it may. */
export function whyManaged(directive: string): string | undefined {
  const name = canonicalDirective(directive);
  return Object.hasOwn(MANAGED_DIRECTIVES, name) ? MANAGED_DIRECTIVES[name] : undefined;
}

/**
 * Whether a directive in `redisConfig` only repeats the value that the topology sets anyway. This is allowed even for a
 * directive that the topology manages, so that users can copy an existing configuration.
 * @param chosen the directives that other props set, with their values
 */
export function repeatsFixedValue(directive: string, value: string, chosen: Readonly<Record<string, string>>): boolean {
  return value.toLowerCase() === (chosen[directive] ?? FIXED_VALUES[canonicalDirective(directive)]);
}

/** The modules in the official Redis 8 image, and their file names. */
export const MODULES = {
  redisbloom: 'redisbloom.so',
  redisearch: 'redisearch.so',
  redisjson: 'rejson.so',
  redistimeseries: 'redistimeseries.so',
} as const;

/**
 * The name of a module in the official Redis 8 image, or the absolute path of any module in the engine's image.
 * @useDeclaredType
 */
export type RedisModule = keyof typeof MODULES | `/${string}`;

const MODULE_DIR = '/usr/local/lib/redis/modules';

export function isBundledModule(module: string): module is keyof typeof MODULES {
  return Object.hasOwn(MODULES, module);
}

export function modulePath(module: RedisModule): string {
  return isBundledModule(module) ? `${MODULE_DIR}/${MODULES[module]}` : module;
}

/** The first version whose official image includes the modules. */
export const MODULES_SINCE: { readonly engine: EngineKind; readonly version: string } = {
  engine: 'redis',
  version: '8.0',
};

// The names that `CONFIG GET *` returns in Redis 7.0, Redis 8.8 and Valkey 9.1, as `canonicalDirective()` spells them.
// Managed directives and those of Redis Cluster are left out.
const COMMON_DIRECTIVES = `
  acllog-max-len active-defrag-cycle-max active-defrag-cycle-min active-defrag-ignore-bytes
  active-defrag-max-scan-fields active-defrag-threshold-lower active-defrag-threshold-upper active-expire-effort
  activedefrag activerehashing always-show-logo aof-disable-auto-gc aof-rewrite-cpulist aof-rewrite-incremental-fsync
  aof_rewrite_cpulist auto-aof-rewrite-min-size auto-aof-rewrite-percentage bgsave-cpulist
  bgsave_cpulist bio-cpulist bio_cpulist busy-reply-threshold client-query-buffer-limit crash-log-enabled
  crash-memcheck-enabled disable-thp dynamic-hz hash-max-listpack-entries hash-max-listpack-value
  hash-max-ziplist-entries hash-max-ziplist-value hide-user-data-from-log hll-sparse-max-bytes hz ignore-warnings
  io-threads io-threads-do-reads jemalloc-bg-thread latency-monitor-threshold latency-tracking
  latency-tracking-info-percentiles lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del
  lazyfree-lazy-user-del lazyfree-lazy-user-flush lfu-decay-time lfu-log-factor list-compress-depth
  list-max-listpack-size list-max-ziplist-size locale-collate loglevel lua-time-limit max-new-connections-per-cycle
  max-new-tls-connections-per-cycle maxclients maxmemory-eviction-tenacity maxmemory-samples no-appendfsync-on-rewrite
  notify-keyspace-events oom-score-adj oom-score-adj-values proc-title-template
  proto-max-bulk-len rdb-del-sync-files rdb-save-incremental-fsync rename-command repl-disable-tcp-nodelay
  repl-diskless-sync-max-replicas replica-ignore-maxmemory replica-lazy-flush sanitize-dump-payload server-cpulist
  server_cpulist set-max-intset-entries set-max-listpack-entries set-max-listpack-value set-proc-title
  shutdown-on-sigint slowlog-log-slower-than slowlog-max-len socket-mark-id stop-writes-on-bgsave-error
  stream-node-max-bytes stream-node-max-entries syslog-facility syslog-ident tcp-backlog tcp-keepalive timeout
  tls-ciphers tls-ciphersuites tls-dh-params-file tls-prefer-server-ciphers
  tls-session-cache-size tls-session-cache-timeout tls-session-caching tracking-table-max-keys
  zset-max-listpack-entries zset-max-listpack-value zset-max-ziplist-entries zset-max-ziplist-value`;

const ONLY_IN: Readonly<Record<EngineKind, string>> = {
  redis: `
  aof-load-corrupt-tail-max-size array-slice-size array-sparse-kmax array-sparse-kmin key-memory-histograms lookahead
  slowlog-entry-max-argc slowlog-entry-max-string-len stream-idmp-duration stream-idmp-maxsize
  vset-force-single-threaded-execution`,
  valkey: `
  active-defrag-cycle-us availability-zone commandlog-execution-slower-than commandlog-large-reply-max-len
  commandlog-large-request-max-len commandlog-reply-larger-than commandlog-request-larger-than
  commandlog-slow-execution-max-len extended-redis-compatibility hash-seed import-mode log-format log-timestamp-format
  mptcp prefetch-batch-max-size rdb-version-check rdma-completion-vector rdma-rx-size repl-mptcp
  slot-migration-max-failover-repl-bytes tls-auto-reload-interval`,
};

/** Returns the directives that an engine is known to have. A newer release or a module can have more. */
export function knownDirectives(engine: EngineKind): string[] {
  return `${COMMON_DIRECTIVES} ${ONLY_IN[engine]}`.trim().split(/\s+/);
}
