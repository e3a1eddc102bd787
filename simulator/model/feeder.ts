import type { IncarnationStatus, OrderReply, ReceiveOrder } from '../../src/contract/receiving.js';
import type { AgentPod, AgentWorld } from './agent-process.js';
import type { FedReplica } from './feed.js';
import { requestAgent } from './incarnation.js';
import { Random } from './random.js';
import { ForeignServer, type ServerWorld } from './server.js';
import { SimulatedVolume } from './volume.js';

const STEP_MS = 300;
const ORDER_TIMEOUT_MS = 5000;
const WRITE_EVERY_MS = 100;
const WRITE_BYTES = 60;
const SOURCE = 'the-source';

type FeederWorld = ServerWorld & AgentWorld & { readonly receivingChecks?: { readonly isPromoted: boolean } };

/**
 * The external master from which the head of the topology loads data. This master takes no part in elections, and
 * accepts any password.
 */
class FeedServer extends ForeignServer {
  /** Called whenever a server requests data. */
  onSync?: (replica: FedReplica) => void;

  override syncAsked(replica: FedReplica, link: number, replicationId: number, offset: number): void {
    this.onSync?.(replica);
    super.syncAsked(replica, link, replicationId, offset);
  }
}

/**
 * A simulated migration. It loads data from a source into the topology, pauses the source, and then orders the topology
 * to become writable (`promote`).
 *
 * To test the agents, it also misbehaves as badly as an authenticated client can: it sends `promote` without checking
 * offsets, replays old orders, and keeps trying to load data after the promotion.
 */
export class Feeder {
  readonly server: FeedServer;
  /** Listeners that are called whenever this migration sends a new `promote` order. */
  readonly onPromote: (() => void)[] = [];
  private readonly random: Random;
  private readonly cutoverAt: number;
  private readonly sent: ReceiveOrder[] = [];
  /**
   * The one-time token (nonce) that the head's agent returned with the last accepted order.
   *
   * If the agent later reports a different nonce, its state may have changed. The migration then repeats the `attach`
   * order, which connects the head to the source.
   */
  private nonce?: string;
  private isSourcePaused = false;
  /** The ordinal of the server that this migration takes for the head. */
  private head = 0;

  constructor(private readonly world: FeederWorld) {
    const { seed } = world.setting;
    this.random = new Random(seed, 'feeder');
    this.cutoverAt = this.random.between(0, 25_000);
    this.server = new FeedServer(world, 'feeder', this.random);
  }

  begin(): void {
    this.server.start(new SimulatedVolume(), { priority: 0 });
    this.write();
    this.step();
    this.attack();
  }

  private write(): void {
    const { server } = this;
    this.world.events.after(WRITE_EVERY_MS, () => this.write());
    if (this.isSourcePaused) return;
    server.offset += WRITE_BYTES;
    server.count = server.branch.append(server.offset, WRITE_BYTES) + 1;
    server.changed(1);
  }

  private step(): void {
    const next = () => this.world.events.after(STEP_MS, () => this.step());
    const head = this.world.pods[this.head] as AgentPod;
    this.getStatus(head, (status) => {
      this.head = status?.head ?? (this.head + 1) % this.world.servers.length;
      const order = status?.head === head.host ? this.nextOrder(status) : undefined;
      if (!order) return void next();
      if (order.order === 'promote') {
        this.isSourcePaused = true;
        for (const listener of this.onPromote) listener();
      }
      this.sent.push(order);
      this.send(head, order, (reply) => {
        this.nonce = reply?.refusal === undefined ? reply?.nonce : undefined;
        // Resume the source only after a later order was accepted. Until then, an earlier `promote` could still
        // succeed.
        if (reply?.phase === 'receiving' && reply.refusal === undefined) this.isSourcePaused = false;
        next();
      });
    });
  }

  private nextOrder({ id = '', nonce, phase, attached, load }: IncarnationStatus): ReceiveOrder | undefined {
    const { servers, events } = this.world;
    if (phase !== 'receiving') return undefined;
    if (nonce !== this.nonce || !attached)
      return { id, nonce, order: 'attach', host: 'feeder', port: 1, source: SOURCE };
    // Wait until the append-only files are complete. This is the only check that the agents do not make themselves.
    if (servers.some(({ file, link }) => file.rewriting || link.state === 'loading')) return undefined;
    if (load?.state !== 'complete') return { id, nonce, order: 'record', load: { source: SOURCE, state: 'complete' } };
    return events.now < this.cutoverAt ? undefined : { id, nonce, order: 'promote', offset: this.server.offset };
  }

  private attack(): void {
    const { world, random, sent } = this;
    world.events.after(random.between(100, 1500), () => this.attack());
    const pod = random.chance(0.7) ? (world.pods[this.head] as AgentPod) : random.pick(world.pods);
    if (sent.length > 0) this.send(pod, random.pick(sent), () => {});
    if (!world.receivingChecks?.isPromoted) return;
    this.getStatus(pod, (status) => {
      if (!status || !world.receivingChecks?.isPromoted) return;
      const { id = '', nonce } = status;
      this.send(pod, { id, nonce, order: 'attach', host: 'feeder', port: 1, source: SOURCE, discard: true }, () => {});
    });
  }

  private getStatus(to: AgentPod, done: (status?: IncarnationStatus) => void): void {
    requestAgent<IncarnationStatus>(this.world, {
      from: this.server.host,
      to,
      timeoutMs: ORDER_TIMEOUT_MS,
      handle: (agent, reply) => reply(agent.driver.incarnation?.status),
      done,
    });
  }

  private send(to: AgentPod, order: ReceiveOrder, done: (reply?: OrderReply) => void): void {
    requestAgent<OrderReply>(this.world, {
      from: this.server.host,
      to,
      timeoutMs: ORDER_TIMEOUT_MS,
      handle: (agent, reply) => agent.driver.incarnation?.submit(order, reply),
      done,
    });
  }
}
