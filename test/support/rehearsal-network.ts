import { execFileSync, spawnSync } from 'node:child_process';
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { onExit } from '../../src/cli/shared/command.js';

const CONTAINERS = ['redis', 'sentinel', 'agent', 'gateway'] as const;
export type ContainerName = (typeof CONTAINERS)[number];

/** The first group ID for the containers. It is below 65,536, so that it also exists in a user namespace. */
const FIRST_GROUP = 61_000;

const PACKETS = {
  all: '',
  /** Only new connections fail. */
  handshakes: 'tcp flags & (syn | ack) == syn',
  /** The packets from the listening side that are longer than a bare TCP acknowledgement. */
  'reply data': 'ct direction reply meta length > 52',
} as const;

/** Selects packets by the connection that they belong to. */
export interface Traffic {
  /** The pods that opened the connections. @default - every process except those of the pod `to`, including clients */
  readonly from?: readonly string[];
  /** The container in the pods `from` that opened the connections. @default - all containers */
  readonly container?: ContainerName;
  /** The pod that accepted the connections. */
  readonly to: string;
  /** @default - all ports */
  readonly port?: number;
  /** @default 'all' */
  readonly packets?: keyof typeof PACKETS;
}

/** Whether this process can use `RehearsalNetwork`, which needs root and nftables. */
export function canDropPackets(): boolean {
  return spawnSync('nft', ['list', 'tables']).status === 0;
}

/**
 * Drops packets between the pods of a rehearsal. The rules match only that rehearsal's loopback addresses.
 *
 * All local connections come from 127.0.0.1. To tell them apart, each container runs with its own group ID, which nftables
 * copies to the connection's mark. Create the network before starting the pods, and do not call `replacePod`.
 */
export class RehearsalNetwork {
  private readonly table: string;
  private readonly dropped = new Set<readonly Traffic[]>();
  private readonly cancelCleanup = onExit(() => this.close());

  constructor(private readonly rehearsal: Rehearsal) {
    const addresses = rehearsal.servers.map(rehearsal.endpoints.addressOf);
    this.table = `ip rehearsal-${addresses[0]}`;
    for (const pod of rehearsal.servers) {
      for (const name of CONTAINERS) {
        if (name === 'gateway' && rehearsal.endpoints.frontPort === undefined) continue;
        const group = `--regid=${this.groupsOf([pod], name)}`;
        rehearsal.container(pod, name).plan.command.unshift('setpriv', group, '--clear-groups');
      }
    }
    const marks = this.groupsOf(rehearsal.servers).map((group) => `${group} : ${group}`);
    nft([
      `add table ${this.table}`,
      `add chain ${this.table} marks { type filter hook output priority 0; }`,
      `add rule ${this.table} marks ip daddr { ${addresses} } ct state new ct mark set meta skgid map { ${marks} }`,
      // A drop in the output hook would return an error to the sender.
      `add chain ${this.table} drops { type filter hook input priority 0; }`,
    ]);
  }

  /** Drops this traffic until the returned function is called. */
  drop(...traffic: Traffic[]): () => void {
    this.dropped.add(traffic);
    this.apply();
    return () => {
      this.dropped.delete(traffic);
      this.apply();
    };
  }

  close(): void {
    this.cancelCleanup();
    nft([`delete table ${this.table}`]);
  }

  private apply(): void {
    const rules = [...this.dropped].flat().map(({ from, container, to, port, packets = 'all' }) => {
      const source = from ? `{ ${this.groupsOf(from, container)} }` : `!= { ${this.groupsOf([to])} }`;
      const address = `ct original ip daddr ${this.rehearsal.endpoints.addressOf(to)}`;
      const target = port === undefined ? address : `${address} meta l4proto tcp ct original proto-dst ${port}`;
      return `add rule ${this.table} drops ct mark ${source} ${target} ${PACKETS[packets]} drop`;
    });
    nft([`flush chain ${this.table} drops`, ...rules]);
  }

  private groupsOf(pods: readonly string[], container?: ContainerName): number[] {
    const offsets = container ? [CONTAINERS.indexOf(container)] : [...CONTAINERS.keys()];
    const firstOf = (pod: string) => FIRST_GROUP + CONTAINERS.length * this.rehearsal.servers.indexOf(pod);
    return pods.flatMap((pod) => offsets.map((offset) => firstOf(pod) + offset));
  }
}

/** Runs the commands in one transaction. */
function nft(commands: readonly string[]): void {
  execFileSync('nft', [commands.join('\n')]);
}
