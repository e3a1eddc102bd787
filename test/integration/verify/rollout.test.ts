import { Duration, Size } from 'cdk8s';
import { expect, test } from 'vitest';
import { Profile } from '../../../src/index.js';
import { healthyRehearsal, objectsOf } from '../topology/support/rehearsed.js';
import { awaitLog, verdict } from './rehearsed-drill.js';

// The first change is invisible to the checks, and the second would fail them on the old pods.
test.for([
  ['memory', {}, { memory: Size.gibibytes(2) }],
  ['quorum', { profile: Profile.ASYNC }, { quorum: 3 }],
] as const)('the Job checks only the new pods after a change of %s', { tags: 'long' }, async ([, props, change]) => {
  const { rehearsal } = await healthyRehearsal(props);
  rehearsal.apply(objectsOf({ ...props, ...change }));
  const result = verdict(rehearsal);
  for (const [updated, pod] of rehearsal.servers.toReversed().entries()) {
    await awaitLog(rehearsal, `${updated} of 3 pods are updated`);
    await rehearsal.healthy();
    await rehearsal.replacePod(pod);
  }
  const { code, output } = await result;
  expect(code, output).toBe(0);
});

test('the Job names the pods that a stuck rollout has not replaced, and checks nothing', async () => {
  const { rehearsal } = await healthyRehearsal();
  rehearsal.apply(objectsOf({ memory: Size.gibibytes(2), verification: { readyTimeout: Duration.seconds(2) } }));
  const { code, output } = await verdict(rehearsal);
  expect(code, output).toBe(2);
  expect(output).toMatch(/the rollout has made no progress for 2 s .*runs another revision/);
  expect(output).not.toContain('set-get');
});
