import type { MigrationSide, MoverCommand, MoverEvent } from '../../contract/mover.js';
import { FeederPod } from '../shared/feeder-pod.js';
import type { Kubectl } from '../shared/kubectl.js';
import { containersOf, type Workload } from '../shared/kubernetes.js';

/** The mover of a topology in a cluster. */
export class MoverPod {
  readonly namespace: string;
  /** Whether the topology has `migrateFrom` or `migrateTo`. */
  readonly direction: 'from' | 'to';
  /** The host names by which the mover reaches the external Redis. */
  readonly externalHosts: readonly string[];

  static async find(kubectl: Kubectl, topology: string): Promise<MoverPod> {
    const pod = new FeederPod(kubectl, topology, 'mover');
    const deployment = await pod.deployment();
    if (deployment) return new MoverPod(pod, topology, deployment);
    throw new Error(
      `The topology ${topology} has no mover in this namespace. Add 'migrateFrom' or 'migrateTo', and apply it.`,
    );
  }

  private constructor(
    private readonly pod: FeederPod,
    readonly topology: string,
    { metadata, spec }: Workload,
  ) {
    const variables = containersOf(spec.template.spec).flatMap(({ env }) => env ?? []);
    const value = (name: string) => variables.find((variable) => variable.name === name)?.value;
    this.namespace = metadata.namespace ?? 'default';
    this.direction = value('DIRECTION') === 'to' ? 'to' : 'from';
    const addresses = value('EXTERNAL_SERVER') ?? value('EXTERNAL_SENTINELS') ?? '';
    this.externalHosts = addresses.split(',').map((address) => address.replace(/:\d+$/, ''));
  }

  /** Names a side for people. */
  describe(side: MigrationSide): string {
    const isTopology = (side === 'target') === (this.direction === 'from');
    return isTopology ? `the topology ${this.topology}` : `the Redis at ${this.externalHosts[0]}`;
  }

  /** Returns the side that accepts writes, or undefined if the mover cannot be reached or cannot determine it. */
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
    // A comparison takes as long as the data needs, and a cutover may first wait for the copy to catch up.
    const timeout = command.command === 'check' ? Number.POSITIVE_INFINITY : isCutover ? 180_000 : undefined;
    const undisturbed = isCutover || command.command === 'disconnect-clients';
    await this.pod.send(command, onEvent, { timeout, undisturbed });
  }
}
