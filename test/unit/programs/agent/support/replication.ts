import { OFFSET, type Scene } from './scene.js';

/** Makes the master s0 of a scene accept writes, and replicate them over links of limited bandwidth. */
export class Replication {
  /** The bytes per millisecond that clients write. */
  writeRate = 300;
  /** The bytes per millisecond that reach each replica, starting with s1. */
  linkRates: number[];
  /** Whether the replicas acknowledge once a second. */
  acknowledges = true;
  offset = OFFSET;
  private readonly writes: { readonly at: number; readonly offset: number }[] = [];
  private readonly replicas: { address: string; received: number; offset: number; ackAt: number }[];
  private at: number;

  constructor(private readonly scene: Scene) {
    const { now, plan } = scene;
    this.at = now;
    this.replicas = plan.servers
      .slice(1)
      .map((address) => ({ address, received: OFFSET, offset: OFFSET, ackAt: now - 400 }));
    this.linkRates = this.replicas.map(() => 1e9);
    scene.goesOn = () => this.advance();
  }

  /** The true age of the oldest write that the server with this ordinal lacks, in milliseconds. */
  lagOf(ordinal: number): number {
    const { received = 0 } = this.replicas[ordinal - 1] ?? {};
    return this.at - (this.writes.find(({ offset }) => offset > received)?.at ?? this.at);
  }

  private advance(): void {
    const { scene } = this;
    const { now } = scene;
    const elapsed = now - this.at;
    this.at = now;
    this.offset += elapsed * this.writeRate;
    this.writes.push({ at: now, offset: this.offset });
    const replicas = this.replicas.map((replica, index) => {
      const { address } = replica;
      replica.received = Math.min(this.offset, replica.received + elapsed * (this.linkRates[index] ?? 0));
      if (this.acknowledges && now - replica.ackAt >= 1000)
        Object.assign(replica, { offset: replica.received, ackAt: now });
      if (scene.infoOf(address)) scene.says(address, { offset: replica.received });
      const lagMs = 1000 * (Math.floor(now / 1000) - Math.floor(replica.ackAt / 1000));
      return { address, offset: replica.offset, lagMs, online: true };
    });
    scene.says('s0', { offset: this.offset, replicas });
  }
}
