import { randomInt } from 'node:crypto';
import { Pending, sleep, until } from '../cluster/support/wait.js';
import { checkLinearizability, type Linearizability, type Operation } from './history.js';

const COMMAND_PAUSE_MS = 10;
const JOB_PAUSE_MS = 50;
/** Few enough that the clients often use the same register at the same time. */
const REGISTERS = 4;
/** The time after which a key with a TTL of 1 ms has certainly expired. */
const EXPIRY_MS = 5;
const RECOVERY_SECONDS = 60;

/** Returns the value that it found, so that a failed compare-and-set is a read. */
const COMPARE_AND_SET = `local found = redis.call('GET', KEYS[1]) or ''
if found == ARGV[1] then redis.call('SET', KEYS[1], ARGV[2], 'KEEPTTL') end
return found`;
/** The write makes this script fail on a replica, which could be behind. */
const READ_BACK = "redis.call('SADD', KEYS[1], 'end') return redis.call('SMEMBERS', KEYS[1])";

/** A client that executes one request at a time. */
export interface WorkloadClient {
  readonly plan: {
    readonly name: string;
    /** Whether the client sends a command again after a reconnect, so that it can take effect twice. @default false */
    readonly resendsCommands?: boolean;
    /** Whether the client never writes. No blocked write then keeps it from reading stale data. @default false */
    readonly onlyReads?: boolean;
    /** Whether some writes empty their register by expiry. All servers then need the same clock. @default false */
    readonly expires?: boolean;
    /** Whether half of the operations use further registers, which have a TTL so that they can be evicted. @default false */
    readonly evicts?: boolean;
  };
  /** The time of each reply that was not an error, in milliseconds of `performance.now()`. */
  readonly replyTimes: readonly number[];
  readonly errors: readonly string[];
  /** The latest errors, for a failure message. */
  readonly lastOutput: string;
  start(): Promise<void>;
  /** Returns undefined after an error. The request may or may not have taken effect then. */
  send(request: readonly string[]): Promise<{ readonly value: unknown } | undefined>;
  /** Like `send`, between `MULTI` and `EXEC`. If a client has it, half of its operations on registers use it. */
  transact?(request: readonly string[]): Promise<{ readonly value: unknown } | undefined>;
  close(): void;
}

export interface ClientResult {
  readonly client: string;
  /** The number of set members or jobs whose write was acknowledged. */
  readonly acknowledged: number;
  /** The number of those that were missing afterwards. */
  readonly lost: number;
  readonly errors: number;
  /** The longest time between two successful requests, in milliseconds. */
  readonly outageMs: number;
}

export interface WorkloadResult {
  readonly clients: readonly ClientResult[];
  /** The number of register operations in the history. */
  readonly operations: number;
  readonly linearizable: Linearizability;
}

/**
 * Drives unchanged clients. Each command client alternates between adding a unique member to a set and an operation on
 * a register. Each queue client enqueues jobs. All times come from this process, so the history needs no synchronised clocks.
 */
export class Workload<Client extends WorkloadClient = WorkloadClient> {
  readonly history: Operation[] = [];
  private readonly acknowledged = new Map<Client, string[]>();
  private readonly lastSeen = new Map<string, string>();
  private readonly prefix = `durability:${Date.now().toString(36)}`;
  private readonly loops: Promise<void>[] = [];
  private isStopped = false;
  /** Set during a pause. Each client's loop reports its arrival, and then waits for the end. */
  private pause?: { readonly arrive: () => void; readonly end: Promise<void> };
  private lastId = 0;
  private measuredFrom = 0;

  constructor(
    readonly commandClients: readonly Client[],
    private readonly queueClients: readonly Client[] = [],
    private readonly commandPauseMs = COMMAND_PAUSE_MS,
  ) {}

  /** The number of set members and jobs whose write has been acknowledged so far. */
  get acknowledgedCount(): number {
    return [...this.acknowledged.values()].reduce((sum, ids) => sum + ids.length, 0);
  }

  /** Returns when every client has had a successful request. */
  async start(): Promise<void> {
    await Promise.all(this.clients.map((client) => client.start()));
    for (const client of this.clients) this.loops.push(this.run(client));
    await this.untilAllSucceed();
    this.measuredFrom = performance.now();
  }

  /**
   * Stops the clients, reads back the acknowledged writes, and checks the history. The topology must be healthy.
   * @throws Error if a client does not recover
   */
  async finish(): Promise<WorkloadResult> {
    await this.untilAllSucceed();
    this.isStopped = true;
    await within(RECOVERY_SECONDS, 'The last requests', Promise.all(this.loops));
    const outages = new Map(this.clients.map((client) => [client, longestGap(client.replyTimes, this.measuredFrom)]));
    const members = await readBack(this.commandClients[0] as Client, ['EVAL', READ_BACK, '1', this.prefix]);
    const resultOf = async (client: Client): Promise<ClientResult> => {
      const found = this.queueClients.includes(client) ? await readBack(client, ['drain']) : members;
      const acknowledged = this.acknowledged.get(client) ?? [];
      return {
        client: client.plan.name,
        acknowledged: acknowledged.length,
        lost: acknowledged.filter((id) => !found.has(id)).length,
        errors: client.errors.length,
        outageMs: outages.get(client) ?? 0,
      };
    };
    const clients = await Promise.all(this.clients.map(resultOf));
    return { clients, operations: this.history.length, linearizable: await checkLinearizability(this.history) };
  }

  /** Runs `task` while no client has a request in flight. */
  async whilePaused(task: () => Promise<void>): Promise<void> {
    const [arrived, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    let running = this.loops.length;
    this.pause = { arrive: () => --running === 0 && arrived.resolve(), end: ended.promise };
    try {
      await within(RECOVERY_SECONDS, 'The last requests', arrived.promise);
      await task();
    } finally {
      this.pause = undefined;
      ended.resolve();
    }
  }

  close(): void {
    this.isStopped = true;
    for (const client of this.clients) client.close();
  }

  private get clients(): Client[] {
    return [...this.commandClients, ...this.queueClients];
  }

  private async untilAllSucceed(): Promise<void> {
    const since = performance.now();
    const poll = async () => {
      const waiting = this.clients.find(({ replyTimes }) => (replyTimes.at(-1) ?? 0) < since);
      return waiting ? new Pending(`${waiting.plan.name}: ${waiting.lastOutput}`) : true;
    };
    await until('a successful request of every client', RECOVERY_SECONDS, poll, 50);
  }

  private async run(client: Client): Promise<void> {
    const acknowledged: string[] = [];
    this.acknowledged.set(client, acknowledged);
    const isQueue = this.queueClients.includes(client);
    while (!this.isStopped) {
      this.pause?.arrive();
      await this.pause?.end;
      const id = this.nextId();
      const write = isQueue ? ['enqueue', id] : ['SADD', this.prefix, id];
      if (!client.plan.onlyReads && (await client.send(write))) acknowledged.push(id);
      await sleep(isQueue ? JOB_PAUSE_MS : this.commandPauseMs);
      if (!isQueue) await this.useRegister(client);
    }
  }

  private async useRegister(client: Client): Promise<void> {
    const evictable = client.plan.evicts && randomInt(2) === 0;
    const key = `${this.prefix}:${evictable ? 'evictable:' : ''}${randomInt(REGISTERS)}`;
    // A write that takes effect twice is not linearizable on any server, so a client that resends only reads.
    const { resendsCommands, onlyReads } = client.plan;
    const kind = resendsCommands || onlyReads ? 'read' : ((['read', 'write', 'cas'] as const)[randomInt(3)] ?? 'read');
    const expires = kind === 'write' && client.plan.expires && !evictable && randomInt(3) === 0;
    const [value, expected] = [expires ? '' : this.nextId(), this.lastSeen.get(key) ?? ''];
    const commands = {
      read: ['GET', key],
      write: expires ? ['PEXPIRE', key, '1'] : ['SET', key, value, ...(evictable ? ['EX', '3600'] : [])],
      cas: ['EVAL', COMPARE_AND_SET, '1', key, expected, value],
    };
    const operation: Operation = {
      client: client.plan.name,
      kind,
      key,
      value,
      expected,
      evictable,
      start: microseconds(),
    };
    this.history.push(operation);
    const reply = await (client.transact && randomInt(2) === 0
      ? client.transact(commands[kind])
      : client.send(commands[kind]));
    if (!reply) return;
    if (expires) await sleep(EXPIRY_MS);
    operation.end = microseconds();
    operation.result = kind === 'write' ? 'OK' : String(reply.value ?? '');
    // The checker relies on this: a compare-and-set only expects a value that an operation has returned.
    if (kind !== 'write') this.lastSeen.set(key, operation.result);
  }

  private nextId(): string {
    return `${this.prefix}#${++this.lastId}`;
  }
}

const microseconds = () => Math.round(performance.now() * 1000);

function longestGap(times: readonly number[], since: number): number {
  const gaps = times.map((time, index) => (time > since ? time - Math.max(times[index - 1] ?? since, since) : 0));
  return Math.round(gaps.reduce((longest, gap) => Math.max(longest, gap), 0));
}

async function readBack(client: WorkloadClient, request: readonly string[]): Promise<Set<string>> {
  const reply = await within(RECOVERY_SECONDS, `The read-back by ${client.plan.name}`, client.send(request));
  if (!reply) throw new Error(`The read-back by ${client.plan.name} failed: ${client.lastOutput}`);
  return new Set(reply.value as string[]);
}

function within<T>(seconds: number, subject: string, promise: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`${subject} did not finish in ${seconds} s.`)), seconds * 1000);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
