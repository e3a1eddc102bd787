import type { RelayHost, RelaySession } from './host.js';

/** How long requests stay suspended after a drain, so that the agent has time to pause the master. */
const SUSPEND_MS = 1000;

/** Suspends all requests before a switchover, until their replies are delivered. It never releases a reply. */
export class Drain {
  private readonly callbacks: (() => void)[] = [];
  /** Identifies the timer that resumes the sessions. */
  private suspension?: object;

  constructor(
    private readonly host: Pick<RelayHost, 'after'>,
    private readonly sessions: () => Iterable<RelaySession>,
  ) {}

  get isSuspended(): boolean {
    return this.suspension !== undefined;
  }

  get isRunning(): boolean {
    return this.callbacks.length > 0 && this.isSuspended;
  }

  start(done: () => void): void {
    // The agent waits one second for a drain. A drain that takes longer must not keep SCRIPT KILL from the server.
    this.suspend(2 * SUSPEND_MS);
    this.callbacks.push(done);
  }

  /** Called when no reply is outstanding. */
  finish(): void {
    if (this.isRunning) this.suspend(SUSPEND_MS);
    for (const done of this.callbacks.splice(0)) done();
  }

  resume(): void {
    if (!this.isSuspended) return;
    this.suspension = undefined;
    for (const session of this.sessions()) session.suspend(false);
  }

  private suspend(ms: number): void {
    const suspension = {};
    this.suspension = suspension;
    for (const session of this.sessions()) session.suspend(true);
    this.host.after(ms, () => this.suspension === suspension && this.resume());
  }
}
