import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import type { AgentContext } from '../agent-context.js';
import { LocalServer } from '../connections/local-server.js';
import type { RespQuery } from '../connections/resp-connection.js';
import { SocketTransport } from '../connections/transport.js';
import { replicaLogin } from '../election/decide/replica-login.js';
import { OverrideRequest, overridePath } from '../election/override-request.js';
import { RoleChanger } from '../election/role-changer.js';
import { SKIPPED_COMMAND } from '../engine/decide/start.js';
import { RestartSnapshot } from '../engine/restart-snapshot.js';
import { PeerNetwork } from '../peers/peer-network.js';
import { PodIncarnation } from '../receiving/incarnation.js';
import { ReceivedRecorder } from '../receiving/received-recorder.js';
import { hasSkipped } from '../replication/decide/rejected-commands.js';
import type { WaitTracker } from '../report/log.js';
import { SentinelOrders } from '../sentinel/sentinel-orders.js';
import { event } from '../state/events.js';
import type { Substitute } from '../state/orders.js';
import { activeOverride } from '../state/reports.js';
import { DataGuard } from '../storage/data-guard.js';
import { flushIncrements } from '../storage/flush-increments.js';
import { RecordFile } from '../storage/record-file.js';
import { hasStagedFiles, removeStagedFiles, useStagedFiles } from '../storage/staged-files.js';
import { VolumeFacts } from '../storage/volume-writes.js';
import { BackgroundTasks } from './background-tasks.js';
import { Driver, type DriverHost } from './drive/driver.js';
import { Engines } from './engines.js';
import { Executor } from './executor.js';
import { Lifecycle } from './lifecycle.js';
import { PromotionRequest } from './promotion-request.js';

/** Creates the parts of a pod's agent, and connects them to each other. */
export class AgentParts {
  readonly promotionRequest: PromotionRequest;
  readonly overrideRequest: OverrideRequest;
  readonly driver: Driver<RespQuery>;
  readonly transport: SocketTransport;
  readonly lifecycle: Lifecycle;
  readonly executor: Executor;
  readonly restartSnapshot: RestartSnapshot;
  readonly roles: RoleChanger;
  readonly guard: DataGuard;
  readonly receivedRecorder: ReceivedRecorder;
  readonly recordFile: RecordFile;
  readonly peerNetwork: PeerNetwork;
  readonly tasks: BackgroundTasks;
  private readonly facts: VolumeFacts;

  /**
   * @param host the environment of the main loop
   * @param filesChanged called when a container's state may have changed
   * @param relayFsyncs whether the relay fsyncs the server's append-only file
   */
  constructor(
    private readonly context: AgentContext,
    private readonly host: DriverHost,
    waiting: WaitTracker,
    filesChanged: () => void,
    relayFsyncs: () => boolean,
  ) {
    const { settings, plan, clock, log } = context;
    this.transport = new SocketTransport(context);
    const { servers, sentinels } = this.transport;
    this.facts = new VolumeFacts(settings.dataDir);
    this.lifecycle = new Lifecycle(
      context,
      this.facts,
      waiting,
      () => this.driver.peers.isLocalConnected,
      filesChanged,
    );
    const { redis, sentinel } = this.lifecycle;
    this.lifecycle.poll(clock.now());
    const savedMemory = this.lifecycle.loadState();
    const { data, sentinelState } = this.lifecycle;
    this.recordFile = new RecordFile(settings.dataDir);
    const observed = {
      agentId: randomBytes(8).toString('hex'),
      epochRecord: this.recordFile.read(),
      server: redis.process,
      sentinel: sentinel.process,
      data,
      sentinelState,
      promoteOrdered: false,
    };
    const incarnation = new PodIncarnation(context, (job) => this.executor.enqueueWrite('save-incarnation', job));
    this.driver = new Driver({ host, plan, transport: this.transport, observed, savedMemory, incarnation });
    const { peers, results } = this.driver;
    const orders = new SentinelOrders(context, sentinels, peers.sentinels, observed.agentId);
    this.roles = new RoleChanger(context, () => replicaLogin(this.driver.observed));
    this.peerNetwork = this.createPeerNetwork();
    const engines = new Engines(
      context,
      redis,
      sentinel,
      (substitute) => this.guard.aroundStart(substitute, () => this.prepareData(substitute)),
      (run) => this.lifecycle.started(run),
    );
    this.restartSnapshot = new RestartSnapshot(context, servers, this.lifecycle);
    this.promotionRequest = new PromotionRequest(settings.runDir, log);
    this.overrideRequest = new OverrideRequest(settings, log, () => this.dropStagedFiles());
    const taskContext = { ...context, transport: this.transport, observed: this.driver.observed };
    this.receivedRecorder = new ReceivedRecorder(taskContext);
    const localServer = new LocalServer(context, servers);
    this.guard = new DataGuard({
      dataDir: settings.dataDir,
      snapshots: settings.snapshots,
      server: localServer,
      observed: () => this.driver.observed,
      log,
      isChosen: () => this.driver.memory.member.report?.isPreparing === true,
    });
    this.executor = new Executor(
      context,
      servers,
      orders,
      engines,
      this.facts,
      results,
      this.roles,
      () => this.lifecycle.readData(),
      (server) => peers.expireServer(server),
      { request: (obstacle) => this.prepareStop(localServer, obstacle) },
      this.guard,
      (writeStamp) => this.tasks.settingsGuard.fsync?.withServerFsync(writeStamp) ?? writeStamp(),
    );
    this.tasks = new BackgroundTasks(taskContext, {
      driver: this.driver,
      lifecycle: this.lifecycle,
      executor: this.executor,
      sentinelOrders: orders,
      relayFsyncs,
      log: (event) => host.log(event),
    });
  }

  /** Puts the data files in place for a start, and returns the directives that the server needs to load them. */
  private async prepareData(substitute: Substitute | undefined): Promise<string[]> {
    const { dataDir } = this.context.settings;
    const { volume, data, needsFullSync } = this.lifecycle;
    const { report } = this.driver.memory.member;
    if (
      activeOverride(this.driver.observed) &&
      report?.isPreparing &&
      report.choice?.isForced &&
      hasStagedFiles(dataDir)
    ) {
      const folder = await useStagedFiles(dataDir, data, report.ballot.epoch);
      if (folder) this.host.log(event('files-kept', { folder }));
    }
    // A crashed master may have left writes that are not on disk, and the new process would report them as fsynced.
    if (this.context.plan.isDurable) await flushIncrements(dataDir);
    const directives = await volume.prepareStart(data, substitute, needsFullSync);
    if (needsFullSync) await this.facts.write('skipped', false);
    return directives;
  }

  /** Requests the snapshot of a planned stop. The last poll can be a second old, so it can lack a skipped command. */
  private async prepareStop(server: LocalServer, obstacle: string | undefined): Promise<void> {
    if (!this.context.settings.persistent) return;
    // A server that does not reply must still be able to stop.
    const info = await server.info().catch(() => undefined);
    const needsFullSync = info !== undefined && hasSkipped(this.driver.memory.rejections, info);
    if (needsFullSync) await this.facts.write('skipped', true);
    await this.restartSnapshot.request(needsFullSync ? SKIPPED_COMMAND : obstacle);
    if (info) await this.guard.refresh();
  }

  /** Deletes the files that `recover` has staged, unless its request is still pending. */
  dropStagedFiles(): void {
    const { runDir, dataDir } = this.context.settings;
    this.executor.enqueueWrite('drop-staged-files', async () => {
      if (!existsSync(overridePath(runDir))) await removeStagedFiles(dataDir);
    });
  }

  private createPeerNetwork(): PeerNetwork {
    const { settings, plan, passwords, endpointOf, tlsStore } = this.context;
    const lower = plan.hasServer ? plan.servers.slice(0, plan.ordinal) : plan.servers;
    return new PeerNetwork({
      topology: `${settings.namespace}/${settings.topology}`,
      port: settings.peerPort,
      tls: tlsStore && {
        context: () => tlsStore.secureContext,
        optionsFor: (ordinal) => endpointOf(lower[ordinal] as string, settings.peerPort).tls,
        acceptsPlaintext: settings.tls?.transition !== undefined,
      },
      hosts: lower.map((address) => endpointOf(address, settings.peerPort).host),
      detectsNodeLoss: plan.detectNodeLoss,
      passwords: () => [passwords.used, ...(passwords.accepted === undefined ? [] : [passwords.accepted])],
      onReport: (report) => this.driver.reportReceived(report),
      onClosed: (ordinal) => this.driver.agentDisconnected(ordinal),
    });
  }
}
