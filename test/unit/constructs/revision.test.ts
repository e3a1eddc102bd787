import { ApiObject, App, Chart, JsonPatch, Size } from 'cdk8s';
import { expect, test } from 'vitest';
import { REVISION_ANNOTATION, VERIFIES_ANNOTATION } from '../../../src/contract/names.js';
import { Profile, RedisSentinel, type RedisSentinelProps, Sentinels } from '../../../src/index.js';

/** Returns the revisions of the StatefulSets' pods, and those that the verification Job waits for. */
function revisionsOf(props: RedisSentinelProps, ...patches: JsonPatch[]) {
  const chart = new Chart(new App(), 'test');
  new RedisSentinel(chart, 'Redis', { name: 'cache', verification: true, ...props });
  chart.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .find(({ kind }) => kind === 'StatefulSet')
    ?.addJsonPatch(...patches);
  const annotations = chart.toJson().map(({ spec }) => spec?.template?.metadata.annotations ?? {});
  const valuesOf = (key: string): string[] => annotations.flatMap((one) => one[key]?.split(' ') ?? []);
  return { pods: valuesOf(REVISION_ANNOTATION), awaited: valuesOf(VERIFIES_ANNOTATION) };
}

const LABEL = JsonPatch.add('/spec/template/metadata/labels/team', 'shop');

test.each<[string, RedisSentinelProps, ...JsonPatch[]]>([
  ['a prop', { memory: Size.gibibytes(2) }],
  ['the number of servers', { servers: 5 }],
  ['the place of the Sentinels', { profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) }],
  ['a JSON patch', {}, LABEL],
])('the Job waits for a new revision after a change of %s', (_, props, ...patches) => {
  const { pods, awaited } = revisionsOf(props, ...patches);
  expect(awaited.toSorted()).toEqual(pods.toSorted());
  expect(pods).not.toContain(revisionsOf({}).pods[0]);
});

test('a change that replaces no pod keeps the revision', () => {
  const podsOf = (cpu: string, other: RedisSentinelProps = {}) =>
    revisionsOf({ resources: { redis: { cpu } }, ...other }).pods;
  expect(podsOf('0.5')).toEqual([expect.stringMatching(/^cache-\w{8}$/)]);
  expect(podsOf('500m')).toEqual(podsOf('0.5'));
  expect(podsOf('0.5', { verification: false })).toEqual(podsOf('0.5'));
  expect(podsOf('0.5', { stopped: true })).toEqual(podsOf('0.5'));
});
