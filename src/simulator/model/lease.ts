import type { SimulatedServer } from './server.js';
import { publish } from './server-commands.js';

/** The size of a lease renewal in the replication stream. */
const RENEWAL_BYTES = 60;

/**
 * Simulates the master's lease: the server refuses writes unless its agent keeps renewing the lease
 * (src/programs/agent/act/lease.ts).
 *
 * Each renewal starts two timers in the server. The first blocks writes when the lease expires, and the second allows
 * them again later. The timers are cancelled when the agent's connection closes or the server becomes a replica.
 */
export class SimulatedLease {
  /** The number of renewals so far. Replicas receive it with the replication stream. */
  renewals = 0;
  /** Whether the server refuses writes because the lease has expired. */
  refuses = false;
  private generation = 0;

  constructor(private readonly server: SimulatedServer) {}

  hold(ms: number, refuseMs: number, onExpired: () => void): void {
    const { server } = this;
    this.refuses = false;
    const generation = ++this.generation;
    if (server.role !== 'master' || server.isPaused) return;
    this.renewals++;
    publish(server, RENEWAL_BYTES, () => {});
    this.after(ms, generation, () => {
      this.refuses = true;
      onExpired();
      this.after(refuseMs, generation, () => {
        this.refuses = false;
      });
    });
  }

  end(mayWrite = false): void {
    this.generation++;
    if (mayWrite) this.refuses = false;
  }

  start(): void {
    this.end(true);
  }

  private after(ms: number, generation: number, run: () => void): void {
    const { server } = this;
    server.later(ms, server.life, () =>
      server.receive(() => {
        if (generation === this.generation) run();
      }),
    );
  }
}
