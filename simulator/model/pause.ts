import type { ScheduledEvent } from './events.js';
import type { ServerState } from './server-state.js';

interface Held {
  readonly run: () => void;
  readonly clients: number;
}

/** A server's write pause, caused by `CLIENT PAUSE WRITE` or a shutdown. Blocked commands run after the pause. */
export class Pause {
  /** Whether the server is paused until it exits, during a shutdown. */
  untilExit = false;
  private until = 0;
  private held: Held[] = [];
  private timer?: ScheduledEvent;

  constructor(private readonly server: ServerState) {}

  start(): void {
    this.untilExit = false;
    this.until = 0;
    this.held = [];
  }

  get isOn(): boolean {
    return this.until > this.server.now || this.untilExit;
  }

  /**
   * Blocks a command until the pause ends. The command is discarded if its client is disconnected before then.
   * @param clients The server's disconnect counter (`ServerState.clients`) when the client connected. Omit it for
   *   an agent or Sentinel, whose connection stays open.
   */
  hold(run: () => void, clients = Number.POSITIVE_INFINITY): void {
    this.held.push({ run, clients });
  }

  begin(ms: number): void {
    const { server } = this;
    this.until = Math.max(this.until, server.now + ms);
    this.timer?.cancel();
    this.timer = server.later(this.until - server.now, server.life, () => server.receive(() => this.resume()));
  }

  stepClock(ms: number): void {
    if (this.until <= this.server.now) return;
    this.until -= ms;
    this.begin(0);
  }

  stop(): void {
    this.until = 0;
    this.resume();
  }

  private resume(): void {
    if (this.isOn) return;
    const { held } = this;
    this.held = [];
    for (const { run, clients } of held) if (clients >= this.server.clients) run();
  }

  end(): void {
    this.timer?.cancel();
    this.held = [];
  }
}
