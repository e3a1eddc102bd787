import type { Plugin as EsbuildPlugin } from 'esbuild';
import type { Plugin as VitePlugin } from 'vitest/config';

/** The absolute path of the repository's root. */
export declare const root: string;
export declare function esbuildAssets(allNotices?: Set<string>): EsbuildPlugin;
export declare function viteAssets(): VitePlugin;
