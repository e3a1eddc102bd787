import { App, Chart, JsonPatch, Size } from 'cdk8s';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { HASH_SUFFIX } from '../../../src/contract/inventory.js';
import { REDIS_VERSION, VALKEY_VERSION } from '../../../src/contract/versions/images.js';
import {
  Auth,
  Engine,
  ExternalRedis,
  Persistence,
  Profile,
  RedisSentinel,
  type RedisSentinelProps,
  Sentinels,
  Tls,
  TopologyValidationError,
} from '../../../src/index.js';
import { read } from '../../repository/docs/support/pages.js';
import { isLong } from '../../support/long.js';
import type { PlainObject } from './synth.js';

const MIRROR = 'mirror.example/hub';
const digest = `sha256:${'a'.repeat(64)}`;

/** The props that each subject can have, besides its default. */
const SUBJECTS: readonly (readonly RedisSentinelProps[])[] = [
  [Profile.ASYNC, Profile.DURABLE, Profile.CACHE].map((profile) => ({ profile })),
  [
    { engine: Engine.valkey() },
    { engine: Engine.of({ kind: 'redis', version: REDIS_VERSION, digest }) },
    { engine: Engine.of({ kind: 'valkey', version: VALKEY_VERSION, digest }) },
  ],
  [{ images: { node: `node@${digest}`, shell: 'busybox:1' } }, { images: { programs: 'docker.io/shop/programs:1' } }],
  [{ servers: 5 }, { sentinels: Sentinels.separate({ count: 3 }) }],
  [{ memory: Size.gibibytes(2) }, { redisConfig: { hz: 20 } }],
  [{ auth: Auth.generated({ image: 'node:26' }) }, { auth: Auth.generated({ users: [{ name: 'shop' }] }) }],
  [{ tls: Tls.fromSecret() }, { tls: Tls.certManager({ issuer: { name: 'ca' } }) }],
  [{ access: { master: true, read: true } }],
  [{ metrics: { exporter: true, rules: true } }],
  [{ backup: { schedule: '@daily', to: 's3:a', continuous: true } }, { restore: { from: 's3:a/b' } }],
  [{ migrateFrom: ExternalRedis.server('old') }, { allowPlainText: true, standbyOf: { server: 'other' } }],
  [{ verification: true }, { verification: { image: 'docker.io/library/node:26' } }],
  [{ podTemplate: (spec) => ({ ...spec, priorityClassName: 'high' }) }],
];

const subjects = fc.tuple(...SUBJECTS.map((values) => fc.constantFrom({}, ...values)));

/** The label that this test sets for each row of the documented table. */
const LABELS = {
  '`labels` of the chart': 'chart',
  '`labels`': 'all',
  '`pod.labels`': 'pod',
  '`persistence.claim.labels`': 'claim',
};
const rows = read('docs/library.md')
  .split('\n')
  .map((line) => line.split(/ ?\| ?/).slice(1));
const documented = (column: number) =>
  Object.entries(LABELS).flatMap(([title, label]) =>
    rows.find(([first]) => first === title)?.[column] === 'yes' ? label : [],
  );
const labelsOn = ({ metadata }: PlainObject) => Object.values(LABELS).filter((label) => label in metadata.labels);

function topologyOf(choices: readonly RedisSentinelProps[]): RedisSentinel {
  const chart = new Chart(new App(), 'chart', { namespace: 'shop', labels: { chart: 'yes' } });
  try {
    return new RedisSentinel(chart, 'cache', {
      name: 'cache',
      registry: MIRROR,
      labels: { all: 'yes' },
      pod: { labels: { pod: 'yes' } },
      persistence: Persistence.of({ claim: { labels: { claim: 'yes' } } }),
      ...Object.assign({}, ...choices),
    });
  } catch (error) {
    fc.pre(!(error instanceof TopologyValidationError));
    throw error;
  }
}

function checkImagesAndLabels(object: PlainObject): void {
  const { spec = {} } = object;
  expect(labelsOn(object)).toEqual(documented(1));
  const pod = (spec.jobTemplate?.spec ?? spec).template;
  if (!pod) return;
  expect(labelsOn(pod)).toEqual(documented(2));
  for (const claim of spec.volumeClaimTemplates ?? []) expect(labelsOn(claim)).toEqual(documented(3));
  for (const { image } of [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]) {
    expect(image).toMatch(new RegExp(`^${MIRROR}/\\w+/\\w+[:@]`));
  }
}

function patchOneHashedObject(cache: RedisSentinel, choice: number): void {
  const hashed = cache.node.findAll().filter((child: PlainObject) => child.toJson && HASH_SUFFIX.test(child.name));
  const target: PlainObject = hashed[choice % hashed.length];
  target.addJsonPatch(
    JsonPatch.add(target.kind === 'Job' ? '/spec/template/spec/hostname' : '/data/note', `n${choice}`),
  );
}

test('any combination of props uses the mirror, has the documented labels, and names content by its hash', () => {
  const contents = new Map<string, string>();
  const property = fc.property(subjects, fc.nat(), (choices, patch) => {
    const cache = topologyOf(choices);
    const plain = Chart.of(cache).toJson();
    patchOneHashedObject(cache, patch);
    const patched = Chart.of(cache).toJson();
    for (const object of patched) checkImagesAndLabels(object);

    for (const { kind, metadata, spec, data } of [...plain, ...patched]) {
      if (!HASH_SUFFIX.test(metadata.name)) continue;
      const [title, content] = [`${kind} ${metadata.name}`, JSON.stringify(spec ?? data)];
      expect((contents.get(title) ?? content) === content, `${title} has only one content`).toBe(true);
      contents.set(title, content);
    }
    const mounted = JSON.stringify(patched.map(({ spec }) => spec)).match(/(?<="name":")[\w-]+-[0-9a-f]{8}(?=")/g);
    expect(patched.map(({ metadata }) => metadata.name)).toEqual(expect.arrayContaining(mounted ?? ['a mount']));
  });
  fc.assert(property, isLong ? { numRuns: 200 } : { numRuns: 25, seed: 1 });
});
