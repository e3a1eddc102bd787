import { expect, test } from 'vitest';
import type { Pod } from '../../../src/cli/shared/kubernetes.js';
import { describePodProblem, podProblem } from '../../../src/cli/shared/pod-problem.js';

const STARTED = { image: 'redis', imageID: '', restartCount: 0 };

const pod = (status: Pod['status'], deletionTimestamp?: string): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'cache-0', deletionTimestamp },
  spec: { containers: [] },
  status,
});

test.each<[string, Pod, boolean, string?, RegExp?]>([
  ['a ready pod', pod({}), true],
  ['a terminating pod', pod({}, '2026-01-01'), true, 'is terminating', /^Wait/],
  [
    'an unschedulable pod',
    pod({ conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: 'no room' }] }),
    false,
    'cannot be scheduled: no room',
    /^kubectl describe pod/,
  ],
  [
    'an image that cannot be pulled',
    pod({
      initContainerStatuses: [
        { ...STARTED, name: 'agent', ready: false, state: { waiting: { reason: 'ImagePullBackOff' } } },
      ],
    }),
    false,
    'cannot start its container agent: ImagePullBackOff',
    /^Correct the topology's `engine`, `images`/,
  ],
  [
    'a crash-looping container, regardless of its message',
    pod({
      containerStatuses: [
        {
          ...STARTED,
          name: 'redis',
          ready: false,
          state: { waiting: { reason: 'CrashLoopBackOff', message: 'see the ImagePullSecrets' } },
        },
      ],
    }),
    false,
    'cannot start its container redis: CrashLoopBackOff, see the ImagePullSecrets',
    /^kubectl logs cache-0 -c redis --previous$/,
  ],
  [
    'a starting pod',
    pod({
      containerStatuses: [
        { ...STARTED, name: 'redis', ready: false, state: { waiting: { reason: 'PodInitializing' } } },
      ],
    }),
    false,
    'is not ready (containers: redis)',
    /^kubectl describe pod cache-0$/,
  ],
  [
    'a pod whose node is gone',
    pod({ containerStatuses: [{ ...STARTED, name: 'redis', ready: true }] }),
    false,
    'is not ready (its node may be gone)',
    /^kubectl describe/,
  ],
])('gives the problem and fix, if any, for %s', (_, item, ready, message, fix) => {
  const problem = podProblem(item, ready);
  const recreates = message?.includes('ImagePullBackOff') ? 'pods' : undefined;
  expect(problem && describePodProblem('cache-0', problem)).toEqual(
    message && { message, fix: expect.stringMatching(fix ?? ''), recreates },
  );
});
