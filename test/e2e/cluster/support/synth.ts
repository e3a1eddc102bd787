import { mkdtempSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execute, resultsFolder, root } from './environment.js';
import { RenderedTopology } from './rendered-topology.js';

/** A topology of fixtures/, made a manifest by the command that users run. */
export async function synthesised(fixture: string): Promise<RenderedTopology> {
  const out = mkdtempSync(join(resultsFolder(), 'synth-'));
  const topology = join('test/e2e/cluster/fixtures', fixture);
  await execute(process.execPath, [join('build', 'main.js'), 'synth', topology, '-o', out], { cwd: root });
  // Named after the file, or as it says itself.
  const [name = ''] = readdirSync(out);
  return RenderedTopology.read(join(out, name));
}
