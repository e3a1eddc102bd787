import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { retry } from '../../runtime/retry.js';
import type { AgentContext } from '../agent-context.js';
import { remove } from '../common/files.js';
import { factPath, pidFilePath } from '../config/paths.js';
import { overridePath } from '../election/override-request.js';
import { type ContainerRun, EngineContainer } from '../engine/container.js';
import { type SavedState, type ServerStart, StateFile } from '../engine/state-file.js';
import { readIncarnation } from '../receiving/incarnation.js';
import type { WaitTracker } from '../report/log.js';
import { event } from '../state/events.js';
import type { ObservedState, SavedSentinelState, VolumeData } from '../state/observed-state.js';
import { NO_DATA } from '../state/position.js';
import type { SavedMemory } from '../state/saved-memory.js';
import { recordChecksums } from '../storage/increments.js';
import { readSentinelState, removeTemporaryFiles } from '../storage/sentinel-files.js';
import { assertWritable, DataDirectory } from '../storage/volume.js';
import type { VolumeFacts } from '../storage/volume-writes.js';

/** The interval between attempts to use a volume that has failed. */
const VOLUME_RETRY_MS = 5000;
/** The name under which `WaitTracker` reports a server that fails to start. */
const START_WAIT_KEY = 'start';
/** A shell's exit status for a process that was killed by a signal is this number plus the signal number. */
const SIGNAL_STATUS = 128;
/** The exit statuses of a crash, as opposed to an external kill: SIGILL, SIGABRT, SIGBUS, SIGFPE and SIGSEGV. */
const CRASH_STATUSES = [4, 6, 7, 8, 11].map((signal) => SIGNAL_STATUS + signal);
const KILLED_STATUS = SIGNAL_STATUS + 9;

/**
 * Tracks the starts and exits of the pod's server and Sentinel. Inspects the volume before each start, and saves the
 * state that a restarted agent needs. The saved state is ignored if the server or Sentinel has restarted since.
 */
export class Lifecycle {
  readonly redis: EngineContainer;
  readonly sentinel: EngineContainer;
  readonly volume: DataDirectory;
  data: VolumeData = { there: false, position: NO_DATA };
  /** Whether the previous server's data may be wrong, because it skipped a command, or crashed or was killed as a replica. */
  needsFullSync = false;
  sentinelState: SavedSentinelState;
  private readonly stateFile: StateFile;
  private saved: SavedState;
  /** The ID (token) of the container run in which this agent process last started the server. */
  private startedHere?: string;
  /** The task that records the checksums of the AOF, from the server's start until the volume is inspected again. */
  private recorder?: { readonly stop: AbortController; readonly done: Promise<void> };

  constructor(
    private readonly context: AgentContext,
    private readonly facts: VolumeFacts,
    private readonly waiting: WaitTracker,
    private readonly isServerConnected: () => boolean,
    /** Requests a call of `poll()`. */
    changed = () => context.changed(),
  ) {
    const { settings, clock } = context;
    const { runDir } = settings;
    this.volume = new DataDirectory(settings.dataDir, settings.persistent, settings.snapshots, context.log);
    this.redis = new EngineContainer(runDir, 'redis', clock.now(), (run) => this.prepareServer(run), changed);
    this.sentinel = new EngineContainer(runDir, 'sentinel', clock.now(), () => this.prepareSentinel(), changed);
    this.sentinelState = this.readSentinelState();
    this.stateFile = new StateFile(runDir);
    this.saved = this.stateFile.read();
  }

  poll(now: number): void {
    this.redis.poll(now);
    this.sentinel.poll(now);
    const { persistent, snapshots } = this.context.settings;
    if (this.recorder || this.redis.runningToken === undefined || !persistent || snapshots) return;
    const stop = new AbortController();
    this.recorder = { stop, done: recordChecksums(this.volume.aofDir, stop.signal) };
  }

  /** Reads the data files again while the server is sealed. The result is dropped if the server exits in the meantime. */
  async readData(): Promise<void> {
    const { since } = this.redis.process;
    const { data } = await this.volume.read('', undefined, readIncarnation(this.context.settings.dataDir)?.id);
    if (this.redis.process.since === since) this.data = data;
  }

  /** Records that the server is about to be started. */
  started(start: ServerStart): void {
    this.startedHere = start.token;
    this.write({ ...this.saved, server: { ...start, data: this.data, loaded: false } });
  }

  /** Whether the server of the container run `token` has exited with status 0, and no server has started since. */
  hasExitedCleanly(token: string): boolean {
    const exit = this.redis.lastExit();
    return exit?.token === token && exit.status === 0 && this.saved.server?.token === token;
  }

  /** Whether the running server was started by this agent process instead of an earlier one. */
  get hasStarted(): boolean {
    return this.startedHere !== undefined && this.startedHere === this.redis.runningToken;
  }

  /**
   * Loads the state that was saved before the agent restarted. The state of a server or Sentinel is used only if that
   * process is still running. Call `poll()` first.
   */
  loadState(): Partial<SavedMemory> {
    const { memory = {}, server, sentinelToken } = this.saved;
    const sameServer = server !== undefined && server.token === this.redis.runningToken;
    const sameSentinel = sentinelToken !== undefined && sentinelToken === this.sentinel.runningToken;
    if (sameServer) this.data = server.data;
    const { patient, ...ofServer } = memory;
    // `patient` means that the Sentinel's down-after is raised. Without saved state for this Sentinel, assume that the
    // agent that started it has raised down-after, or was about to.
    const hasRaisedDownAfter = sameSentinel ? patient : true;
    const isKnown = this.sentinel.runningToken !== undefined && hasRaisedDownAfter !== undefined;
    return { ...(sameServer && ofServer), ...(isKnown && { patient: hasRaisedDownAfter }) };
  }

  saveState(memory: SavedMemory, observed: ObservedState): void {
    const { saved } = this;
    let { server } = saved;
    const serverToken = this.redis.runningToken;
    const sentinelToken = this.sentinel.runningToken ?? saved.sentinelToken;
    if (server && server.token === serverToken && !server.loaded) {
      const seen = observed.servers.get(observed.plan.me);
      if (seen?.info?.loading === false && seen.infoAt >= observed.server.since) server = { ...server, loaded: true };
    } else if (serverToken !== undefined && server?.token !== serverToken) {
      // There is no record of this server's start, so assume that it has loaded its data.
      server = { token: serverToken, data: this.data, loaded: true };
    }
    const hasLoaded = server?.loaded === true && server.token === serverToken;
    if (hasLoaded) this.waiting.clear(START_WAIT_KEY);
    const blameless = hasLoaded ? undefined : saved.blameless;
    const same = server === saved.server && sentinelToken === saved.sentinelToken;
    if (!same || memory !== saved.memory || blameless !== saved.blameless) {
      this.write({ ...saved, memory, server, sentinelToken, blameless });
    }
  }

  private write(saved: SavedState): void {
    this.saved = saved;
    try {
      this.stateFile.write(saved);
      this.waiting.clear('notes');
    } catch (error) {
      // The state is only needed after a restart of the agent, so continue without it.
      this.waiting.set('notes', `volume: ${(error as Error).message}`, 'error');
    }
  }

  private async prepareServer(run: ContainerRun): Promise<void> {
    const { settings, log } = this.context;
    // Remove a switchover request that a killed hook has left behind.
    remove(join(settings.runDir, 'hand-over.asked'));
    this.recorder?.stop.abort();
    await this.recorder?.done;
    this.recorder = undefined;
    const wasReplica = this.saved.server?.loaded === true && !this.saved.memory?.seenAsMaster;
    const hasCrashed = [...CRASH_STATUSES, KILLED_STATUS].includes(this.redis.lastExit()?.status ?? 0);
    this.needsFullSync = (wasReplica && hasCrashed) || existsSync(factPath(settings.dataDir, 'skipped'));
    const status = this.exitedEarly();
    if (status !== undefined) {
      // The operator wanted to promote the data that has failed to load, and not the empty server that would start next.
      remove(join(settings.runDir, 'promote'));
      remove(overridePath(settings.runDir));
      const why = `the server exited with status ${status} before it was ready. See the log of the redis container`;
      this.waiting.set(START_WAIT_KEY, why, 'error');
    }
    await this.retryUntilSuccess('server', async () => {
      await this.volume.ensureWritable();
      const suspect = this.failedToLoad(status);
      if (suspect !== undefined && this.saved.server?.aside) await this.restoreSetAside();
      const loadFailureStatus = this.saved.blameless ? undefined : suspect;
      const failure = loadFailureStatus === undefined ? this.saved.failure : { status: loadFailureStatus };
      const id = readIncarnation(settings.dataDir)?.id;
      const { data, fingerprint } = await this.volume.inspect(run.version, failure, id);
      if (loadFailureStatus !== undefined)
        this.write({ ...this.saved, failure: { status: loadFailureStatus, fingerprint } });
      if (data.fault !== undefined) log(event('data-unreadable', {}, data.fault));
      this.data = data;
    });
  }

  /**
   * Returns the exit status if the previous server failed or crashed before it had loaded its data. An external kill
   * does not count.
   */
  private exitedEarly(): number | undefined {
    const exit = this.redis.lastExit();
    const { server } = this.saved;
    if (!server || exit?.token !== server.token || server.loaded) return undefined;
    const isFailureOrCrash = (exit.status > 0 && exit.status < SIGNAL_STATUS) || CRASH_STATUSES.includes(exit.status);
    return isFailureOrCrash ? exit.status : undefined;
  }

  /** Returns the exit status if the data files may have caused the exit. */
  private failedToLoad(status: number | undefined): number | undefined {
    if (this.saved.server?.substitute) return undefined;
    // Without a PID file, the server exited before loading its data, for example because of an unknown setting.
    if (!existsSync(pidFilePath(this.context.settings.runDir))) return undefined;
    // Since Redis 7.2, the port is bound after the PID file is written. If another process replies there, that was the
    // cause.
    return this.isServerConnected() ? undefined : status;
  }

  /**
   * Moves back the data files that the agent set aside as damaged. Called if the server also fails to start without
   * them.
   *
   * The real cause is then something else, such as a missing module or an unknown command in an ACL rule. Such errors
   * make the server exit in the same way as a damaged file does.
   */
  private async restoreSetAside(): Promise<void> {
    const { server } = this.saved;
    const files = server?.data.there ? await this.volume.restoreSetAside() : undefined;
    if (files !== undefined) {
      await this.facts.write('incomplete', false);
      this.context.log(event('data-moved-back', { files, reason: 'server-also-exits-without-them' }));
    }
    const blameless = { blameless: true, failure: undefined };
    this.write({ ...this.saved, ...blameless, server: server && { ...server, aside: false } });
  }

  private async prepareSentinel(): Promise<void> {
    const { dataDir } = this.context.settings;
    await this.retryUntilSuccess('sentinel', async () => {
      await assertWritable(join(dataDir, 'sentinel'));
      await removeTemporaryFiles(dataDir);
      this.sentinelState = this.readSentinelState();
    });
  }

  private async retryUntilSuccess(part: string, job: () => Promise<void>): Promise<void> {
    const onError = ({ message }: Error) => this.waiting.set(part, message, 'error');
    await retry(job, { delayMs: VOLUME_RETRY_MS, onError });
    this.waiting.clear(part);
  }

  private readSentinelState(): SavedSentinelState {
    const { settings, plan, memberNames } = this.context;
    return readSentinelState(settings.dataDir, settings.masterName, plan.servers, memberNames);
  }
}
