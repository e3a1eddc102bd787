import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { Shell } from './support/documented.js';
import { execute, HELM, hasHelm, resultsFolder, root } from './support/environment.js';
import { RenderedTopology } from './support/rendered-topology.js';

let deployment: Deployment | undefined;

afterAll(() => deployment?.delete());

it.skipIf(!hasHelm)(
  'the chart of production is installed, passes `helm test`, and is upgraded without a change',
  async () => {
    const folder = mkdtempSync(join(resultsFolder(), 'helm-'));
    const chart = join(folder, 'production');
    const words = ['synth', 'charts/production.yaml', '--format', 'helm', '-o', folder];
    await execute(process.execPath, [join(root, 'build/main.js'), ...words], { cwd: root });
    // Only the namespace, Secret and images are used. Helm installs the objects.
    const production = await Deployment.create(RenderedTopology.of('production'), 'helm');
    deployment = production;
    const { namespace } = production.kubectl;
    const helm = async (...args: string[]) => (await execute(HELM, [...args, '--namespace', namespace])).stdout;
    await withDiagnostics([production], async () => {
      await helm('install', 'production', chart, '--wait', '--timeout', '2m');
      expect(await helm('test', 'production', '--timeout', '2m')).toMatch(/Phase:\s+Succeeded/);
      const label = 'app.kubernetes.io/instance=production,app.kubernetes.io/component=verification';
      expect(await production.kubectl.run(['logs', '--tail=-1', '-l', label])).toMatch(/"verdict":\s*"healthy"/);
      // Helm's own labels must not make the objects look like those of another application.
      const shell = new Shell(namespace);
      await shell.until('cdkrs status production', /^production: healthy/);
      expect(await shell.must(`cdkrs diff '${root}/charts/production.yaml' --cluster`)).toContain('no change');
      const before = (await production.pods()).map(({ metadata }) => metadata.uid);
      await helm('upgrade', 'production', chart, '--wait', '--timeout', '2m');
      expect((await production.pods()).map(({ metadata }) => metadata.uid)).toEqual(before);
    });
  },
);
