import type { ReadmePromise } from './results.mjs';

export declare const PROMISES: readonly ReadmePromise[];
