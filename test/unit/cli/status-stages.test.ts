import { expect, test } from 'vitest';
import { evaluate } from '../../../src/cli/status/evaluate.js';
import { objectsOf } from './diff/topologies.js';
import { observed } from './support/observed.js';

const tls = (stage: string) => `profile: async\ntls: { secret: {}, transition: ${stage} }`;

/** Returns the text of the findings about stages. `why` is the state of the last pod's certificate. */
function report(topology: string, { updatedReplicas = 3, why = 'in use' } = {}): string {
  const status = { replicas: 3, readyReplicas: 3, updatedReplicas };
  const found = objectsOf(topology).flatMap((object) => (object.kind === 'StatefulSet' ? { ...object, status } : []));
  const agent = (why: string) => ({ certificate: { why, expires: '2028-01-01T00:00:00Z', days: 365 } });
  const { findings } = evaluate({
    ...observed({ agents: [agent('in use'), agent('in use'), agent(why)] }),
    objects: { inventory: [], found, unreadable: {}, pods: [] },
  });
  return findings.flatMap(({ message, fix }) => (message.includes(': stage ') ? `${message} ${fix}` : [])).join('\n');
}

test.each([
  [tls('accept'), /stage 1 of 4 .* is complete.* To continue, commit `transition: internal`/],
  [tls('internal'), /stage 2 of 4 .* commit `transition: prefer`.* once no application uses TLS, commit .*accept/],
  [tls('prefer'), /stage 3 of 4 .* once every application uses TLS, commit `tls` without `transition`/],
  ['tls: { secret: {} }', /^$/],
])('status names the complete stage and the next commit for %s', (topology, expected) => {
  expect(report(topology)).toMatch(expected);
});

test('a stage is not complete while an old pod runs', () => {
  expect(report(tls('accept'), { updatedReplicas: 2 })).toMatch(/is in progress: not all pods of cache .* Wait/);
});

test('a TLS stage is not complete while a Sentinel waits for its restart', () => {
  expect(report(tls('internal'), { why: 'the local Sentinel restarts next' })).toMatch(/is in progress: in cache-2/);
});
