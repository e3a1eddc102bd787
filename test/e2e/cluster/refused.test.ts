import type { StatefulSetSpec } from 'kubernetes-types/apps/v1.js';
import { afterAll, describe, expect, it } from 'vitest';
import { compare } from '../../../src/cli/diff/compare.js';
import { textOf } from '../../../src/cli/diff/topology-manifest.js';
import { IMMUTABLE_FIELDS } from '../../../src/cli/diff/volumes.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { withoutNamespace } from '../../../src/cli/shared/manifest-input.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { BARE, CHANGES } from '../../unit/constructs/every-key.js';
import { namespaceOf } from './support/environment.js';
import { Kubectl } from './support/kubectl.js';

// Checks that `diff` predicts exactly the edits that a real API server rejects. The namespaces allow no pods.

/** A longer timeout for applying many objects. */
const PATIENT = { timeout: 180_000 };

/** One namespace for each original topology file, which is faster than deleting and applying it again. */
const places = new Map<string, Promise<Kubectl>>();

afterAll(async () => {
  const names = (await Promise.all(places.values())).map(({ namespace }) => namespace);
  await new Kubectl('default').run(['delete', 'namespace', ...names, '--wait=false']);
});

function placeOf(text: string): Promise<Kubectl> {
  const made = places.get(text) ?? apply(text, new Kubectl(namespaceOf(`refused-${places.size}`)));
  places.set(text, made);
  return made;
}

async function apply(text: string, kubectl: Kubectl): Promise<Kubectl> {
  await kubectl.run(['create', 'namespace', kubectl.namespace]);
  await kubectl.run(['create', 'quota', 'no-pods', '--hard=pods=0']);
  // Skip the programs, which are most of the size. A changed program is a new ConfigMap, not an edit.
  const objects = objectsOf(text)
    .filter(isBuiltIn)
    .filter(({ data }) => !Object.keys(data ?? {}).some((file) => file.includes('.cjs')));
  await kubectl.run(['apply', '-f', '-'], { stdin: inPlace(objects), ...PATIENT });
  return kubectl;
}

/** Returns the objects that the API server rejects in a dry run, as `Kind name`. */
async function refusedBy(before: string, after: readonly KubeObject[]): Promise<string[]> {
  if (after.length === 0) return [];
  const kubectl = await placeOf(before);
  const words = ['apply', '--dry-run=server', '--validate=false', '-f', '-'];
  const { code, stderr } = await kubectl.attempt(words, { stdin: inPlace(after), ...PATIENT });
  // kubectl prints `The StatefulSet "cache" is invalid: …` for one object, and `…: StatefulSet.apps "cache" is invalid:
  // …` for several.
  const refused = [...stderr.matchAll(/(?:^The |: )(\w+)[\w.]* "([^"]+)" is invalid: /gm)];
  if (code !== 0 && refused.length === 0) throw new Error(stderr);
  return refused.map(([, kind, name]) => `${kind} ${name}`).sort();
}

function inPlace(objects: readonly KubeObject[]): string {
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects.map(withoutNamespace) });
}

/** Whether Kubernetes serves the object's kind without a CRD. */
const isBuiltIn = ({ apiVersion }: KubeObject) =>
  !/\./.test(apiVersion.split('/', 1)[0] ?? '') || apiVersion.includes('.k8s.io/');

/** Returns the built-in objects that exist in both versions and differ. */
function edited(before: readonly KubeObject[], after: readonly KubeObject[]): KubeObject[] {
  return after.filter(isBuiltIn).filter((object) => {
    const other = before.find(({ kind, metadata }) => kind === object.kind && metadata.name === object.metadata.name);
    return other !== undefined && textOf(other) !== textOf(object);
  });
}

/** The edited topology files, grouped by their original. */
const EDITS = new Map<string, string[]>();
for (const change of Object.values({ ...CHANGES, ...BARE })) {
  const [before, after] = typeof change === 'string' ? ['', change] : change;
  EDITS.set(before, [...(EDITS.get(before) ?? []), after]);
}

describe('the API server rejects exactly the edits that diff predicts', { tags: 'long' }, () => {
  it.each([...EDITS])('%j', async (before, edits) => {
    const old = objectsOf(before);
    const [announced, others] = [new Map<string, KubeObject>(), new Map<string, KubeObject>()];
    for (const after of edits) {
      const now = objectsOf(after);
      const { findings } = compare({ topology: 'cache', before: old, after: now, operand: 'cache' });
      const kinds = findings.filter(({ kind }) => kind === 'refused').map(({ field }) => field.split(' ')[0]);
      for (const object of edited(old, now))
        (kinds.includes(object.kind) ? announced : others).set(textOf(object), object);
    }
    // A dry run changes nothing, so all edits can be sent at once and are compared with the same original.
    expect(await refusedBy(before, [...others.values()])).toEqual([]);
    const names = [...announced.values()].map(({ kind, metadata }) => `${kind} ${metadata.name}`);
    expect(await refusedBy(before, [...announced.values()])).toEqual(names.sort());
  });
});

const withSpec = (change: (spec: StatefulSetSpec) => object) => (object: KubeObject) => ({
  ...object,
  spec: { ...(object.spec as StatefulSetSpec), ...change(object.spec as StatefulSetSpec) },
});

/** Changes the selector, and the pod labels to match it. */
const otherSelector = withSpec(({ selector, template }) => {
  const labels = { ...template.metadata?.labels, more: 'yes' };
  return {
    selector: { matchLabels: { ...selector?.matchLabels, more: 'yes' } },
    template: { ...template, metadata: { ...template.metadata, labels } },
  };
});

const OF_A_BALANCER =
  'auth: { generated: {} }\nallowPlainText: true\nnetwork: open\naccess: { master: { type: LoadBalancer, loadBalancerClass: example.com/a } }\nverification: true';
const OF_A_LITERAL = 'allowInsecureAuth: true\nauth: { literal: a-password }';

/** An edit for each immutable field. */
const OTHER: Readonly<Record<string, (object: KubeObject) => object>> = {
  'StatefulSet spec.serviceName': withSpec(() => ({ serviceName: 'other' })),
  'StatefulSet spec.podManagementPolicy': withSpec(() => ({ podManagementPolicy: 'OrderedReady' })),
  'StatefulSet spec.selector': otherSelector,
  'Deployment spec.selector': otherSelector,
  'Job spec.template': withSpec(({ template }) => ({
    template: { ...template, metadata: { labels: { ...template.metadata?.labels, more: 'yes' } } },
  })),
  'Job spec.selector': withSpec(() => ({ selector: { matchLabels: { more: 'yes' } } })),
  'Service spec.clusterIP': withSpec(() => ({ clusterIP: 'None' })),
  'Service spec.loadBalancerClass': withSpec(() => ({ loadBalancerClass: 'example.com/b' })),
  'ConfigMap data': (object) => ({ ...object, data: { more: 'yes' } }),
  'Secret type': (object) => ({ ...object, type: 'example.com/other' }),
  'RoleBinding roleRef': (object) => ({ ...object, roleRef: { ...(object.roleRef as object), name: 'other' } }),
};

describe('Kubernetes rejects', () => {
  it.each(IMMUTABLE_FIELDS.map(({ kind, field }) => `${kind} ${field}`))('a change of %s', async (field) => {
    const kind = field.split(' ')[0];
    const text = kind === 'Secret' ? OF_A_LITERAL : OF_A_BALANCER;
    const before = objectsOf(text).find(
      (object) =>
        object.kind === kind &&
        (kind !== 'ConfigMap' || object.immutable === true) &&
        (kind !== 'Service' || object.metadata.name === 'cache-master'),
    ) as KubeObject;
    const after = OTHER[field]?.(before) as KubeObject;
    expect(await refusedBy(text, [after])).toEqual([`${kind} ${before.metadata.name}`]);
    const announced = compare({ topology: 'cache', before: [before], after: [after], operand: 'cache' }).findings;
    expect(announced.filter((finding) => finding.kind === 'refused').map((finding) => finding.field)).toContain(field);
  });
});
