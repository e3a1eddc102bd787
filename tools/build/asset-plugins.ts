// Plugins for esbuild and Vite that provide the imports declared in src/assets.d.ts: text files, bundled in-pod
// programs and the docstrings of props. The build and the tests share this code, so both use the same assets.
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build, type Plugin as EsbuildPlugin } from 'esbuild';
import type { Plugin as VitePlugin } from 'vitest/config';
import manifest from '../../package.json' with { type: 'json' };
import { asComment, noticesOf } from './notices.ts';
import { outputOf } from './output.ts';
import { propDocs } from './prop-docs.ts';

/** The absolute path of the repository's root. */
export const root = join(dirname(fileURLToPath(import.meta.url)), '../..');

const PROGRAM = 'program:';
const DOCSTRINGS = 'docstrings:props';
const VERSION = 'package:version';
const TEXTS = /\.(sh|lua|md)$/;

interface ProgramBundle {
  readonly text: string;
  readonly notices: readonly string[];
  /** The absolute paths of the bundled files. */
  readonly inputs: string[];
}

/**
 * Creates the esbuild plugin that provides the imports in src/assets.d.ts. One plugin instance bundles each program
 * only once, even if several outputs embed it.
 * @param allNotices Receives the licence notices of the embedded programs.
 */
export function esbuildAssets(allNotices = new Set<string>()): EsbuildPlugin {
  const programs = new Map<string, Promise<ProgramBundle>>();
  return {
    name: 'assets',
    setup(build) {
      build.onResolve({ filter: /^program:/ }, ({ path }) => ({
        path: path.slice(PROGRAM.length),
        namespace: 'program',
        sideEffects: false,
      }));
      build.onLoad({ filter: /.*/, namespace: 'program' }, async ({ path }) => {
        const { text, inputs, notices } = await programs.getOrInsertComputed(path, bundleProgram);
        for (const notice of notices) allNotices.add(notice);
        return { contents: text, loader: 'text', watchFiles: inputs };
      });
      build.onResolve({ filter: /^docstrings:props$/ }, ({ path }) => ({ path, namespace: 'docstrings' }));
      build.onLoad({ filter: /.*/, namespace: 'docstrings' }, () => {
        const { docstrings, inputs } = propDocs();
        return { contents: asModule(docstrings).code, watchFiles: inputs };
      });
      build.onResolve({ filter: /^package:version$/ }, ({ path }) => ({ path, namespace: 'package' }));
      build.onLoad({ filter: /.*/, namespace: 'package' }, () => ({ contents: manifest.version, loader: 'text' }));
      build.onLoad({ filter: TEXTS }, async ({ path }) => ({
        contents: await readFile(path, 'utf8'),
        loader: 'text',
      }));
    },
  };
}

/** The bundled programs, by entry point. Each Vitest project has its own plugin, and they share these bundles. */
const testPrograms = new Map<string, Promise<ProgramBundle>>();

/** Creates the Vite plugin that provides the imports in src/assets.d.ts to the tests. */
export function viteAssets(): VitePlugin {
  return {
    name: 'assets',
    enforce: 'pre',
    resolveId(source) {
      // The files in charts/ import the package by its name. esbuild finds it through `paths` in tsconfig.json.
      if (source === 'cdk8s-redis-sentinel') return join(root, 'src/index.ts');
      return source.startsWith(PROGRAM) || source === DOCSTRINGS || source === VERSION ? `\0${source}` : null;
    },
    watchChange() {
      testPrograms.clear();
    },
    async load(id) {
      if (id.startsWith(`\0${PROGRAM}`)) {
        const entry = id.slice(PROGRAM.length + 1);
        const { text, inputs } = await testPrograms.getOrInsertComputed(entry, bundleProgram);
        for (const input of inputs) this.addWatchFile(input);
        return asModule(text);
      }
      if (id === `\0${DOCSTRINGS}`) {
        const { docstrings, inputs } = propDocs();
        for (const input of inputs) this.addWatchFile(input);
        return asModule(docstrings);
      }
      if (id === `\0${VERSION}`) return asModule(manifest.version);
      return TEXTS.test(id) ? asModule(await readFile(id, 'utf8')) : null;
    },
  };
}

function asModule(value: unknown): { code: string; map: null } {
  return { code: `export default ${JSON.stringify(value)};`, map: null };
}

/**
 * Bundles an in-pod program into one minified CommonJS file for the stock `node` image, version 20 or newer. Returns
 * its text, license notices and input files.
 */
async function bundleProgram(entry: string): Promise<ProgramBundle> {
  const result = await build({
    absWorkingDir: root,
    entryPoints: [join('src', entry)],
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    // A program that is split over several ConfigMaps runs through `vm.compileFunction`, which has no `import()`.
    supported: { 'dynamic-import': false },
    // The bundle ends up in manifests, where very long lines make diffs unreadable and editors slow.
    lineLimit: 160,
    logLevel: 'silent',
    plugins: [leanRedisClient()],
  });
  const notices = noticesOf(result.metafile, root);
  // The text becomes a YAML block scalar, so it must have no trailing spaces and must end with a newline.
  return {
    text: `${outputOf(result).trimEnd()}\n${asComment(notices)}`,
    notices,
    inputs: Object.keys(result.metafile.inputs).map((path) => join(root, path)),
  };
}

/** The modules that ioredis imports but our programs never use, each with the stub that replaces it. */
const UNUSED_BY_REDIS_CLIENT = new Map([
  // Redis Cluster support.
  ['./cluster', 'exports.default = class {};'],
  // A cloud vendor's CA certificates.
  ['../constants/TLSProfiles', 'exports.default = {};'],
  // Debug logging.
  ['debug', 'exports.default = () => () => {};'],
]);

/**
 * Creates an esbuild plugin that replaces the unused modules of ioredis with stubs. They are a quarter of ioredis, and
 * would otherwise be in every user's manifests.
 */
function leanRedisClient(): EsbuildPlugin {
  return {
    name: 'lean-redis-client',
    setup(build) {
      build.onResolve({ filter: /^[.\w/]+$/ }, ({ path, importer }) =>
        UNUSED_BY_REDIS_CLIENT.has(path) && importer.includes(join('/ioredis/built/'))
          ? { path, namespace: 'unused-by-redis-client' }
          : undefined,
      );
      build.onLoad({ filter: /.*/, namespace: 'unused-by-redis-client' }, ({ path }) => ({
        contents: UNUSED_BY_REDIS_CLIENT.get(path),
      }));
    },
  };
}
