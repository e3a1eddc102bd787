import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { ClientPod } from './client-pod.js';
import { Cutover } from './cutover.js';
import { Deployment, PASSWORD } from './deployment.js';
import { withDiagnostics } from './diagnostics.js';
import { execute, hasTime, resultsFolder, root } from './environment.js';
import { FILLING_SECONDS, fill } from './filling.js';
import { provideImages } from './images.js';
import type { KubeObject, StatefulSet } from './objects.js';
import { RenderedTopology } from './rendered-topology.js';
import { Pending, until } from './wait.js';

const FIXTURES = 'test/e2e/cluster/fixtures/charts';

export interface ChartProps {
  /** The name of the chart's fixture. */
  readonly name: string;
  /** The Secret with the password. */
  readonly secret: { readonly name: string; readonly key: string };
  /** The Service of the chart's Sentinels. */
  readonly sentinels: string;
  /** The pod of the chart's initial master. */
  readonly master: string;
  /**
   * YAML to append to the converted topology file.
   * @default - none
   */
  readonly more?: string;
}

/** A deployment that imitates a Helm chart, and the topology that replaces it. */
export class SourceChart {
  static async start({ name, secret, sentinels, master, more = '' }: ChartProps): Promise<SourceChart> {
    const manifest = await converted(name, more);
    const topology = await Deployment.create(manifest, name, { secret: { [secret.key]: PASSWORD } });
    const { kubectl } = topology;
    const addresses = [`${sentinels}:26379`];
    const client = new ClientPod(kubectl, {
      topology: manifest.name,
      secret,
      masterName: 'mymaster',
      sentinels: addresses,
      servers: addresses,
    });
    const text = sized(readFileSync(join(root, FIXTURES, `${name}.yaml`), 'utf8'));
    await withDiagnostics([topology], async () => {
      await provideImages(text.match(/(?<=image: ).+/g) ?? []);
      await kubectl.apply(parseAllDocuments(text).map((document) => document.toJS() as KubeObject));
      // Load the data before the mover starts.
      await topology.apply(
        manifest.objects.filter(({ metadata }) => !hasTime || metadata.name !== `${manifest.name}-mover`),
      );
      await client.start();
      await until(`the pods of ${name}`, 90, async () => {
        const sets = await kubectl.list<StatefulSet & { status: { readyReplicas?: number } }>('statefulsets');
        const missing = sets.filter(({ spec, status }) => status.readyReplicas !== spec.replicas);
        return missing.length === 0 ? true : new Pending(missing.map(({ metadata }) => metadata.name).join(' '));
      });
      if (!hasTime) return;
      await fill(kubectl, master);
      await topology.apply();
      const began = Date.now();
      await new Cutover(kubectl, manifest.name).inSync(FILLING_SECONDS);
      console.log(`${name}: copied in ${Math.round((Date.now() - began) / 1000)} s`);
    });
    return new SourceChart(topology, client);
  }

  readonly cutover: Cutover;

  private constructor(
    readonly topology: Deployment,
    readonly client: ClientPod,
  ) {
    this.cutover = new Cutover(topology.kubectl, topology.manifest.name);
  }
}

/** Raises the memory and volume sizes for CLUSTER_LONG. */
function sized(text: string): string {
  return hasTime ? text.replace('memory: 256Mi', 'memory: 4Gi').replace(/(size|storage): 1Gi/, '$1: 12Gi') : text;
}

/** Converts the chart's values with `cdkrs convert`, and synthesizes the result. */
async function converted(name: string, more: string): Promise<RenderedTopology> {
  const folder = mkdtempSync(join(resultsFolder(), 'convert-'));
  const file = join(folder, 'cache.yaml');
  const command = (...args: string[]) => execute(process.execPath, [join('build', 'main.js'), ...args], { cwd: root });
  const values = join(folder, 'values.yaml');
  const small = readFileSync(join(root, FIXTURES, `${name}.values.yaml`), 'utf8');
  writeFileSync(values, sized(small));
  const { stdout, stderr } = await command('convert', values, '-o', file);
  const [migrateFrom] = /^ *migrateFrom: .*$/m.exec(`${stdout}${stderr}`) ?? [];
  if (migrateFrom === undefined) throw new Error(`convert prints no migrateFrom: ${stdout}${stderr}`);
  writeFileSync(file, `${readFileSync(file, 'utf8')}${migrateFrom.trim().replaceAll('RELEASE', 'shop')}\n${more}\n`);
  await command('synth', file, '-o', folder);
  return RenderedTopology.read(join(folder, 'cache'));
}
