import type { EngineKind } from '../../../src/contract/engine/engine.js';

export type ProfileName = 'durable' | 'async' | 'cache';

/** The settings of a topology that its guarantees depend on. */
export interface Facts {
  readonly profile: ProfileName;
  readonly engine: EngineKind;
  readonly image: string;
  /** In milliseconds. */
  readonly downAfter: number;
  /** `min-replicas-max-lag` in milliseconds, or 0 if writes require no replica. */
  readonly maxLag: number;
  readonly persistent: boolean;
  /** How long the servers wait for a missing last master, in milliseconds. */
  readonly abandonedAfter: number;
}
