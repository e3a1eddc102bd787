import { type AgentPatch, patchedAgent, withFile } from '../../support/patched-agent.js';
import type { KubeObject } from '../cluster/support/objects.js';
import { RenderedTopology } from '../cluster/support/rendered-topology.js';
import plainFailover from './scripts/plain-failover.sh';

/** A change that disables one safeguard. */
export interface Sabotage {
  readonly name: string;
  /** The file to change in the topology's ConfigMaps. */
  readonly file: 'agent.cjs' | 'switchover.sh';
  /** The file's new content, or a change to the agent's source. */
  readonly to: string | AgentPatch;
}

const RANKING = '  const [best] = ranked;\n';

/** Lets an empty server win an election. */
export const NO_POSITIONS: Sabotage = {
  name: 'the comparison of positions',
  file: 'agent.cjs',
  to: {
    source: 'election/decide/selection.ts',
    from: RANKING,
    to: `${RANKING}  const empty = ranked.find(({ position }) => position.epoch === 0 && position.maxEpoch > 0);
  if (empty) return { choice: choiceOf(empty), isCertain: false };\n`,
  },
};

/** Replaces the switchover with a plain SENTINEL FAILOVER, which does not pause writes. */
export const NO_SWITCHOVER: Sabotage = { name: 'the switchover', file: 'switchover.sh', to: plainFailover };

/**
 * Returns the manifest with a safeguard disabled.
 * @throws if the file or the source text to change is not found
 */
export async function sabotaged(manifest: RenderedTopology, sabotage: Sabotage): Promise<RenderedTopology> {
  const { name, file, to } = sabotage;
  try {
    const content = typeof to === 'string' ? to : await patchedAgent(to);
    const objects = sabotage === NO_SWITCHOVER ? manifest.objects.map(withOpenUser) : manifest.objects;
    return RenderedTopology.from(withProgram(objects, file, content), `${manifest.path} without ${name}`);
  } catch (error) {
    throw new Error(`${name} cannot be switched off: ${(error as Error).message}`);
  }
}

/** Adds a user with all permissions, because the server's container has no login that may send SENTINEL FAILOVER. */
function withOpenUser(object: KubeObject): KubeObject {
  const { data } = object as { data?: Record<string, string> };
  if (data?.['users.acl'] === undefined) return object;
  const files = ['users.acl', 'sentinel-users.acl'].map((file) => [
    file,
    `${data[file]}user sabotage on nopass +@all\n`,
  ]);
  return { ...object, data: { ...data, ...Object.fromEntries(files) } } as KubeObject;
}

/** Replaces a file. If it is stored in parts, the new content is spread over them, because one ConfigMap cannot hold it. */
function withProgram(objects: readonly KubeObject[], file: string, content: string): KubeObject[] {
  const keys = objects.flatMap((object) => Object.keys((object as { data?: object }).data ?? {}));
  const parts = keys.filter((key) => key.startsWith(`${file}.part`)).length;
  if (parts === 0) return withFile(objects, file, content);
  const size = Math.ceil(content.length / parts);
  let changed = [...objects];
  for (let index = 0; index < parts; index++) {
    changed = withFile(changed, `${file}.part${index + 1}`, content.slice(index * size, (index + 1) * size));
  }
  return changed;
}
