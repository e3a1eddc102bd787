import type { PasswordStatus } from '../../../contract/agent-status.js';
import { ReadAdmission } from '../clients/read-admission.js';
import { RelayAccessWriter } from '../clients/relay-access.js';
import type { RespQuery } from '../connections/resp-connection.js';
import { sentinelEvents } from '../connections/subscription.js';
import type { TaskContext } from '../connections/task-context.js';
import { ExporterPasswords } from '../credentials/exporter-passwords.js';
import { PasswordRotation } from '../credentials/password-rotation.js';
import { UserUpdates } from '../credentials/user-updates.js';
import { ExitWatch } from '../engine/exit-watch.js';
import { SnapshotConversion } from '../engine/snapshot-conversion.js';
import { ClockSkewMonitor } from '../health/clock-skew.js';
import { MemoryLimitMonitor } from '../health/memory-limit.js';
import { WorkloadMonitor } from '../health/workload.js';
import { AddressRepair } from '../peers/address-repair.js';
import { hasAddressChanged } from '../peers/dns.js';
import { StaleEntriesDriver } from '../sentinel/drive/stale-entries.js';
import type { SentinelOrders } from '../sentinel/sentinel-orders.js';
import { LocalSentinelEntries } from '../sentinel/stale-entries.js';
import { Defragmentation } from '../settings/defragmentation.js';
import { FragmentationGuard } from '../settings/fragmentation-guard.js';
import { SettingsGuard } from '../settings/settings-guard.js';
import type { AgentEvent } from '../state/events.js';
import type { RequestRestart } from '../state/observed-state.js';
import { hasDiscardedData } from '../state/position.js';
import { MAX_OBSERVATION_AGE_MS, reportedMaster, runningInfo } from '../state/views.js';
import { CertificateRenewal } from '../tls/certificate-renewal.js';
import { awaitsElection } from './decide/agent.js';
import type { Driver } from './drive/driver.js';
import type { Executor } from './executor.js';
import type { Lifecycle } from './lifecycle.js';

/** A periodic task that runs alongside the decision loop. */
interface PeriodicTask {
  /** Does any work that is due, and returns the time of the next run. */
  tick(now: number): number;
}

/** The parts of the agent that the tasks use. */
interface TaskDependencies {
  readonly driver: Driver<RespQuery>;
  readonly lifecycle: Lifecycle;
  readonly executor: Executor;
  readonly sentinelOrders: SentinelOrders;
  /** Whether the relay fsyncs the server's append-only file. */
  relayFsyncs(): boolean;
  /** Logs an event, and counts it for the metrics. */
  readonly log: (event: AgentEvent) => void;
}

/** The rotations, monitors and repairs that run alongside the decision loop. Each pod has only those that it needs. */
export class BackgroundTasks implements PeriodicTask {
  /** Rotates the internal password. */
  readonly passwordRotation: PasswordRotation;
  /** Puts renewed certificates into use. Undefined without TLS. */
  readonly renewal?: CertificateRenewal;
  /** Repairs a Sentinel that has stale votes or stale peers. Undefined in a pod without a Sentinel. */
  readonly staleEntries?: StaleEntriesDriver;
  /** Measures clock skew. Undefined in a pod without a server. */
  readonly clockSkew?: ClockSkewMonitor;
  /** Watches the server's memory limit. Undefined in a pod without a server. */
  readonly memoryLimit?: MemoryLimitMonitor;
  /** Keeps fragmented servers below their memory limit. Undefined in a pod without a server. */
  readonly fragmentationGuard?: FragmentationGuard;
  /** Reads the server's memory, clients and traffic. Undefined in a pod without a server. */
  readonly workload?: WorkloadMonitor;
  /** Applies changes of the applications' users and their passwords. */
  readonly userUpdates: UserUpdates;
  readonly settingsGuard: SettingsGuard;
  private readonly driver: Driver<RespQuery>;
  private readonly tasks: readonly PeriodicTask[];

  constructor(context: TaskContext, parts: TaskDependencies) {
    const { settings, plan, tlsStore, passwords, transport, log } = context;
    const { driver, lifecycle, executor, sentinelOrders } = parts;
    const { redis, volume } = lifecycle;
    this.driver = driver;
    this.passwordRotation = new PasswordRotation(context, sentinelOrders);
    const requestRestartFor =
      (task: string): RequestRestart =>
      (reason, seenAt) =>
        driver.requestRestart(task, reason, seenAt);
    this.renewal = tlsStore && new CertificateRenewal(context, tlsStore, requestRestartFor('tls'));
    this.userUpdates = new UserUpdates(context, (job) => executor.enqueueWrite('save-rules', job));
    if (plan.hasSentinel)
      this.staleEntries = new StaleEntriesDriver(new LocalSentinelEntries(context, requestRestartFor('entries')));
    if (plan.hasServer) {
      this.clockSkew = new ClockSkewMonitor(context, transport.servers);
      this.memoryLimit = new MemoryLimitMonitor(context, settings.memory, redis);
      this.fragmentationGuard = new FragmentationGuard(context);
      this.workload = new WorkloadMonitor(
        context,
        () => this.shouldAcceptWrites,
        () => this.userUpdates.serverUpdate,
      );
    }
    this.settingsGuard = new SettingsGuard(context, {
      requestRestart: requestRestartFor('settings'),
      downAfter: () => (driver.memory.downAfter.isConfirmed ? driver.memory.downAfter.ms : undefined),
      wasWritable: () => {
        if (runningInfo(driver.observed)?.role === 'replica') driver.observed.divergedRun = driver.observed.server.run;
      },
      followerRole: () => {
        const { report } = driver.memory.member;
        const { role, pending } = driver.memory.member.role;
        return report?.hasCaughtUp && pending === undefined && role?.kind === 'follower' ? role : undefined;
      },
      isFsyncLeftToRelay: () => {
        const { role } = driver.memory.member.role;
        return role?.kind === 'leader' && role.isWritable && parts.relayFsyncs();
      },
      reapply: (control) => driver.reapply(control),
      overridesAof: () => volume.isConverting || this.mayLackData,
      log: parts.log,
    });
    const tasks: (PeriodicTask | undefined | false)[] = [
      sentinelEvents(context, () => driver.peers.expireNearest()),
      this.passwordRotation,
      this.userUpdates,
      new ExporterPasswords(settings, passwords, log),
      this.renewal,
      settings.gatewayPort !== undefined && new RelayAccessWriter(context),
      this.staleEntries,
      this.clockSkew,
      this.memoryLimit,
      plan.hasServer && new Defragmentation(context),
      this.fragmentationGuard,
      this.workload,
      plan.hasServer && new ExitWatch(redis, settings.memory, () => driver.memory.saved.seenAsMaster),
      this.settingsGuard,
      plan.hasServer && new ReadAdmission(context, () => driver.memory.member.role.role?.kind === 'leader'),
      settings.snapshots &&
        new SnapshotConversion(context, volume, (job) => executor.enqueueWrite('convert-data', job)),
      hasAddressChanged(settings.runDir) &&
        new AddressRepair(context, {
          isChangingMaster: () => this.isChangingMaster,
          requestRestart: requestRestartFor('addresses'),
          reapplyRole: () => driver.reapply('role'),
        }),
    ];
    this.tasks = tasks.filter((task) => !!task);
  }

  /** The rotation state of each password, for the status report. */
  get passwordStates(): Readonly<Record<string, PasswordStatus>> {
    return Object.fromEntries([['internal users', this.passwordRotation.status], ...this.userUpdates.states]);
  }

  tick(now: number): number {
    let due = Infinity;
    for (const task of this.tasks) due = Math.min(due, task.tick(now));
    return due;
  }

  private get shouldAcceptWrites(): boolean {
    const { switchover, member } = this.driver.memory;
    const isPaused = switchover.current !== undefined || member.isDeposed;
    return runningInfo(this.driver.observed)?.role === 'master' && !isPaused;
  }

  /** Whether enabling the AOF now could replace the file with incomplete data. */
  private get mayLackData(): boolean {
    const { observed, memory } = this.driver;
    return memory.saved.restart !== undefined || !runningInfo(observed) || hasDiscardedData(observed);
  }

  private get isChangingMaster(): boolean {
    const { observed, memory } = this.driver;
    const { failoverInProgress } = reportedMaster(observed, observed.now - MAX_OBSERVATION_AGE_MS);
    return failoverInProgress || memory.switchover.current !== undefined || awaitsElection(memory);
  }
}
