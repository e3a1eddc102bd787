import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';

/** A text replacement in the agent's source. `from` must occur exactly once in the file. */
export interface AgentPatch {
  /** Below src/programs/agent. */
  readonly source: string;
  readonly from: string;
  readonly to: string;
}

const root = join(import.meta.dirname, '../..');
const PROGRAM = join(root, 'src/programs/agent');

/**
 * Bundles the agent with the given source changes, and returns the program text. Throws if a change does not match the
 * source.
 */
export async function patchedAgent(...changes: readonly AgentPatch[]): Promise<string> {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: [join(PROGRAM, 'main.ts')],
    bundle: true,
    minify: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    logLevel: 'silent',
    plugins: [patchPlugin(changes)],
  });
  return outputFiles[0]?.text ?? '';
}

function patchPlugin(changes: readonly AgentPatch[]): Plugin {
  return {
    name: 'changed-agent',
    setup({ onLoad, onEnd }) {
      const missing = new Set(changes);
      onLoad({ filter: /\.ts$/ }, async ({ path }) => {
        const own = changes.filter(({ source }) => path === join(PROGRAM, source));
        if (own.length === 0) return undefined;
        let contents = await readFile(path, 'utf8');
        for (const change of own) {
          const { source, from, to } = change;
          const times = contents.split(from).length - 1;
          if (times !== 1) throw new Error(`${source} must have ${JSON.stringify(from)} once, has it ${times} times`);
          contents = contents.replace(from, () => to);
          missing.delete(change);
        }
        return { contents, loader: 'ts' };
      });
      onEnd(() => {
        const [first] = missing;
        if (first) throw new Error(`the agent has no ${first.source}`);
      });
    },
  };
}

interface AnyObject {
  readonly kind: string;
  readonly data?: unknown;
}

/** Returns a copy of the objects in which one ConfigMap file has the given content. */
export function withFile<Kind extends AnyObject>(objects: readonly Kind[], file: string, content: string): Kind[] {
  let done = 0;
  const changed = objects.map((object) => {
    const data = object.kind === 'ConfigMap' ? (object.data as Record<string, string>) : undefined;
    if (data?.[file] === undefined) return object;
    done++;
    return { ...object, data: { ...data, [file]: content } };
  });
  if (done !== 1) throw new Error(`${file} must be in one ConfigMap, is in ${done}`);
  return changed;
}
