import { mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execute, resultsFolder, root } from './environment.js';
import { RenderedTopology } from './rendered-topology.js';

/** Synthesizes a topology file from the fixtures with the built CLI. */
export async function synthesized(fixture: string): Promise<RenderedTopology> {
  const out = mkdtempSync(join(resultsFolder(), 'synth-'));
  const topology = join('test/e2e/cluster/fixtures', fixture);
  await execute(process.execPath, [join('build', 'main.js'), 'synth', topology, '-o', out], { cwd: root });
  // The folder has the topology's name, which can differ from the file's.
  const [name = ''] = readdirSync(out);
  return RenderedTopology.read(join(out, name));
}
