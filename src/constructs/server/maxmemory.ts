import type { Size } from 'cdk8s';
import { bytes } from '../schema/units.js';

/**
 * The Redis `maxmemory` limit. It covers the data, the replication backlog and the client buffers.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { memory: Size.gibibytes(2), maxmemory: Maxmemory.percent(60) });
 */
export class Maxmemory {
  /** A percentage of the server container's `memory`. It must be an integer. */
  static percent(share: number): Maxmemory {
    return new Maxmemory(share, undefined);
  }

  /** A fixed size. It must be smaller than the server container's `memory`. */
  static of(size: Size): Maxmemory {
    return new Maxmemory(undefined, size);
  }

  private constructor(
    /**
     * The percentage. Undefined if a size is set.
     * @internal
     */
    readonly share: number | undefined,
    /**
     * Undefined if a percentage is set.
     * @internal
     */
    readonly size: Size | undefined,
  ) {}

  /**
   * Returns the limit in bytes, for a container with `memory` bytes.
   * @internal
   */
  bytesOf(memory: number): number {
    return this.size ? bytes(this.size) : Math.floor((memory * (this.share ?? 0)) / 100);
  }

  /**
   * Returns the limit in the format of a topology file.
   * @internal
   */
  toString(): string {
    return this.size?.asString() ?? `${this.share}%`;
  }

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}
