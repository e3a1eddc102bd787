// @module-tag long
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { CustomKinds } from './support/custom-kinds.js';
import { execute, HELM, hasHelm, manifests, namespaceOf, resultsFolder, root } from './support/environment.js';
import { Kubectl } from './support/kubectl.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { Pending, sleep, until } from './support/wait.js';

// GitOps tools constantly reapply unchanged manifests. These namespaces allow no pods, so only the second apply can
// change an object.

const TOPOLOGIES = readdirSync(manifests);

/** A longer timeout for applying many objects. */
const PATIENT = { timeout: 180_000 };

/** The synthesized output for each format. */
const folders: Record<'kustomize' | 'helm', string> = { kustomize: '', helm: '' };
const custom = new CustomKinds();

beforeAll(async () => {
  for (const format of ['kustomize', 'helm'] as const) {
    folders[format] = mkdtempSync(join(resultsFolder(), `${format}-`));
    const words = [join(root, 'build/main.js'), 'synth', '--format', format, '-o', folders[format]];
    await execute(process.execPath, words, { cwd: root });
  }
  await custom.provide(TOPOLOGIES.flatMap((name) => RenderedTopology.of(name).objects));
});

afterAll(() => custom.remove());

/** Helm merges every topology in the same way. These two include every kind except Secret. */
const BY_HELM = ['cache', 'observed'];

type Apply = (kubectl: Kubectl) => Promise<unknown>;

/** Kustomize and `helm template` give the same objects to the same commands: test/unit/cli/forms.test.ts. */
const WAYS: readonly { readonly how: string; readonly apply: Apply; readonly helm?: true }[] = [
  { how: 'plain, client-side', apply: (kubectl) => kubectl.run(['apply', '-R', '-f', manifests], PATIENT) },
  {
    how: 'plain, server-side',
    apply: (kubectl) => kubectl.run(['apply', '--server-side', '-R', '-f', manifests], PATIENT),
  },
  {
    how: 'helm upgrade --install',
    helm: true,
    async apply({ namespace }) {
      for (const topology of BY_HELM) {
        const words = ['upgrade', '--install', topology, join(folders.helm, topology), '--namespace', namespace];
        await execute(HELM, words);
      }
    },
  },
];

describe('applying the manifests a second time', () => {
  it.each(WAYS.filter(({ helm }) => !helm || hasHelm))('$how: changes nothing', async ({ how, apply }) => {
    await withoutPods(`twice-${how.replace(/\W+/g, '-').toLowerCase()}`, async (kubectl) => {
      await apply(kubectl);
      const before = await settled(kubectl);
      expect(Object.keys(before).length).toBeGreaterThan(12);
      await apply(kubectl);
      expect(await versions(kubectl)).toEqual(before);
    });
  });

  // Report a skipped test only if Helm is missing.
  if (!hasHelm) it('with Helm (not installed)', ({ skip }) => skip());

  it('the documented move from client-side to server-side apply changes no spec, and a further apply changes nothing', async () => {
    await withoutPods('twice-mixed', async (kubectl) => {
      const production = ['-f', join(manifests, 'production')];
      await kubectl.run(['apply', ...production]);
      await settled(kubectl);
      const before = await generations(kubectl);
      await kubectl.run(['apply', ...theWordsOf('--force-conflicts'), ...production]);
      expect(await generations(kubectl)).toEqual(before);
      const after = await settled(kubectl);
      await kubectl.run(['apply', '--server-side', ...production]);
      expect(await versions(kubectl)).toEqual(after);
    });
  });
});

describe('an overlay of the Kustomize base', () => {
  it.each([['namePrefix: staging-'], ['nameSuffix: -blue'], ['replicas: [{ name: production, count: 5 }]']])(
    'with %s is refused by the API server',
    async (line) => {
      await withoutPods(`overlay-${line.slice(4, 7).toLowerCase()}`, async (kubectl) => {
        const overlay = join(folders.kustomize, `overlay-${line.slice(4, 7)}`);
        mkdirSync(overlay);
        writeFileSync(join(overlay, 'kustomization.yaml'), `resources: [../production]\n${line}\n`);
        const { code, stderr } = await kubectl.attempt(['apply', '--dry-run=server', '-k', overlay]);
        expect(code).not.toBe(0);
        expect(stderr).toMatch(/initContainers.*restartPolicy/);
      });
    },
  );
});

/**
 * Returns the options of the `kubectl apply` command in docs/gitops.md that has this option, without `-f` and its path.
 */
function theWordsOf(option: string): string[] {
  const lines = readFileSync(join(root, 'docs/gitops.md'), 'utf8').split('\n');
  const line = lines.find((each) => each.startsWith('kubectl apply ') && each.includes(option)) ?? '';
  const words = line.split(' ').slice(2);
  const file = words.indexOf('-f');
  if (file < 0) throw new Error(`docs/gitops.md has no command kubectl apply -f … ${option}`);
  return words.filter((_, i) => i !== file && i !== file + 1);
}

/** Runs `work` in a temporary namespace whose quota allows no pods. */
async function withoutPods(purpose: string, work: (kubectl: Kubectl) => Promise<void>): Promise<void> {
  const kubectl = new Kubectl(namespaceOf(purpose));
  await kubectl.run(['create', 'namespace', kubectl.namespace]);
  try {
    await kubectl.run(['create', 'quota', 'no-pods', '--hard=pods=0']);
    await work(kubectl);
  } finally {
    await kubectl.run(['delete', 'namespace', kubectl.namespace, '--wait=false']);
  }
}

type ByObject = Readonly<Record<string, string | undefined>>;

const versions = (kubectl: Kubectl) => read(kubectl, ({ metadata }) => `${metadata.resourceVersion}`);
const generations = (kubectl: Kubectl) =>
  read(kubectl, ({ metadata }) => `${metadata.uid} ${metadata.generation ?? 'none'}`);

/** Returns a value for each of the topologies' objects, by kind and name. */
async function read(kubectl: Kubectl, what: (object: KubeObject) => string): Promise<ByObject> {
  const kinds = [...new Set(TOPOLOGIES.flatMap((name) => RenderedTopology.of(name).objects).map(resourceOf))];
  const text = await kubectl.run(['get', kinds.join(','), '-l', 'app.kubernetes.io/instance', '-o', 'yaml']);
  const [list] = parseAllDocuments(text).map((document) => document.toJS() as { items: KubeObject[] });
  return Object.fromEntries(
    (list?.items ?? []).map((object) => [`${object.kind} ${object.metadata.name}`, what(object)]),
  );
}

function resourceOf({ kind, apiVersion = '' }: KubeObject): string {
  return [kind, ...(apiVersion.includes('/') ? [apiVersion.replace(/(.*)\/(.*)/, '$2.$1')] : [])].join('.');
}

/** Waits until no resource version changes for two seconds, and returns the versions. */
async function settled(kubectl: Kubectl): Promise<ByObject> {
  return until(`objects of ${kubectl.namespace} settled`, 60, async () => {
    const before = await versions(kubectl);
    await sleep(2000);
    const now = await versions(kubectl);
    return JSON.stringify(now) === JSON.stringify(before) ? now : new Pending('a status has just changed');
  });
}
