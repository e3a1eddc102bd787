import { loadTopologies } from '../../topology-file/load.js';
import type { rehearseCommand } from '../commands/local.js';
import { filesOf } from '../shared/charts.js';
import type { OptionsOf } from '../shared/command.js';
import type { KubeObject } from '../shared/kubernetes.js';
import { topologyManifest } from '../shared/manifests.js';
import { printJson, withProgress } from '../shared/terminal.js';
import { rehearse } from './rehearse.js';

export async function run(file: string, { keep, json }: OptionsOf<typeof rehearseCommand>): Promise<number> {
  const objects = localObjects(file);
  // On Ctrl-C, the rehearsal's exit handler stops its processes.
  if (keep) return rehearse(objects, { keepUntil: () => new Promise(() => {}) });
  if (!json) return withProgress(json, (print) => rehearse(objects, { print }));
  const events: object[] = [];
  const lines: string[] = [];
  const status = await rehearse(objects, { print: (line) => lines.push(line), event: (event) => events.push(event) });
  printJson({ healthy: status === 0, events, lines });
  return status;
}

/**
 * Synthesizes a topology file for a local run. Leaves out the init containers that copy files from images, because a
 * local run has no images.
 */
function localObjects(file: string): readonly KubeObject[] {
  const [topology] = loadTopologies(filesOf([file]));
  if (!topology) return [];
  const { shell: _shell, programs: _programs, ...images } = topology.props.images ?? {};
  return topologyManifest({ ...topology, props: { ...topology.props, images } }).objects;
}
