import type { Server } from './server.js';
import { publish } from './server-commands.js';

/** PUBLISH on the lease's channel. */
const RENEWAL_BYTES = 60;

/**
 * A master's lease, as an agent has its server keep it (src/programs/agent/act/lease.ts): behind a WAIT that nothing ends but its time
 * lies a command by which it refuses writes, and behind another the one that ends that. Both are gone with the agent's connection, or
 * when the server follows another.
 */
export class Lease {
  /** How often it was renewed: replicas are sent that with the stream. */
  renewals = 0;
  /** It ran out. */
  refuses = false;
  private turn = 0;

  constructor(private readonly server: Server) {}

  hold(ms: number, refuseMs: number, ranOut: () => void): void {
    const { server } = this;
    this.refuses = false;
    const turn = ++this.turn;
    if (server.role !== 'master' || server.isPaused) return;
    this.renewals++;
    publish(server, RENEWAL_BYTES, () => {});
    this.after(ms, turn, () => {
      this.refuses = true;
      ranOut();
      this.after(refuseMs, turn, () => {
        this.refuses = false;
      });
    });
  }

  end(mayWrite = false): void {
    this.turn++;
    if (mayWrite) this.refuses = false;
  }

  start(): void {
    this.end(true);
  }

  private after(ms: number, turn: number, run: () => void): void {
    const { server } = this;
    server.later(ms, server.life, () =>
      server.receive(() => {
        if (turn === this.turn) run();
      }),
    );
  }
}
