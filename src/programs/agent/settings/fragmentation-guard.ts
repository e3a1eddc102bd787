import { join } from 'node:path';
import { type Info, numberIn, parseInfo } from '../../../redis/info.js';
import { readText, remove, replaceFile } from '../common/files.js';
import type { Link } from '../connections/link.js';
import type { TaskContext } from '../connections/task-context.js';
import { errorEvent, event } from '../state/events.js';
import type { MemberAddress } from '../state/observed-state.js';
import { runningInfo } from '../state/views.js';
import { ceilingOf, type MemoryReading, safeMaxmemory } from './decide/maxmemory.js';

/** The file in the memory volume that holds a `Lowering`, so that a restarted agent still restores `maxmemory`. */
const LOWERING_FILE = 'maxmemory-lowered.json';
/** The fastest expected growth of a server, in bytes per millisecond. It is about the rate of a 3 Gbit/s link. */
const MAX_GROWTH_PER_MS = 400_000;
/** A server measures its resident memory every 100 ms. */
const MIN_INTERVAL_MS = 100;
const MAX_INTERVAL_MS = 10_000;
/** The replicas are read again after this many bytes of writes, so that an idle topology stays idle. */
const REPLICA_READING_BYTES = 2 ** 18;
/** A reading must last until the next check, which comes late on a large server. */
const MAX_REPLICA_READING_AGE_MS = MAX_INTERVAL_MS + 2000;
const INFO = ['INFO', 'memory', 'replication'];

/** The value of `maxmemory` that one server process had before the agent lowered it. */
interface Lowering {
  readonly run?: string;
  readonly configured: number;
}

interface ReplicaReading extends MemoryReading {
  readonly address: MemberAddress;
  readonly at: number;
}

function readLowering(runDir: string): Lowering | undefined {
  return JSON.parse(readText(join(runDir, LOWERING_FILE)) ?? 'null') ?? undefined;
}

/** Returns the normal `maxmemory` of a server process in bytes, if the agent has lowered it. */
export function maxmemoryBeforeLowering(runDir: string, run: string | undefined): number | undefined {
  const lowering = readLowering(runDir);
  return lowering?.run === run ? lowering?.configured : undefined;
}

/**
 * Lowers a cache's `maxmemory` for as long as fragmentation would otherwise get a server OOM-killed. Replicas ignore
 * `maxmemory`, and can be more fragmented than their master, so the master's agent protects them too.
 */
export class FragmentationGuard {
  private readonly replicas = new Map<MemberAddress, ReplicaReading>();
  private replicasReadAtOffset = 0;
  private isScheduled = false;
  /** The last server process that was checked. An earlier agent may have lowered `maxmemory` before a demotion. */
  private checkedRun?: string;
  private lowering?: Lowering;

  constructor(private readonly context: TaskContext) {
    this.lowering = readLowering(context.settings.runDir);
  }

  /** The normal `maxmemory` in bytes, while the agent has lowered it. */
  get loweredFrom(): number | undefined {
    return this.lowering?.run === this.run ? this.lowering?.configured : undefined;
  }

  /** Starts the checks if they are needed. They have their own timer, because a pass of the agent's loop costs far more. */
  tick(): number {
    if (!this.isScheduled && (this.isMaster || this.checkedRun !== this.run)) this.schedule(0);
    this.checkedRun = this.run;
    return Infinity;
  }

  private get run(): string | undefined {
    return this.context.observed.server.run;
  }

  private get isMaster(): boolean {
    return runningInfo(this.context.observed)?.role === 'master';
  }

  private schedule(delayMs: number): void {
    this.isScheduled = this.isMaster || this.loweredFrom !== undefined;
    if (!this.isScheduled) return;
    const check = () =>
      this.check().catch((error: Error) => {
        this.context.log(errorEvent(`lowering maxmemory: ${error.message}`));
        return MAX_INTERVAL_MS;
      });
    setTimeout(async () => this.schedule(await check()), delayMs).unref();
  }

  /** Adjusts `maxmemory`, and returns the time until a server could reach its limit, in milliseconds. */
  private async check(): Promise<number> {
    const { plan, settings, clock, transport } = this.context;
    const link = transport.localServer;
    const reply = await link?.replyTo(INFO);
    if (!link || typeof reply !== 'string') return MIN_INTERVAL_MS;
    const info = parseInfo(reply);
    const current = numberIn(info, 'maxmemory', 0);
    const configured = this.loweredFrom ?? current;
    const own = memoryIn(info);
    const replicas = [...this.replicas.values()].filter(({ at }) => clock.now() - at < MAX_REPLICA_READING_AGE_MS);
    const isCache = info.get('maxmemory_policy')?.startsWith('allkeys') === true;
    const limits = { limit: settings.memory, configured, current, isCache };
    const maxmemory = info.get('role') === 'master' ? safeMaxmemory(own, replicas, limits) : configured;
    await this.apply(link, maxmemory, configured);

    // The allocator keeps free pages for about 10 s, and the kernel counts them.
    const all = [{ ...own, address: plan.me }, ...replicas];
    for (const { address, resident } of all) {
      if (resident > ceilingOf(limits)) void transport.servers.link(address)?.request(['MEMORY', 'PURGE']);
    }
    const isLowered = maxmemory < configured;
    const offset = numberIn(info, 'master_repl_offset', 0);
    if (isLowered || Math.abs(offset - this.replicasReadAtOffset) >= REPLICA_READING_BYTES) this.readReplicas(offset);
    const free = settings.memory - Math.max(...all.map(({ resident }) => resident));
    return isLowered ? MIN_INTERVAL_MS : Math.min(MAX_INTERVAL_MS, Math.max(MIN_INTERVAL_MS, free / MAX_GROWTH_PER_MS));
  }

  /** Takes readings for the next check, so that a stalled replica does not delay this one. */
  private readReplicas(offset: number): void {
    this.replicasReadAtOffset = offset;
    const { observed, transport, clock } = this.context;
    const read = async (address: MemberAddress) => {
      const info = parseInfo(String(await transport.servers.link(address)?.replyTo(INFO)));
      // During a full sync, a replica's memory does not depend on the master's `maxmemory`.
      if (info.get('master_link_status') === 'up')
        this.replicas.set(address, { ...memoryIn(info), address, at: clock.now() });
    };
    for (const { address, online } of runningInfo(observed)?.replicas ?? []) if (online) void read(address);
  }

  private async apply(link: Link, maxmemory: number, configured: number): Promise<void> {
    const { settings, log } = this.context;
    const path = join(settings.runDir, LOWERING_FILE);
    if (this.loweredFrom === undefined) {
      if (maxmemory === configured) return;
      const lowering = { run: this.run, configured };
      replaceFile(path, JSON.stringify(lowering));
      this.lowering = lowering;
      log(event('maxmemory-lowered', { maxmemoryBytes: maxmemory }));
    }
    const isSet = await link.runAll([['CONFIG', 'SET', 'maxmemory', `${maxmemory}`]]);
    if (!isSet || maxmemory !== configured) return;
    remove(path);
    this.lowering = undefined;
    log(event('maxmemory-restored', { maxmemoryBytes: maxmemory }));
  }
}

function memoryIn(info: Info): MemoryReading {
  const bytes = (name: string) => numberIn(info, name, 0);
  const used = bytes('used_memory') - bytes('mem_not_counted_for_evict');
  // These two figures come from one sample. The resident memory may still include a buffer that `used` no longer has.
  const gaps = bytes('mem_fragmentation_bytes') - Math.max(0, bytes('allocator_rss_bytes'));
  return { used, dataset: bytes('used_memory_dataset'), resident: bytes('used_memory_rss'), occupied: used + gaps };
}
