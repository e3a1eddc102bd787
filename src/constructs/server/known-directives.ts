import type { EngineKind } from '../../contract/engine/engine.js';

// The names that `CONFIG GET *` returns in Redis 7.0, Redis 8.8 and Valkey 9.1, as `canonicalDirective()` spells them.
// Managed directives and those of Redis Cluster are left out.
const COMMON = `
  acllog-max-len active-defrag-cycle-max active-defrag-cycle-min active-defrag-ignore-bytes
  active-defrag-max-scan-fields active-defrag-threshold-lower active-defrag-threshold-upper active-expire-effort
  activedefrag activerehashing always-show-logo aof-disable-auto-gc aof-rewrite-cpulist aof-rewrite-incremental-fsync
  aof-timestamp-enabled aof_rewrite_cpulist auto-aof-rewrite-min-size auto-aof-rewrite-percentage bgsave-cpulist
  bgsave_cpulist bio-cpulist bio_cpulist busy-reply-threshold client-query-buffer-limit crash-log-enabled
  crash-memcheck-enabled disable-thp dynamic-hz hash-max-listpack-entries hash-max-listpack-value
  hash-max-ziplist-entries hash-max-ziplist-value hide-user-data-from-log hll-sparse-max-bytes hz ignore-warnings
  io-threads io-threads-do-reads jemalloc-bg-thread latency-monitor-threshold latency-tracking
  latency-tracking-info-percentiles lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del
  lazyfree-lazy-user-del lazyfree-lazy-user-flush lfu-decay-time lfu-log-factor list-compress-depth
  list-max-listpack-size list-max-ziplist-size locale-collate loglevel lua-time-limit max-new-connections-per-cycle
  max-new-tls-connections-per-cycle maxclients maxmemory-eviction-tenacity maxmemory-samples no-appendfsync-on-rewrite
  notify-keyspace-events oom-score-adj oom-score-adj-values proc-title-template propagation-error-behavior
  proto-max-bulk-len rdb-del-sync-files rdb-save-incremental-fsync rename-command repl-disable-tcp-nodelay
  repl-diskless-sync-max-replicas replica-ignore-maxmemory replica-lazy-flush sanitize-dump-payload server-cpulist
  server_cpulist set-max-intset-entries set-max-listpack-entries set-max-listpack-value set-proc-title
  shutdown-on-sigint slowlog-log-slower-than slowlog-max-len socket-mark-id stop-writes-on-bgsave-error
  stream-node-max-bytes stream-node-max-entries syslog-facility syslog-ident tcp-backlog tcp-keepalive timeout
  tls-auth-clients-user tls-ciphers tls-ciphersuites tls-dh-params-file tls-prefer-server-ciphers
  tls-session-cache-size tls-session-cache-timeout tls-session-caching tracking-table-max-keys unixsocketperm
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
  mptcp prefetch-batch-max-size rdb-version-check rdma-bind rdma-completion-vector rdma-port rdma-rx-size repl-mptcp
  slot-migration-max-failover-repl-bytes tls-auto-reload-interval unixsocketgroup`,
};

/** Returns the directives that an engine is known to have. A newer release or a module can have more. */
export function knownDirectives(engine: EngineKind): string[] {
  return `${COMMON} ${ONLY_IN[engine]}`.trim().split(/\s+/);
}
