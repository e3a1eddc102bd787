import { JsonPatch } from 'cdk8s';
import { expect, test } from 'vitest';
import { compare } from '../../../../src/cli/diff/compare.js';
import { comparisonText } from '../../../../src/cli/diff/run.js';
import { objectsOf } from './topologies.js';

const { add, remove, replace } = JsonPatch;
const POD = '/spec/template/spec';
const SYSCTL = { name: 'sysctl', image: 'busybox:1' };
const generated = objectsOf('');

const edited = (...patches: JsonPatch[]) =>
  generated.map((object) =>
    object.kind === 'StatefulSet' ? JsonPatch.apply(structuredClone(object), ...patches) : object,
  );

const textOf = (before: typeof generated, after: typeof generated) =>
  comparisonText(compare({ topology: 'cache', operand: 'cache', before, after })).replaceAll(/\s+/g, ' ');

test.each<[string, JsonPatch[]]>([
  ['lack the sidecar agent', [replace(`${POD}/initContainers`, [SYSCTL])]],
  ['lack the sidecar gateway', [remove(`${POD}/initContainers/1`)]],
  ['lack the sidecar sentinel', [remove(`${POD}/initContainers/2`)]],
  ['lack the container redis', [replace(`${POD}/containers`, [SYSCTL])]],
  ['lack the preStop hook', [remove(`${POD}/containers/0/lifecycle`)]],
  ['variable MAX_LAG', [remove(`${POD}/initContainers/0/env`)]],
  ['configured for 3', [replace('/spec/replicas', 5)]],
  ['custom update strategy', [replace('/spec/updateStrategy/type', 'OnDelete'), add(`${POD}/containers/-`, SYSCTL)]],
])('gives no forecast for edited manifests: %s', (reason, patches) => {
  const text = textOf(generated, edited(...patches));
  expect(text).toContain('There is no forecast');
  expect(text).toContain(reason);
  expect(text).not.toMatch(/No write is lost|NaN|undefined/);
});

test('gives no forecast for replacing pods that have no agent', () => {
  expect(textOf(edited(remove(`${POD}/initContainers`)), generated)).toMatch(/no forecast.*current pods of cache lack/);
});

test('gives the usual forecast for an additional init container', () => {
  expect(textOf(generated, edited(add(`${POD}/initContainers/0`, SYSCTL)))).toContain('No write is lost');
});
