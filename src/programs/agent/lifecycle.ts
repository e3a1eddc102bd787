import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { retry } from '../runtime/retry.js';
import type { VolumeFacts } from './act/volume-facts.js';
import type { AgentContext } from './agent-context.js';
import { pidFilePath } from './config/paths.js';
import type { Data, Known, SentinelState } from './decide/known.js';
import type { Durable } from './decide/memory.js';
import { NO_DATA } from './decide/position.js';
import { event } from './events.js';
import { remove } from './files.js';
import { readIncarnation } from './incarnation.js';
import { Container, type Life } from './observe/container.js';
import { readSentinelState, removeDrafts } from './observe/sentinel-state.js';
import { assertRoom, Volume } from './observe/volume.js';
import type { Waiting } from './report/log.js';
import { type Remembered, StateFile } from './state-file.js';

/** The interval between attempts to use a volume that has failed. */
const VOLUME_AGAIN_MS = 5000;
/** The key in `Waiting` for a server that fails to start. */
const START = 'start';
/** A shell reports a process that was killed by a signal with this exit status plus the signal number. */
const SIGNAL_STATUS = 128;
/** The exit statuses of a crash, as opposed to an external kill: SIGILL, SIGABRT, SIGBUS, SIGFPE and SIGSEGV. */
const CRASHES = [4, 6, 7, 8, 11].map((signal) => SIGNAL_STATUS + signal);

/**
 * Tracks the starts and exits of the pod's server and Sentinel. Inspects the volume before each start, and saves the
 * state that a restarted agent needs. Saved state applies only to the process for which it was recorded.
 */
export class Lifecycle {
  readonly redis: Container;
  readonly sentinel: Container;
  readonly volume: Volume;
  data: Data = { there: false, firstStart: false, position: NO_DATA };
  sentinelState: SentinelState;
  private readonly stateFile: StateFile;
  private remembered: Remembered;
  /** The token of the server that this agent process started. */
  private startedHere?: string;

  /** @param somebodyAnswers whether a connection to the pod's own server is established */
  constructor(
    private readonly context: AgentContext,
    private readonly facts: VolumeFacts,
    private readonly waiting: Waiting,
    private readonly somebodyAnswers: () => boolean,
  ) {
    const { settings, clock } = context;
    const { runDir } = settings;
    const changed = () => context.changed();
    this.volume = new Volume(settings.dataDir, settings.persistent, settings.snapshots);
    this.redis = new Container(runDir, 'redis', clock.now(), (life) => this.prepareServer(life), changed);
    this.sentinel = new Container(runDir, 'sentinel', clock.now(), () => this.prepareSentinel(), changed);
    this.sentinelState = this.readSentinelState();
    this.stateFile = new StateFile(runDir);
    this.remembered = this.stateFile.read();
  }

  look(now: number): void {
    this.redis.look(now);
    this.sentinel.look(now);
  }

  /** Records that the server is about to be started. */
  started({ token, aside }: { readonly token: string; readonly aside: boolean }): void {
    this.startedHere = token;
    this.write({ ...this.remembered, server: { token, data: this.data, loaded: false, aside } });
  }

  /** Whether the running server was started by this agent process instead of an earlier one. */
  get hasStarted(): boolean {
    return this.startedHere !== undefined && this.startedHere === this.redis.runs;
  }

  /** Restores the previous agent's state for the processes that are still running. Call `look()` first. */
  recall(): Partial<Durable> {
    const { durable = {}, server, sentinelToken } = this.remembered;
    const sameServer = server !== undefined && server.token === this.redis.runs;
    const sameSentinel = sentinelToken !== undefined && sentinelToken === this.sentinel.runs;
    if (sameServer) this.data = server.data;
    const { patient, ...ofServer } = durable;
    // With no record of this Sentinel, assume that the agent that started it has set `patient`, or was about to.
    const isPatient = sameSentinel ? patient : true;
    const isKnown = this.sentinel.runs !== undefined && isPatient !== undefined;
    return { ...(sameServer && ofServer), ...(isKnown && { patient: isPatient }) };
  }

  remember(durable: Durable, known: Known): void {
    const { remembered } = this;
    let { server } = remembered;
    const runs = this.redis.runs;
    const sentinelToken = this.sentinel.runs ?? remembered.sentinelToken;
    if (server && server.token === runs && !server.loaded) {
      const seen = known.servers.get(known.plan.me);
      if (seen?.info?.loading === false && seen.infoAt >= known.server.since) server = { ...server, loaded: true };
    } else if (runs !== undefined && server?.token !== runs) {
      // There is no record of this server's start, so assume that it has loaded its data.
      server = { token: runs, data: this.data, loaded: true };
    }
    const starts = server?.loaded === true && server.token === runs;
    if (starts) this.waiting.over(START);
    const blameless = starts ? undefined : remembered.blameless;
    const same = server === remembered.server && sentinelToken === remembered.sentinelToken;
    if (!same || durable !== remembered.durable || blameless !== remembered.blameless) {
      this.write({ ...remembered, durable, server, sentinelToken, blameless });
    }
  }

  private write(remembered: Remembered): void {
    this.remembered = remembered;
    try {
      this.stateFile.write(remembered);
      this.waiting.over('notes');
    } catch (error) {
      // The state is only needed after a restart of the agent, so continue without it.
      this.waiting.because('notes', `volume: ${(error as Error).message}`, 'error');
    }
  }

  private async prepareServer(life: Life): Promise<void> {
    const { settings, say } = this.context;
    // Remove a switchover request that a killed hook has left behind.
    remove(join(settings.runDir, 'hand-over.asked'));
    const status = this.endedEarly();
    if (status !== undefined) {
      const why = `the server exited with status ${status} before it was ready. See the log of the redis container`;
      this.waiting.because(START, why, 'error');
    }
    await this.untilItWorks('server', async () => {
      await this.volume.makeRoom();
      const suspect = this.failedToLoad(status);
      if (suspect !== undefined && this.remembered.server?.aside) await this.putBack();
      const blamed = this.remembered.blameless ? undefined : suspect;
      const failure = blamed === undefined ? this.remembered.failure : { status: blamed };
      const id = readIncarnation(settings.dataDir)?.id;
      const { data, fingerprint, removed } = await this.volume.look(life.version, failure, id);
      if (blamed !== undefined) this.write({ ...this.remembered, failure: { status: blamed, fingerprint } });
      if (removed.length > 0) say(event('leftovers-removed', { files: removed.join(',') }));
      if (data.fault !== undefined) say(event('data-unreadable', {}, data.fault));
      this.data = data;
    });
  }

  /**
   * Returns the exit status if the previous server failed or crashed before it had loaded its data. An external kill
   * does not count.
   */
  private endedEarly(): number | undefined {
    const ended = this.redis.ended();
    const { server } = this.remembered;
    if (!server || ended?.token !== server.token || server.loaded) return undefined;
    const isByItself = (ended.status > 0 && ended.status < SIGNAL_STATUS) || CRASHES.includes(ended.status);
    return isByItself ? ended.status : undefined;
  }

  /** Returns the exit status if the data files may have caused the exit. */
  private failedToLoad(status: number | undefined): number | undefined {
    // Without a PID file, the server exited before loading its data, for example because of an unknown setting.
    if (!existsSync(pidFilePath(this.context.settings.runDir))) return undefined;
    // Since Redis 7.2, the port is bound after the PID file is written. If another process replies there, that was the
    // cause.
    return this.somebodyAnswers() ? undefined : status;
  }

  /**
   * Restores data files that were set aside as damaged. The server also failed without them, so the cause is something
   * else, such as a missing module or an unknown command in an ACL rule. The server checks both after parsing its
   * configuration, and exits in the same way as for a damaged file.
   */
  private async putBack(): Promise<void> {
    const { server } = this.remembered;
    const files = await this.volume.putBack();
    if (server && files !== undefined) {
      if (server.data.there) await this.facts.write('incomplete', false);
      this.context.say(event('put-back', { files, reason: 'ends-without-them-too' }));
    }
    const blameless = { blameless: true, failure: undefined };
    this.write({ ...this.remembered, ...blameless, server: server && { ...server, aside: false } });
  }

  private async prepareSentinel(): Promise<void> {
    const { dataDir } = this.context.settings;
    await this.untilItWorks('sentinel', async () => {
      await assertRoom(join(dataDir, 'sentinel'));
      await removeDrafts(dataDir);
      this.sentinelState = this.readSentinelState();
    });
  }

  private async untilItWorks(part: string, job: () => Promise<void>): Promise<void> {
    const onError = ({ message }: Error) => this.waiting.because(part, message, 'error');
    await retry(job, { delayMs: VOLUME_AGAIN_MS, onError });
    this.waiting.over(part);
  }

  private readSentinelState(): SentinelState {
    const { settings, plan, memberNames } = this.context;
    return readSentinelState(settings.dataDir, settings.masterName, plan.servers, memberNames);
  }
}
