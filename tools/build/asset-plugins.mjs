// Imports that TypeScript does not know, taught to both tools that meet them: esbuild (the build) and vite (the tests).
//   import script from './launch.sh', page from './page.md'        the file's text
//   import program from 'program:programs/verify/main.ts'  that program, bundled into one CommonJS file, as text
//   import docstrings from 'docstrings:props'              the docstrings of the props (see prop-docs.mjs)
// The tests thus see the same bytes that the build ships.
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { asComment, noticesOf } from './notices.mjs';
import { propDocs } from './prop-docs.mjs';

export const root = join(dirname(fileURLToPath(import.meta.url)), '../..');

const PROGRAM = 'program:';
const DOCSTRINGS = 'docstrings:props';
const TEXTS = /\.(sh|lua|md)$/;

/**
 * For esbuild's `plugins`. One instance bundles each program once, however many outputs embed it.
 * @param allNotices Receives the licence notices of the embedded programs.
 */
export function esbuildAssets(allNotices = new Set()) {
  const programs = new Map();
  return {
    name: 'assets',
    setup(build) {
      build.onResolve({ filter: /^program:/ }, ({ path }) => ({
        path: path.slice(PROGRAM.length),
        namespace: 'program',
        sideEffects: false,
      }));
      build.onLoad({ filter: /.*/, namespace: 'program' }, async ({ path }) => {
        if (!programs.has(path)) programs.set(path, bundleProgram(path));
        const { text, inputs, notices } = await programs.get(path);
        for (const notice of notices) allNotices.add(notice);
        return { contents: text, loader: 'text', watchFiles: inputs };
      });
      build.onResolve({ filter: /^docstrings:props$/ }, ({ path }) => ({ path, namespace: 'docstrings' }));
      build.onLoad({ filter: /.*/, namespace: 'docstrings' }, () => {
        const { docstrings, inputs } = propDocs();
        return { contents: asModule(docstrings).code, watchFiles: inputs };
      });
      build.onLoad({ filter: TEXTS }, async ({ path }) => ({
        contents: await readFile(path, 'utf8'),
        loader: 'text',
      }));
    },
  };
}

/** For vite's and vitest's `plugins`. */
export function viteAssets() {
  return {
    name: 'assets',
    enforce: 'pre',
    resolveId(source) {
      return source.startsWith(PROGRAM) || source === DOCSTRINGS ? `\0${source}` : null;
    },
    async load(id) {
      if (id.startsWith(`\0${PROGRAM}`)) {
        const { text, inputs } = await bundleProgram(id.slice(PROGRAM.length + 1));
        for (const input of inputs) this.addWatchFile(input);
        return asModule(text);
      }
      if (id === `\0${DOCSTRINGS}`) {
        const { docstrings, inputs } = propDocs();
        for (const input of inputs) this.addWatchFile(input);
        return asModule(docstrings);
      }
      return TEXTS.test(id) ? asModule(await readFile(id, 'utf8')) : null;
    },
  };
}

function asModule(value) {
  return { code: `export default ${JSON.stringify(value)};`, map: null };
}

/** A pod's program runs in the stock `node` image of its verification Job, which is Node 20 or newer. */
async function bundleProgram(entry) {
  const result = await build({
    absWorkingDir: root,
    entryPoints: [join('src', entry)],
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    // A program that is split over several ConfigMaps runs through `vm.compileFunction`, which has no `import()`.
    supported: { 'dynamic-import': false },
    // A manifest of a few long lines is unreadable in a diff and slow in editors.
    lineLimit: 160,
    logLevel: 'silent',
    plugins: [leanRedisClient()],
  });
  const [output] = result.outputFiles;
  const notices = noticesOf(result.metafile, root);
  // The text becomes a YAML block scalar, which cannot end in spaces and is not to end without a newline.
  return {
    text: `${output.text.trimEnd()}\n${asComment(notices)}`,
    notices,
    inputs: Object.keys(result.metafile.inputs).map((path) => join(root, path)),
  };
}

/** What ioredis loads and nothing here uses, by how it asks for it, and what it gets instead. */
const UNUSED_BY_REDIS_CLIENT = new Map([
  // Its client for Redis Cluster, reached by an export alone.
  ['./cluster', 'exports.default = class {};'],
  // Certificates of a vendor's cloud.
  ['../constants/TLSProfiles', 'exports.default = {};'],
  // Messages that are printed where the environment asks for them.
  ['debug', 'exports.default = () => () => {};'],
]);

/** Leaves out a quarter of ioredis, which would otherwise be in every user's manifests. */
function leanRedisClient() {
  return {
    name: 'lean-redis-client',
    setup(build) {
      build.onResolve({ filter: /^[.\w/]+$/ }, ({ path, importer }) =>
        UNUSED_BY_REDIS_CLIENT.has(path) && /\/ioredis\/built\//.test(importer)
          ? { path, namespace: 'unused-by-redis-client' }
          : undefined,
      );
      build.onLoad({ filter: /.*/, namespace: 'unused-by-redis-client' }, ({ path }) => ({
        contents: UNUSED_BY_REDIS_CLIENT.get(path),
      }));
    },
  };
}
