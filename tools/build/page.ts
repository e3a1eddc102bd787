// Builds the simulator's web page, for local use (build/web) and for the documentation site.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build, type Plugin, type PluginBuild } from 'esbuild';
import { root } from './asset-plugins.ts';
import { asComment, noticesOf } from './notices.ts';
import { outputOf } from './output.ts';

const FOLDER = join(root, 'simulator/web');
const require = createRequire(import.meta.url);

/**
 * A replacement for cdk8s in the browser. The page needs only `Duration` and `Size`, so the other classes are stubs.
 */
const CDK8S = `
export { Duration } from 'cdk8s/lib/duration.js';
export { Size, SizeRoundingBehavior } from 'cdk8s/lib/size.js';
export class ApiObject {}
export class Chart {}
`;

/** The Node.js functions that node-modules.ts implements for the browser. */
const NODE_SHIMS = ['basename', 'extname', 'isIP', 'join', 'resolve'];

/** Builds the simulator's web page. Returns the contents of its files by file name. */
export async function buildPage(): Promise<Record<'index.html' | 'simulator.css' | 'simulator.js', string>> {
  const result = await build({
    absWorkingDir: root,
    entryPoints: ['simulator/web/main.ts'],
    bundle: true,
    minify: true,
    write: false,
    metafile: true,
    platform: 'browser',
    format: 'iife',
    target: 'es2022',
    charset: 'utf8',
    legalComments: 'none',
    logLevel: 'silent',
    plugins: [forBrowser()],
  });
  const notices = noticesOf(result.metafile, root);
  const text = (name: string) => readFileSync(join(FOLDER, name), 'utf8');
  return {
    'index.html': text('index.html'),
    'simulator.css': text('simulator.css'),
    'simulator.js': `${outputOf(result).trimEnd()}\n${asComment(notices)}`,
  };
}

/**
 * Generates the source of a browser replacement for a Node.js module. Each export that is not in `NODE_SHIMS` becomes a
 * function that throws.
 */
function nodeShim(path: string): string {
  const names = Object.keys(require(path)).filter((name) => /^[A-Za-z]\w*$/.test(name) && name !== 'default');
  const own = names.filter((name) => NODE_SHIMS.includes(name));
  return [
    `import { ${[...own, 'absent'].join(', ')} } from './node-modules.ts';`,
    `export { ${own.join(', ')} };`,
    ...names.filter((name) => !own.includes(name)).map((name) => `export { absent as ${name} };`),
  ].join('\n');
}

function forBrowser(): Plugin {
  const standIn = (filter: RegExp, namespace: string, contents: string) => (plugin: PluginBuild) => {
    plugin.onResolve({ filter }, ({ path }) => ({ path, namespace, sideEffects: false }));
    plugin.onLoad({ filter: /.*/, namespace }, () => ({ contents, resolveDir: root }));
  };
  return {
    name: 'for-browser',
    setup(plugin) {
      standIn(/^cdk8s$/, 'cdk8s', CDK8S)(plugin);
      standIn(/^cdk8s-plus-27\//, 'k8s', 'module.exports = {}')(plugin);
      standIn(/^constructs$/, 'constructs', 'export class Construct {}')(plugin);
      standIn(/^program:/, 'program', "export default ''")(plugin);
      standIn(/\.(sh|lua)$/, 'script', "export default ''")(plugin);
      plugin.onResolve({ filter: /^node:/ }, ({ path }) => ({ path, namespace: 'node', sideEffects: false }));
      plugin.onLoad({ filter: /.*/, namespace: 'node' }, ({ path }) => ({
        contents: nodeShim(path),
        resolveDir: FOLDER,
      }));
      // Use the browser build of the same `yaml` package that the CLI uses.
      const yaml = join(require.resolve('yaml'), '../../browser/index.js');
      plugin.onResolve({ filter: /^yaml$/ }, () => ({ path: yaml }));
    },
  };
}
