// @module-tag long
import { execFile } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { check } from '../../support/load/checker.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { resultsFolder, root, within } from './support/environment.js';
import { record } from './support/figures.js';
import { Load } from './support/load.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { START_LIMIT } from './support/start.js';

const topology = (memory: string, size: string) =>
  `profile: durable\nmemory: ${memory}\npersistence: { size: ${size} }\nverification: true\n`;
const BEFORE = topology('256Mi', '1Gi');
const AFTER = topology('512Mi', '2Gi');

/**
 * The timeout for replacing three pods, in seconds. Each may switch over, and must be ready for 15 s before the next.
 */
const ROLLED_WITHIN = 300;

const rendered = (text: string) => RenderedTopology.from(objectsOf(text) as unknown as KubeObject[], 'cache');

let deployment: Deployment;

beforeAll(async () => {
  deployment = await Deployment.create(rendered(BEFORE), 'resize');
});

afterAll(() => deployment?.delete());

interface Answer {
  readonly topologies?: readonly { readonly steps: readonly { readonly do: string }[] }[];
  readonly error?: { readonly message: string };
}

/** Runs `cdkrs resize`, and returns its JSON output. */
function resize(file: string, ...words: string[]): Promise<Answer> {
  const call = [
    join(root, 'build/main.js'),
    'resize',
    file,
    '-n',
    deployment.kubectl.namespace,
    '--json',
    '--yes',
    ...words,
  ];
  return new Promise((resolve) => {
    execFile(process.execPath, call, { timeout: 600_000 }, (_, stdout) => resolve(JSON.parse(stdout)));
  });
}

const uids = async () => (await deployment.pods()).map(({ metadata }) => metadata.uid).sort();

it('memory and volumes grow under load, and no write is lost', () =>
  withDiagnostics([deployment], async () => {
    const { kubectl } = deployment;
    await deployment.apply();
    await deployment.ready(START_LIMIT);
    await deployment.verified(START_LIMIT);
    await deployment.client.start();
    await deployment.healthy(60);
    const file = join(mkdtempSync(join(resultsFolder(), 'resize-')), 'cache.yaml');
    writeFileSync(file, AFTER);
    const load = await Load.start(deployment.client, 'resize');
    const from = Date.now();

    const pods = await uids();
    const answer = await resize(file);
    // If the cluster cannot expand volumes, each server gets a new one.
    const canGrow = answer.error === undefined;
    if (!canGrow) expect(answer.error?.message).toContain('--new-volumes');
    const [done] = (canGrow ? answer : await resize(file, '--new-volumes')).topologies ?? [];
    expect(done?.steps.filter((step) => step.do === 'replace-volume')).toHaveLength(canGrow ? 0 : 3);
    await deployment.healthy(60);
    expect((await uids()).filter((uid) => pods.includes(uid))).toEqual(canGrow ? pods : []);

    await deployment.become(rendered(AFTER));
    await kubectl.run(['rollout', 'status', 'statefulset/cache', `--timeout=${ROLLED_WITHIN}s`], {
      timeout: ROLLED_WITHIN * 1000,
    });
    await deployment.healthy(60);
    const window = load.clock.there('volumes and memory grow', from, Date.now());
    const { lost, lostConfirmed, acknowledged, confirmed, unknown, outages } = check(await load.stop(), [window]);
    // The limit allows for parallel tests. production.test.ts measures a switchover by itself.
    const limit = within(1000);
    record({
      kind: 'fault',
      topology: `cache (redis ${await deployment.engineVersion()})`,
      fault: canGrow ? 'volumes enlarged, then more memory' : 'new volumes, then more memory',
      outages: outages.map(({ ms }) => Math.round(ms)),
      limit,
      acknowledged,
      confirmed,
      unknown,
      lost: lost.length,
      lostEach: [lost.length],
      lostConfirmed: lostConfirmed.length,
    });
    expect(lost).toEqual([]);
    expect(Math.max(...outages.map(({ ms }) => ms))).toBeLessThanOrEqual(limit);

    // The PVCs have the requested size, and another resize has nothing to do.
    const claims = await kubectl.list<KubeObject & { spec: { resources: { requests: { storage: string } } } }>('pvc');
    expect(claims.map(({ spec }) => spec.resources.requests.storage)).toEqual(['2Gi', '2Gi', '2Gi']);
    expect(await resize(file)).toMatchObject({ topologies: [{ steps: [] }] });
  }));
