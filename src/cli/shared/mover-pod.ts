import type { MigrationSide, MoverCommand, MoverEvent } from '../../contract/mover.js';
import { FeederPod } from './feeder-pod.js';
import type { Kubectl } from './kubectl.js';
import { containersOf, variableOf, type Workload } from './kubernetes.js';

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
