import type { Address } from '../../../../../src/programs/agent/decide/known.js';
import { namesTheSame, saysTheSame } from '../../../../../src/programs/agent/decide/news.js';
import type { LineEvents } from '../../../../../src/programs/agent/drive/line.js';
import type { SentinelState, ServerState } from '../../../../../src/programs/agent/drive/seen.js';
import type { Confirmed, Purpose, Wire } from '../../../../../src/programs/agent/drive/wire.js';
import { type Question, WorldLine } from './line.js';
import type { World } from './world.js';

/** How long WAIT blocks if too few replicas confirm, in milliseconds. */
const WAIT_MS = 100;

/** A `Wire` that takes its replies from a scripted `World` instead of sockets. */
export class WorldWire implements Wire<Question> {
  private readonly lines: WorldLine[] = [];

  constructor(private readonly world: World) {}

  /** The time of the next event on any connection. */
  get dueAt(): number {
    return this.lines.reduce((at, line) => Math.min(at, line.dueAt), Infinity);
  }

  /** Processes all events that are due. */
  deliver(): void {
    for (const line of this.lines) while (line.dueAt <= this.world.now) line.deliver();
  }

  toServer(address: Address, _purpose: Purpose, events: LineEvents): WorldLine {
    return this.connect(address, events);
  }

  toSentinel(address: Address, events: LineEvents): WorldLine {
    return this.connect(address, events);
  }

  serverQuestions(address: Address, seen: ServerState) {
    const { world } = this;
    return {
      info: this.question('info', (infoAt) => {
        const info = world.infoOf(address);
        const isSame = info !== undefined && saysTheSame(info, seen.info);
        Object.assign(seen, { info, infoAt });
        return isSame ? 'same' : 'answered';
      }),
      position: this.question('position', (positionAt) => {
        Object.assign(seen, { position: world.positionOf(address), positionAt });
        return 'answered';
      }),
    };
  }

  sentinelQuestions(address: Address, seen: SentinelState) {
    const { world } = this;
    return {
      view: this.question('view', (viewAt) => {
        const view = world.viewOf(address);
        const isSame = view !== undefined && namesTheSame(view, seen.view);
        Object.assign(seen, { view, viewAt });
        return isSame ? 'same' : 'answered';
      }),
      replicas: this.question('replicas', (replicasAt) => {
        Object.assign(seen, { replicas: world.flagsOf(address), replicasAt });
        return 'answered';
      }),
    };
  }

  confirmQuestion(confirmed: (round: Confirmed) => boolean): Question {
    const { world } = this;
    return {
      kind: 'confirmed',
      takes: () => {
        if (world.confirms === undefined) return Infinity;
        return world.confirms < world.plan.minReplicas ? WAIT_MS : 0;
      },
      answer: (askedAt) => (confirmed({ askedAt, replicas: world.confirms ?? 0 }) ? 'same' : 'answered'),
    };
  }

  private question(kind: string, answer: Question['answer']): Question {
    return { kind, takes: () => this.world.latency, answer };
  }

  private connect(address: Address, events: LineEvents): WorldLine {
    const line = new WorldLine(this.world, address, events);
    this.lines.push(line);
    return line;
  }
}
