import { checkVersion, type LogEvent, parseLogLine } from '../../contract/log.js';
import type { MigrationSide, MoverCommand, MoverEvent } from '../../contract/mover.js';
import { objectNames } from '../../contract/names.js';
import { BRIDGE_PROGRAM, MOVER_PROGRAM } from '../../contract/paths.js';
import { type BridgeCommand, type BridgeEvent, type BridgeStatus, SITE_STATUS_VERSION } from '../../contract/site.js';
import { contextOf } from './confirm.js';
import type { Kubectl, RunOptions } from './kubectl.js';
import { containersOf, variableOf, type Workload } from './kubernetes.js';

const PROGRAMS = { mover: MOVER_PROGRAM, bridge: BRIDGE_PROGRAM };

/**
 * Runs commands with `kubectl exec` in a pod that copies data to or from a topology. That pod is either the mover (for
 * migrations) or the bridge (for disaster recovery).
 */
class FeederPod {
  private readonly name: string;

  constructor(
    private readonly kubectl: Kubectl,
    topology: string,
    private readonly component: keyof typeof PROGRAMS,
  ) {
    this.name = objectNames(topology)[component];
  }

  async deployment(): Promise<Workload | undefined> {
    const text = await this.kubectl.run(['get', 'deployment', this.name, '-o', 'json', '--ignore-not-found']);
    return text.trim() === '' ? undefined : JSON.parse(text);
  }

  /** Runs a command in the pod's container. Throws if the command fails. */
  async send<Event extends LogEvent>(
    command: object,
    onEvent: (event: Event) => void,
    options: RunOptions,
  ): Promise<void> {
    const { name, component } = this;
    let failure: string | undefined;
    const onLine = (line: string) => {
      const event = parseLogLine<Event>(line);
      if (event?.event === 'failed') failure = event.message;
      else if (event && event.event !== 'done') onEvent(event);
    };
    const program = ['node', PROGRAMS[component], JSON.stringify(command)];
    const args = ['exec', `deployment/${name}`, '-c', component, '--', ...program];
    const { code, stderr } = await this.kubectl.attempt(args, { ...options, onLine });
    if (code !== 0) throw new Error(failure ?? `The connection to the ${component} was lost. ${stderr.trim()}`.trim());
  }
}

/** A client for the bridge, the pod that connects a topology to its disaster recovery peer (`standbyOf`). */
export interface SiteBridge {
  status(): Promise<BridgeStatus>;
  /** Runs a command in the bridge and passes its log events to `onEvent`. Throws if the command fails. */
  send(command: BridgeCommand, onEvent: (event: BridgeEvent) => void, options?: RunOptions): Promise<void>;
}

/** Sends commands with `kubectl exec` to the bridge, the pod that connects a topology to its `standbyOf` peer. */
export class BridgePod implements SiteBridge {
  private readonly pod: FeederPod;

  constructor(
    private readonly kubectl: Kubectl,
    private readonly topology: string,
  ) {
    this.pod = new FeederPod(kubectl, topology, 'bridge');
  }

  /** Formats the topology's name, kubectl context and namespace. Throws if the topology has no bridge pod. */
  async describe(): Promise<string> {
    const { kubectl, topology } = this;
    const [context, found] = await Promise.all([contextOf(kubectl), this.pod.deployment()]);
    if (found) return `${topology} (context ${context}, namespace ${found.metadata.namespace})`;
    throw new Error(
      `The topology ${topology} has no bridge (the pod that replicates between sites) in the context ${context}. Check the namespace, or add 'standbyOf'.`,
    );
  }

  async status(options?: RunOptions): Promise<BridgeStatus> {
    let status: BridgeStatus | undefined;
    const onEvent = (event: BridgeEvent) => {
      if (event.event === 'status') status = event.status;
    };
    await this.send({ command: 'status' }, onEvent, options);
    if (!status) throw new Error('The bridge has not reported its status.');
    return checkVersion(status, SITE_STATUS_VERSION);
  }

  async send(command: BridgeCommand, onEvent: (event: BridgeEvent) => void, options: RunOptions = {}): Promise<void> {
    await this.pod.send(command, onEvent, { timeout: 60_000, ...options });
  }
}

export function progressTo(report: (line: string) => void): (event: BridgeEvent) => void {
  return ({ event, message }) => {
    if (event === 'progress') report(message);
  };
}

/** Sends commands with `kubectl exec` to the mover, the pod that copies a topology's data during a migration. */
export class MoverPod {
  readonly namespace: string;
  /** The direction of the migration: `'from'` if the topology sets `migrateFrom`, or `'to'` if it sets `migrateTo`. */
  readonly direction: 'from' | 'to';
  /** The host names of the Redis installation outside the topology, as set in `migrateFrom` or `migrateTo`. */
  readonly externalHosts: readonly string[];

  static async find(kubectl: Kubectl, topology: string): Promise<MoverPod> {
    const pod = new FeederPod(kubectl, topology, 'mover');
    const deployment = await pod.deployment();
    if (deployment) return new MoverPod(pod, topology, deployment);
    throw new Error(
      `The topology ${topology} has no mover (the migration's pod) in this namespace. Add 'migrateFrom' or 'migrateTo', and apply it.`,
    );
  }

  private constructor(
    private readonly pod: FeederPod,
    readonly topology: string,
    { metadata, spec }: Workload,
  ) {
    const value = (name: string) => variableOf(containersOf(spec.template.spec), name);
    this.namespace = metadata.namespace ?? 'default';
    this.direction = value('DIRECTION') === 'to' ? 'to' : 'from';
    const addresses = value('EXTERNAL_SERVER') ?? value('EXTERNAL_SENTINELS') ?? '';
    this.externalHosts = addresses.split(',').map((address) => address.replace(/:\d+$/, ''));
  }

  /** Names the migration's source or target for use in a message: "the topology NAME" or "the Redis at HOST". */
  describe(side: MigrationSide): string {
    return this.isTopology(side) ? `the topology ${this.topology}` : `the Redis at ${this.externalHosts[0]}`;
  }

  isTopology(side: MigrationSide): boolean {
    return (side === 'target') === (this.direction === 'from');
  }

  /**
   * Returns the side of the migration that accepts writes. Undefined if the migration pod is unreachable or cannot
   * determine the side.
   */
  async writer(): Promise<MigrationSide | undefined> {
    let writer: MigrationSide | undefined;
    const onEvent = (event: MoverEvent) => {
      if (event.event === 'writer') writer = event.writer;
    };
    await this.send({ command: 'writer' }, onEvent).catch(() => {});
    return writer;
  }

  /** Runs a command in the mover's container. Throws if the command fails. */
  async send(command: MoverCommand, onEvent: (event: MoverEvent) => void): Promise<void> {
    const isCutover = command.command === 'cutover';
    // The time to compare or dump the keys depends on the data. A cutover may first wait for the copy to catch up.
    const isUnbounded = ['check', 'dump', 'discard'].includes(command.command);
    const timeout = isUnbounded ? Number.POSITIVE_INFINITY : isCutover ? 180_000 : undefined;
    const uninterruptible = isCutover || command.command === 'disconnect-clients';
    await this.pod.send(command, onEvent, { timeout, uninterruptible });
  }
}
