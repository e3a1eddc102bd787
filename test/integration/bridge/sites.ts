import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished } from 'vitest';
import { switchSites } from '../../../src/cli/promote/run.js';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { SiteBridge } from '../../../src/cli/shared/bridge-pod.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import type { BridgeCommand, BridgeEvent, BridgeState, BridgeStatus } from '../../../src/contract/site.js';
import { Bridge } from '../../../src/programs/bridge/bridge.js';
import { Connection } from '../../../src/redis/connection.js';
import type { Endpoint } from '../../../src/redis/endpoint.js';
import type { Reply } from '../../../src/redis/outcome.js';
import { freePort } from '../../support/free-port.js';
import { asAdmin, feederSettings } from '../../support/logins.js';
import { Link } from '../mover/support/link.js';
import { type AgentContext, rehearsed } from '../topology/support/rehearsed.js';

export const SOON = { timeout: 60_000, interval: 50 };

/** A real topology, with a bridge that runs in this process. */
export class Site implements SiteBridge {
  readonly log: string[] = [];
  /** The values that this site has acknowledged, with the time of each reply. */
  readonly acknowledged = new Map<string, number>();
  private bridge?: { readonly instance: Bridge; readonly stopped: Promise<void> };
  private writer?: { isStopped: boolean; done?: Promise<void> };
  private peer?: () => Endpoint;

  constructor(
    readonly name: string,
    readonly rehearsal: Rehearsal,
    /** The network path to this site's bridge. */
    readonly link: Link,
    private readonly port: number,
  ) {
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') console.log(`The bridge of ${name}:\n${this.log.slice(-40).join('\n')}`);
      await Promise.all([this.stopWriting(), this.stopBridge()]);
    });
  }

  static async create(name: string, props: RedisSentinelProps, context?: AgentContext): Promise<Site> {
    const rehearsal = await rehearsed(
      { allowPlainText: true, standbyOf: { server: 'other.example.com' }, ...props },
      context,
    );
    const port = await freePort();
    return new Site(name, rehearsal, await Link.to({ endpoint: { host: '127.0.0.1', port } }), port);
  }

  connectTo({ link, rehearsal }: Site, password?: string): void {
    this.peer = () => ({ ...link.endpoint, password: password ?? rehearsal.endpoints.internalPassword });
  }

  server(pod: string): Endpoint {
    return asAdmin(this.rehearsal, pod);
  }

  startBridge(): void {
    const settings = feederSettings(this.rehearsal);
    const instance = new Bridge(
      {
        ...settings,
        listener: { host: settings.host, port: this.port, password: settings.topology.password },
        peer: this.peer as () => Endpoint,
      },
      (event) => this.record(event),
    );
    this.bridge = { instance, stopped: instance.run() };
  }

  async stopBridge(): Promise<void> {
    const { bridge } = this;
    this.bridge = undefined;
    bridge?.instance.stop();
    await bridge?.stopped;
  }

  /** Cuts the power of all pods. */
  async crash(): Promise<void> {
    await Promise.all([...this.rehearsal.pods.map((pod) => this.rehearsal.crashPod(pod)), this.stopBridge()]);
  }

  start(): void {
    this.rehearsal.start();
    this.startBridge();
  }

  async status(): Promise<BridgeStatus> {
    if (!this.bridge) throw new Error('The bridge is down.');
    return this.bridge.instance.status;
  }

  async send(command: BridgeCommand, onEvent: (event: BridgeEvent) => void = () => {}): Promise<void> {
    if (!this.bridge || command.command === 'status') throw new Error('The bridge is down.');
    await this.bridge.instance.submit(command, (event) => {
      this.record(event);
      onEvent(event);
    });
  }

  /** Waits for a state. A standby must also have received the writes up to the time of the call. */
  async until(state: BridgeState, text = ''): Promise<void> {
    const since = Date.now();
    const read = async () => {
      const status = await this.status();
      const isCurrent = (status.lagSeconds ?? Number.POSITIVE_INFINITY) * 1000 <= Date.now() - since;
      return { ...status, isCurrent: state !== 'following' || isCurrent };
    };
    await expect.poll(read, SOON).toMatchObject({ state, text: expect.stringContaining(text), isCurrent: true });
  }

  async onMaster(...command: string[]): Promise<Reply> {
    return this.rehearsal.view.redis(await this.rehearsal.healthy(), ...command);
  }

  /** The number of full syncs that the running servers have served. */
  async fullSyncs(): Promise<number> {
    const infos = await Promise.all(this.rehearsal.servers.map((pod) => this.rehearsal.view.info(pod, 'stats')));
    return infos.reduce((sum, info) => sum + Number(info.sync_full), 0);
  }

  /** Keeps writing to any server that accepts it, whatever the Sentinels report. */
  startWriting(): void {
    const writer: NonNullable<Site['writer']> = { isStopped: false };
    const { servers } = this.rehearsal;
    const write = async (pod: string) => {
      let connection = Connection.open(this.server(pod));
      for (let count = 0; !writer.isStopped; count++) {
        if (connection.state === 'closed') connection = Connection.open(this.server(pod));
        const value = `${this.name} ${pod} ${Date.now()} ${count}`;
        const { kind } = await connection.send(['SADD', 'written', value], 2000);
        if (kind === 'reply') this.acknowledged.set(value, Date.now());
        await sleep(kind === 'reply' ? 2 : 20);
      }
      connection.close();
    };
    writer.done = Promise.all(servers.map(write)).then(() => {});
    this.writer = writer;
  }

  async stopWriting(): Promise<void> {
    if (this.writer) this.writer.isStopped = true;
    await this.writer?.done;
  }

  /** Returns the times of the writes that `sites` have acknowledged, and that a server of this site lacks. */
  async missingOn(pod: string, ...sites: Site[]): Promise<number[]> {
    const found = new Set((await this.rehearsal.view.redis(pod, 'SMEMBERS', 'written')) as string[]);
    return sites.flatMap(({ acknowledged }) =>
      [...acknowledged].flatMap(([value, at]) => (found.has(value) ? [] : at)),
    );
  }

  private record({ message }: BridgeEvent): void {
    this.log.push(`${new Date().toISOString()} ${message}`);
  }
}

/** Runs the planned switch of `cdkrs promote`. Returns what it has printed. */
export async function switchTo(target: SiteBridge, source: SiteBridge, timeoutMs = 60_000): Promise<string[]> {
  const lines: string[] = [];
  await switchSites(target, source, { report: (line) => lines.push(line), confirm: async () => {}, timeoutMs });
  return lines;
}

/** Starts two new sites, promotes the first one, and waits until the second one follows it. */
export async function startSites(
  props: RedisSentinelProps = {},
  context?: AgentContext,
): Promise<[east: Site, west: Site]> {
  const [east, west] = await Promise.all([Site.create('east', props, context), Site.create('west', props, context)]);
  east.connectTo(west);
  west.connectTo(east);
  for (const site of [east, west]) site.start();
  await switchTo(east, west);
  await east.onMaster('SET', 'first', 'value');
  await west.until('following');
  for (const pod of west.rehearsal.servers) {
    // An agent raises the priority once its server is in sync.
    await expect
      .poll(() => west.rehearsal.view.info(pod, 'replication'), SOON)
      .toMatchObject({ slave_priority: '100' });
  }
  return [east, west];
}
