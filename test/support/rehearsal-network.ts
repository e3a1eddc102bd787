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
  /** The packets that a path with a wrong MTU drops. */
  large: 'meta length > 1400',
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
  /** The percentage of those packets that is selected at random, as a whole number. @default 100 */
  readonly percent?: number;
}

/** Whether this process can use `RehearsalNetwork`, which needs root and nftables. */
export function canDropPackets(): boolean {
  return spawnSync('nft', ['list', 'tables']).status === 0;
}

/** Returns the names of the containers in each server pod. */
export function containersOf(rehearsal: Rehearsal): ContainerName[] {
  return CONTAINERS.filter((name) => rehearsal.servers.every((pod) => rehearsal.hasContainer(pod, name)));
}

/**
 * Drops packets between the pods of a rehearsal. The rules match only that rehearsal's loopback addresses.
 *
 * All local connections come from 127.0.0.1. To tell them apart, each container runs with its own group ID, which nftables
 * copies to the connection's mark. Create the network before starting the pods, and do not call `replacePod`.
 */
export class RehearsalNetwork {
  /** A number below 2^15 that no other running rehearsal has. It is derived from the addresses. */
  readonly id: number;
  private readonly table: string;
  private readonly rules = new Set<readonly string[]>();
  private readonly cancelCleanup = onExit(() => this.close());

  constructor(private readonly rehearsal: Rehearsal) {
    const addresses = rehearsal.servers.map(rehearsal.endpoints.addressOf);
    this.id = Buffer.from(String(addresses[0]).split('.').map(Number)).readUInt16BE(1);
    this.table = `ip rehearsal-${addresses[0]}`;
    for (const pod of rehearsal.servers) {
      for (const name of containersOf(rehearsal)) {
        const group = `--regid=${this.groupsOf([pod], name)}`;
        rehearsal.container(pod, name).plan.command.unshift('setpriv', group, '--clear-groups');
      }
    }
    const marks = this.groupsOf(rehearsal.servers).map((group) => `${group} : ${group}`);
    nft([
      `add table ${this.table}`,
      `add chain ${this.table} marks { type filter hook output priority 0; }`,
      `add rule ${this.table} marks ip daddr { ${addresses} } ct state new ct mark set meta skgid map { ${marks} }`,
      // Packets get the size that they have on Ethernet, instead of up to 64 KiB.
      `add rule ${this.table} marks ct original ip daddr { ${addresses} } tcp flags syn tcp option maxseg size set 1460`,
      // A drop in the output hook would return an error to the sender. The priority puts the chain before iptables.
      `add chain ${this.table} faults { type filter hook input priority -1; }`,
    ]);
  }

  /** Drops this traffic until the returned function is called. */
  drop(...traffic: Traffic[]): () => void {
    return this.add(traffic, 'drop');
  }

  /** Sets the netfilter mark of this traffic's packets until the returned function is called. */
  mark(traffic: readonly Traffic[], mark: number): () => void {
    return this.add(traffic, `meta mark set ${mark}`);
  }

  /** Selects the connections between a pod and the other pods, in both directions. */
  linksOf(pod: string, only: Omit<Traffic, 'from' | 'to'> = {}): Traffic[] {
    const others = this.rehearsal.servers.filter((other) => other !== pod);
    return [{ ...only, from: others, to: pod }, ...others.map((to) => ({ ...only, from: [pod], to }))];
  }

  close(): void {
    this.cancelCleanup();
    nft([`delete table ${this.table}`]);
  }

  private add(traffic: readonly Traffic[], action: string): () => void {
    const rules = traffic.map((one) => `add rule ${this.table} faults ${this.matchOf(one)} ${action}`);
    const apply = () => nft([`flush chain ${this.table} faults`, ...[...this.rules].flat()]);
    this.rules.add(rules);
    apply();
    return () => {
      this.rules.delete(rules);
      apply();
    };
  }

  private matchOf({ from, container, to, port, packets = 'all', percent = 100 }: Traffic): string {
    const source = from ? `{ ${this.groupsOf(from, container)} }` : `!= { ${this.groupsOf([to])} }`;
    const address = `ct original ip daddr ${this.rehearsal.endpoints.addressOf(to)}`;
    const target = port === undefined ? address : `${address} meta l4proto tcp ct original proto-dst ${port}`;
    const sample = percent < 100 ? `numgen random mod 100 < ${percent}` : '';
    return `ct mark ${source} ${target} ${PACKETS[packets]} ${sample}`;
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
