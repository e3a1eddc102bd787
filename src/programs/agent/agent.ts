import { existsSync, watch } from 'node:fs';
import { join } from 'node:path';
import type { ElectedData } from '../../contract/recovery.js';
import type { AgentContext } from './agent-context.js';
import { mayAdmitClients } from './clients/decide/client-admission.js';
import { publishTerm } from './clients/term-file.js';
import { Periodic } from './common/periodic.js';
import { listenHostOf } from './config/agent-settings.js';
import { takeSwitchoverRequest } from './election/switchover-request.js';
import { STATE_FILE } from './engine/state-file.js';
import { GatewayMonitor } from './health/gateway-monitor.js';
import type { BackgroundTasks } from './loop/background-tasks.js';
import type { Decision } from './loop/decide/agent.js';
import type { Memory } from './loop/decide/memory.js';
import type { DriverHost, HostOrder, MutableObservedState } from './loop/drive/driver.js';
import { AgentParts } from './loop/parts.js';
import type { EpochRecord } from './protocol/state.js';
import type { IncarnationEndpoint } from './receiving/incarnation.js';
import { Counters } from './report/counters.js';
import type { WaitTracker } from './report/log.js';
import { type AgentEvent, event } from './state/events.js';
import type { AgentReport, ObservedState } from './state/observed-state.js';
import { FAILED_SAVE_DELAY_MS } from './state/orders.js';
import type { SavedMemory } from './state/saved-memory.js';
import { freshInfo, MAX_OBSERVATION_AGE_MS, runningInfo } from './state/views.js';

/** How often the pod's memory volume is checked although inotify reports its changes, in case an event is lost. */
const FILE_CHECK_INTERVAL_MS = 10_000;
/**
 * How often the pod's memory volume is polled if inotify is unavailable. Polling can delay the detection of a crash by
 * this long.
 */
const FILE_POLL_MS = 100;

/** The agent of one pod. It hosts the main loop (`Driver`) on real sockets, files and timers, which `AgentParts` creates. */
export class Agent implements DriverHost {
  readonly clock: AgentContext['clock'];
  readonly counters = new Counters();
  readonly tasks: BackgroundTasks;
  /** The time of the last decision, by `Clock.realNow()`. */
  decidedAt = -Infinity;
  electedWith?: ElectedData;
  private readonly parts: AgentParts;
  private readonly driver: AgentParts['driver'];
  gateway?: GatewayMonitor;
  /** The passwords that were valid when the agent last gave the server its role. */
  private rolePasswords?: string;
  private fileCheck = new Periodic(FILE_CHECK_INTERVAL_MS);
  private stalledAt?: number;
  private timer?: NodeJS.Timeout;

  /**
   * @param context the shared settings and services. `context.changed` must call this agent's `changed()`.
   * @param whenDecided called after every pass of the decision loop
   */
  constructor(
    readonly context: AgentContext,
    waiting: WaitTracker,
    private readonly whenDecided: () => void,
  ) {
    this.clock = context.clock;
    this.parts = new AgentParts(
      context,
      this,
      waiting,
      () => this.filesChanged(),
      () => this.gateway?.fsyncs === true,
    );
    this.driver = this.parts.driver;
    this.tasks = this.parts.tasks;
  }

  get observed(): ObservedState {
    return this.driver.observed;
  }

  get memory(): Memory {
    return this.driver.memory;
  }

  get decision(): Decision | undefined {
    return this.driver.decision;
  }

  get incarnation(): IncarnationEndpoint | undefined {
    const { incarnation: driver } = this.driver;
    return driver && { driver, passwords: this.context.passwords };
  }

  /**
   * Whether the agent may forward client connections to the server or the Sentinel. Connections pass through the agent
   * only while TLS is being turned on or off.
   */
  mayAdmitClients(part: 'redis' | 'sentinel'): boolean {
    if (part === 'sentinel') return this.observed.sentinel.state === 'running';
    return mayAdmitClients(this.observed, this.parts.lifecycle.hasStarted, this.stalledAt);
  }

  /** Records that the agent's process was stalled for long enough that a failover may have happened in the meantime. */
  stalled(): void {
    this.stalledAt = this.clock.now();
    this.changed();
  }

  /** Starts the main loop. Rejects if the port for the other agents cannot be opened. */
  async start(): Promise<void> {
    const { hasServer, bind, local: host, gatewayPort: port } = this.context.settings;
    if (port !== undefined) this.gateway = new GatewayMonitor(this.context, { host, port });
    publishTerm(this.context.settings.runDir, this.observed.epochRecord);
    // Otherwise, the next election would open the file while clients are waiting.
    if (this.observed.epochRecord)
      this.parts.executor.enqueueWrite('open-record', () => this.parts.recordFile.prepare());
    this.parts.dropStagedFiles();
    this.parts.peerNetwork.start();
    this.watchFiles();
    this.driver.runOnce();
    if (hasServer) await this.parts.peerNetwork.listen(listenHostOf(bind));
  }

  /** Completes the work on the volume that follows the server's exit. Never rejects. */
  stop(): Promise<void> {
    return this.parts.restartSnapshot
      .finish()
      .catch(({ message }: Error) => this.log(event('snapshot-skipped', {}, message)));
  }

  /**
   * Watches the pod's memory volume for changes. Falls back to polling if inotify fails, because other pods can use up
   * the node's inotify instances.
   */
  private watchFiles(): void {
    const { settings, log } = this.context;
    const poll = ({ message }: Error) => {
      log(event('polling-files', {}, message));
      this.fileCheck = new Periodic(FILE_POLL_MS);
    };
    try {
      watch(settings.runDir, { persistent: false }, (_, name) => {
        // Only the agent itself writes its state file.
        if (!name?.startsWith(STATE_FILE)) this.filesChanged();
      }).on('error', poll);
    } catch (error) {
      poll(error as Error);
    }
  }

  private filesChanged(): void {
    this.fileCheck.makeDue();
    this.changed();
  }

  changed(): void {
    this.driver.changed();
  }

  // The following methods implement `DriverHost` for the driver.

  defer(run: () => void): void {
    setImmediate(run);
  }

  sleep(ms: number, run: () => void): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(run, Math.ceil(ms));
  }

  observe(observed: MutableObservedState, now: number): number {
    if (this.fileCheck.startIfDue(now)) this.pollFiles(observed, now);
    this.parts.promotionRequest.review(observed, this.memory.member.report);
    observed.override = this.parts.overrideRequest.review(observed, this.memory.member.report);
    const due = Math.min(this.fileCheck.due, this.parts.peerNetwork.tick(now), this.tasks.tick(now));
    // The role of a master, or of a replica that the Sentinels may promote, includes the passwords of its replicas.
    const passwords = `${this.context.passwords.used} ${this.context.passwords.accepted}`;
    const kind = this.memory.member.role.role?.kind;
    const admitsReplicas = kind === 'leader' || (kind === 'follower' && !observed.plan.isDurable);
    if (passwords !== this.rolePasswords && admitsReplicas) this.driver.reapply('role');
    this.rolePasswords = passwords;
    if (kind === 'follower' && !runningInfo(observed)?.linkUp && this.parts.roles.isLoginOutdated)
      this.driver.reapply('role');
    observed.wallClockOffset = this.clock.wallClockOffset() ?? observed.wallClockOffset;
    observed.sentinelCpu = this.parts.transport.sentinels.cpu;
    observed.data = this.parts.lifecycle.data;
    observed.sentinelState = this.parts.lifecycle.sentinelState;
    const gatewayDownAt = this.gateway?.downAt ?? Infinity;
    observed.isGatewayDown = now >= gatewayDownAt;
    return observed.isGatewayDown ? due : Math.min(due, gatewayDownAt);
  }

  execute(order: HostOrder): void {
    this.parts.executor.execute(order);
  }

  saveRecord(record: EpochRecord, done: (isSaved: boolean) => void): void {
    this.parts.executor.enqueueWrite('save-record', async () => {
      try {
        await this.parts.guard.beforeRecord(record);
        publishTerm(this.context.settings.runDir, record);
        await this.parts.recordFile.write(record);
      } catch (error) {
        setTimeout(() => done(false), FAILED_SAVE_DELAY_MS);
        throw error;
      }
      const { epoch, master, forcedIn } = record.term;
      if (master === this.context.plan.ordinal && epoch !== this.observed.epochRecord?.term.epoch)
        this.electedWith = {
          epoch,
          forcedIn,
          keys: runningInfo(this.observed)?.keys,
          stream: record.joinedWith?.position.stream,
        };
      done(true);
    });
  }

  publish(report: AgentReport): void {
    this.parts.peerNetwork.publish({ ...report, isDurable: this.context.plan.isDurable });
  }

  persist(saved: SavedMemory, observed: ObservedState): void {
    this.parts.lifecycle.saveState(saved, observed);
  }

  log(event: AgentEvent): void {
    this.context.log(event);
    this.counters.count(event);
    if (event.name === 'order-accepted' && event.fields.order === 'replace') this.parts.guard.allowReplacement();
  }

  decided(): void {
    const { observed } = this;
    this.decidedAt = observed.realNow;
    if (observed.plan.hasServer) {
      const seen = observed.servers.get(observed.plan.me);
      this.counters.silence(seen?.pendingSince, observed.now);
      this.counters.role(freshInfo(seen, observed.now - MAX_OBSERVATION_AGE_MS)?.role);
    }
    this.parts.guard.review();
    if (this.memory.member.report) this.parts.receivedRecorder.update(this.memory.member.report);
    this.whenDecided();
  }

  private pollFiles(observed: MutableObservedState, now: number): void {
    const { runDir } = this.context.settings;
    this.parts.lifecycle.poll(now);
    const asked = existsSync(join(runDir, 'hand-over.asked'));
    observed.stopRequestedAt = asked ? (observed.stopRequestedAt ?? now) : undefined;
    observed.switchover = takeSwitchoverRequest(runDir, observed.realNow) ?? observed.switchover;
    observed.promoteOrdered = existsSync(join(runDir, 'promote'));
    this.parts.overrideRequest.poll();
  }
}
