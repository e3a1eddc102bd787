import { randomBytes } from 'node:crypto';

/** Generates the key names of one run, and tracks which keys must be deleted afterwards. */
export class TestKeys {
  /** Random, so that the keys never collide with an application's or another run's. */
  private readonly prefix = `redis-sentinel:verification:${randomBytes(8).toString('hex')}`;
  private readonly written = new Set<string>();

  /** Returns a key name that needs no cleanup. */
  name(purpose: string): string {
    return `${this.prefix}:${purpose}`;
  }

  /**
   * Returns a key name and registers it for cleanup before the write, because a write that times out may still succeed.
   */
  toWrite(purpose: string): string {
    const key = this.name(purpose);
    this.written.add(key);
    return key;
  }

  get toDelete(): readonly string[] {
    return [...this.written];
  }
}
