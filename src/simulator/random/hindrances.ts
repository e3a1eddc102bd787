import type { Impairment } from '../model/network.js';
import { detailsOf, type Random } from '../model/random.js';
import type { World } from '../model/world.js';
import { Writer } from '../model/writer.js';
import type { FaultInjector } from './injector.js';

/** As while a virtual machine is moved, ms; half of it more or less. */
const NODE_PAUSE_MS = 1000;
/** As long as a lease lasts. */
const AGENTS_PAUSE = { ms: 700, every: 3000 };

/** Faults that end no process: pauses, cuts and poor links. */
export class Hindrances {
  constructor(
    private readonly world: World,
    private readonly injector: Pick<FaultInjector, 'after' | 'disturb' | 'victims'>,
  ) {}

  freeze(host: number, ms: number, thawed: () => void): void {
    const { world } = this;
    const pod = world.pods[host];
    this.injector.disturb(host, ms);
    const goOn = [pod?.agent?.stop(), pod?.server?.stop(), pod?.sentinel?.stop()];
    this.injector.after(ms, () => {
      thawed();
      for (const resume of goOn) resume?.();
    });
  }

  pauseNode(host: number, chance: number): void {
    const ms = NODE_PAUSE_MS * (0.5 + chance);
    this.isolate(host, ms, chance);
    this.freeze(host, ms, () => this.world.checks.thawed(host));
  }

  pauseAgents(ms: number): void {
    const pause = () => {
      for (const { agent } of this.world.pods) if (agent) this.injector.after(AGENTS_PAUSE.ms, agent.stop());
    };
    for (let at = 0; at < ms; at += AGENTS_PAUSE.every) this.injector.after(at, pause);
  }

  impair(host: number, ms: number, impairment: Impairment): void {
    const { impairments } = this.world.network;
    impairments.set(host, impairment);
    this.injector.disturb(host, ms);
    this.injector.after(ms, () => impairments.delete(host));
  }

  /** It gets the processor now and then. */
  starve(host: number, until: number, random: Random): void {
    const { events, pods } = this.world;
    if (events.now >= until) return;
    const pod = pods[host];
    for (const part of [pod?.agent, pod?.server, pod?.sentinel]) {
      if (!part || ('alive' in part && !part.alive)) continue;
      this.injector.after(random.between(30, 400), part.stop());
    }
    this.injector.after(random.between(400, 700), () => this.starve(host, until, random));
  }

  /** With a client inside. */
  isolate(host: number, ms: number, chance: number): void {
    const { world } = this;
    world.network.isolate(host);
    this.injector.disturb(host, ms);
    const sentinel = world.pods[host]?.sentinel;
    let clinging: Writer | undefined;
    if (chance < 0.5 && sentinel) {
      clinging = new Writer(world, host, 100 + host, sentinel);
      clinging.begin();
    }
    if (ms === Number.POSITIVE_INFINITY) {
      this.injector.victims.lost.add(host);
      return;
    }
    this.injector.after(ms, () => {
      world.network.join(host);
      if (clinging) clinging.stopped = true;
    });
  }

  cutPair(host: number, ms: number, chance: number): void {
    const { network, pods } = this.world;
    const others = pods.filter((pod) => pod.host !== host);
    const other = others[Math.floor(chance * others.length)];
    if (!other) return;
    const oneWay = detailsOf(chance, 'cut-pair').chance(0.3);
    network.cut(host, other.host);
    if (!oneWay) network.cut(other.host, host);
    this.injector.disturb(host, ms);
    this.injector.disturb(other.host, ms);
    this.injector.after(ms, () => {
      network.heal(host, other.host);
      if (!oneWay) network.heal(other.host, host);
    });
  }
}
