import type { Duration, Size } from 'cdk8s';
import { supports } from '../../contract/engine/directives.js';
import type { Engine } from '../../contract/engine/engine.js';
import { bytes, MIB } from '../schema/quantities.js';
import { modulePath, type RedisModule, whyManaged } from './managed-directives.js';
import { type BudgetOptions, clientLimits, type MemoryBudget, memoryBudget } from './memory-budget.js';

/**
 * The eviction policy that applies when a server reaches `maxmemory`.
 * @see https://redis.io/docs/latest/develop/reference/eviction/
 * @useDeclaredType
 */
export type MaxmemoryPolicy = (typeof MAXMEMORY_POLICIES)[number];

/** The eviction policies. The `lrm` policies require Redis 8.6 or newer. */
export const MAXMEMORY_POLICIES = [
  'noeviction',
  'allkeys-lru',
  'allkeys-lfu',
  'allkeys-lrm',
  'allkeys-random',
  'volatile-lru',
  'volatile-lfu',
  'volatile-lrm',
  'volatile-random',
  'volatile-ttl',
] as const;

type Directive = readonly [name: string, value: string | number];

/** Directives of `redis.conf`, by name. */
export type RedisDirectives = Readonly<Record<string, DirectiveValue>>;
/** The value of a `redis.conf` directive. A list repeats the directive, once for each item. */
export type DirectiveValue = string | number | boolean | readonly (string | number)[];

export interface RedisConfigProps extends BudgetOptions {
  readonly engine: Engine;
  /** The memory limit of the server's container. */
  readonly memory: Size;
  readonly maxmemoryPolicy: MaxmemoryPolicy;
  /** The `appendfsync` policy, or `none` for no append-only file. */
  readonly fsync: 'always' | 'everysec' | 'none';
  /** The `save` rules for RDB snapshots, such as `900 1`. @default - no scheduled snapshots */
  readonly save?: readonly string[];
  /** The value of `min-replicas-to-write`. 0 disables the check. */
  readonly minReplicasToWrite: number;
  /** The value of `min-replicas-max-lag`. It is ignored if `minReplicasToWrite` is 0. */
  readonly maxLag: Duration;
  /** The value of `io-threads`. @default 1 */
  readonly ioThreads?: number;
  /** The user's directives. They replace default directives of the same name. @default - none */
  readonly redisConfig?: RedisDirectives;
  /** The modules to load. @default - none */
  readonly modules?: readonly RedisModule[];
}

/**
 * The part of `redis.conf` that all servers share. `redisTemplate()` adds the addresses, the passwords and the role.
 * @see https://redis.io/docs/latest/operate/oss_and_stack/management/config/
 */
export class RedisConfig {
  readonly budget: MemoryBudget;

  constructor(private readonly props: RedisConfigProps) {
    this.budget = memoryBudget(bytes(props.memory), props);
  }

  render(): string {
    const directives: Directive[] = [
      // The password and the NetworkPolicy control access instead.
      ['protected-mode', 'no'],
      ['tcp-keepalive', 60],
      ['loglevel', 'notice'],
      // A replica that rejects a command would otherwise log the end of the replication stream, with keys and values.
      ['hide-user-data-from-log', 'yes'],
      // The number of seconds that a stopping master waits for its replicas to catch up.
      ['shutdown-timeout', 20],
      // Anything that blocks the server for 100 ms, such as a slow disk, then appears in `LATENCY LATEST`.
      ['latency-monitor-threshold', 100],
      // After a crash, the server would otherwise test all of its memory before it exits, which delays the failover.
      ['crash-memcheck-enabled', 'no'],
      ...this.ioThreads(),
      ...this.lazyFree(),
      ...this.memory(),
      ...this.defragmentation(),
      ...this.persistence(),
      ...this.replication(),
    ];
    const { kind, version } = this.props.engine;
    const custom = this.userDirectives();
    const own = directives.filter(([name]) => !custom.some(([other]) => other === name));
    const supported = [...own, ...custom].filter(([name]) => supports(name, kind, version));
    return supported.map(([name, value]) => `${name} ${value}\n`).join('');
  }

  private ioThreads(): Directive[] {
    const { ioThreads = 1 } = this.props;
    return ioThreads > 1 ? [['io-threads', ioThreads]] : [];
  }

  private userDirectives(): Directive[] {
    const { redisConfig = {}, modules = [] } = this.props;
    return [
      ...Object.entries(redisConfig)
        // After validation, a managed directive can only repeat the value that it already has.
        .filter(([name]) => whyManaged(name) === undefined)
        .flatMap(([name, value]) => directiveTexts(value).map((one): Directive => [name, one])),
      ...modules.map((module): Directive => ['loadmodule', modulePath(module)]),
    ];
  }

  /**
   * Returns the directives that make the server free memory in a background thread. Memory counts as used until it is
   * freed.
   *
   * Freeing a key with ten million members in the main thread would block the server for 3 s. That is long
   * enough for a failover. After a failover, the same key would block the new master.
   */
  private lazyFree(): Directive[] {
    return [
      ['lazyfree-lazy-expire', 'yes'],
      ['lazyfree-lazy-eviction', 'yes'],
      // Applies to values that RENAME, SET or SUNIONSTORE overwrite.
      ['lazyfree-lazy-server-del', 'yes'],
      // DEL behaves like UNLINK.
      ['lazyfree-lazy-user-del', 'yes'],
      ['lazyfree-lazy-user-flush', 'yes'],
      // Applies to a replica's old data at a full sync.
      ['replica-lazy-flush', 'yes'],
    ];
  }

  private memory(): Directive[] {
    const { maxmemory, clients } = this.budget;
    const { maxClients, largestReply, largestValue } = clientLimits(this.budget, this.props.engine);
    return [
      ['maxmemory', maxmemory],
      ['maxmemory-policy', this.props.maxmemoryPolicy],
      // Each command evicts for up to 2 ms instead of 0.5 ms, so that large values do not outpace the eviction of small ones.
      ['maxmemory-eviction-tenacity', 20],
      // Without these limits, a client that does not read its replies could use the memory that is meant for data. One
      // client may use at most half of the total, so that it is disconnected before others are.
      ['maxmemory-clients', clients],
      ['maxclients', maxClients],
      ['client-output-buffer-limit', `normal ${largestReply} 0 0`],
      // A value that is too large to be read back is rejected when it is written.
      ['proto-max-bulk-len', largestValue],
      // Redis' defaults, reduced on a small server.
      ['client-output-buffer-limit', `pubsub ${atMost(32 * MIB, clients / 2)} ${atMost(8 * MIB, clients / 8)} 60`],
      // A soft limit would abort a slow full sync, which would then start again.
      ['client-output-buffer-limit', `replica ${this.replicaLimit} 0 0`],
    ];
  }

  /**
   * Returns the thresholds for active defragmentation, which the agent turns on. With Redis' defaults, it would begin at
   * 100 MB and reach its full effort at 100% fragmentation, both of which can be beyond the container's limit.
   */
  private defragmentation(): Directive[] {
    const { engine, ioThreads = 1 } = this.props;
    return [
      // Redis 8.2 and 8.4 were reported to crash with both features, and the cause is unknown (redis#14706).
      ...(engine.kind === 'redis' && ioThreads > 1 ? [['activedefrag', 'no'] as const] : []),
      // With the 64 KiB pages of the arm64 images, up to 14 MiB of gaps cannot be closed, and the server would never stop trying.
      ['active-defrag-ignore-bytes', Math.max(16 * MIB, Math.floor(this.budget.memory / 32))],
      // The effort rises from 1% of a CPU at 5% fragmentation, which the budget allows, to 50% of a CPU at 25%.
      ['active-defrag-threshold-lower', 5],
      ['active-defrag-threshold-upper', 25],
      ['active-defrag-cycle-max', 50],
    ];
  }

  /**
   * The limit of the output buffer that all replicas share, in bytes. The replicas' budget is added to the backlog
   * size, because Redis ignores a limit that is smaller than the backlog.
   */
  private get replicaLimit(): number {
    return this.budget.backlog + this.budget.replicas;
  }

  private persistence(): Directive[] {
    // Periodic snapshots are off by default. They need another fork, and add no durability to the append-only file.
    const { save = [] } = this.props;
    const snapshots: Directive[] = save.length > 0 ? save.map((each) => ['save', each]) : [['save', '""']];
    if (this.props.fsync === 'none') {
      // Without persistence, the dump of a full sync would occupy the node's ephemeral storage until the pod is
      // deleted.
      return [...snapshots, ['appendonly', 'no'], ...(save.length > 0 ? [] : [['rdb-del-sync-files', 'yes'] as const])];
    }
    return [
      ...snapshots,
      ['appendonly', 'yes'],
      ['appendfsync', this.props.fsync],
      // A file that starts with an RDB snapshot loads several times faster.
      ['aof-use-rdb-preamble', 'yes'],
      ['aof-timestamp-enabled', 'yes'],
      // The append-only file holds every acknowledged write, so a failed snapshot loses nothing. With Redis' default of
      // `yes`, a failed snapshot would stop writes on a master, and crash a replica at the next write ("Replica was
      // unable to write command to disk").
      ...(save.length > 0 ? [['stop-writes-on-bgsave-error', 'no'] as const] : []),
    ];
  }

  private replication(): Directive[] {
    const { minReplicasToWrite, maxLag } = this.props;
    return [
      ['repl-backlog-size', this.budget.backlog],
      // Freeing the backlog would change the replication ID, by which an election compares the servers.
      ['repl-backlog-ttl', 0],
      ['repl-diskless-sync', 'yes'],
      // Do not wait the default 5 s for more replicas, because a master without a replica cannot fail over.
      ['repl-diskless-sync-delay', 0],
      ...this.fullSync(),
      // A dead link is detected after 20 s instead of the default 60 s. That is twice the master's ping interval.
      ['repl-timeout', 20],
      ['replica-serve-stale-data', 'yes'],
      // By default, a replica that rejects a replicated command still advances its offset, and so confirms a write that it
      // does not have. With this setting it exits before it can do so, and then gets a full sync. The agent turns the
      // setting off while the master runs the same engine (see programs/agent/replication/decide/rejected-commands.ts).
      ['propagation-error-behavior', 'panic-on-replicas'],
      ['min-replicas-to-write', minReplicasToWrite],
      ['min-replicas-max-lag', minReplicasToWrite > 0 ? maxLag.toSeconds() : 0],
    ];
  }

  /**
   * Returns the directives that make a full sync on Redis use two connections: one for the dump, and one for new writes.
   * Valkey's equivalent stays off, because its replicas then omit those writes from their files (valkey#5423).
   *
   * A full sync restarts if the new writes overflow their buffer, so under a steady load it may never finish. With two
   * connections, the replica buffers writes as well as the master, so more writes fit. docs/sizing.md has the figures.
   *
   * The replica's buffer uses the `fork` and `replicas` parts of the memory budget. A syncing replica needs neither,
   * because it does not fork and has no replicas of its own.
   */
  private fullSync(): Directive[] {
    return [
      ['repl-rdb-channel', 'yes'],
      ['replica-full-sync-buffer-limit', this.budget.replicas + this.budget.fork],
    ];
  }
}

function atMost(max: number, bytes: number): number {
  return Math.min(max, Math.floor(bytes));
}

export function directiveTexts(value: DirectiveValue): string[] {
  if (typeof value === 'boolean') return [value ? 'yes' : 'no'];
  return (Array.isArray(value) ? value : [value]).map(String);
}
