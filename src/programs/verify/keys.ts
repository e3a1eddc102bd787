import { randomBytes } from 'node:crypto';

/** Generates the key names of one run, and tracks which keys must be deleted afterwards. */
export class TestKeys {
  /**
   * The prefix of all keys of this run. It is random, so that the keys never collide with an application's or another
   * run's.
   */
  private readonly prefix = `redis-sentinel:verification:${randomBytes(8).toString('hex')}`;
  private readonly written = new Set<string>();

  /** Returns the name of a test key without registering it for cleanup. */
  name(purpose: string): string {
    return `${this.prefix}:${purpose}`;
  }

  /**
   * Returns the name of a key that is about to be written, and registers it for cleanup. The key is registered before
   * the write, because a write that times out may still succeed.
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
