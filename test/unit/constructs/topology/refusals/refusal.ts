import type { RedisSentinelProps } from '../../../../../src/index.js';

/** Invalid props, with the path and message of the one validation error that they must cause. */
export interface Refusal {
  readonly fault: string;
  readonly props: RedisSentinelProps;
  readonly path: readonly (string | number)[];
  readonly message: string | RegExp;
}
