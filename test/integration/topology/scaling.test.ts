// @module-tag long
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Profile } from '../../../src/index.js';
import { acknowledged, masterTerms } from './support/master-terms.js';
import { healthyRehearsal, objectsOf, rehearsed } from './support/rehearsed.js';

const untilReady = (rehearsal: Rehearsal, pod: string) =>
  rehearsal.until(() => rehearsal.ready(pod), `${pod} is not ready`, { everyMs: 200 });

it.for([
  ['durable', Profile.DURABLE],
  ['async', Profile.ASYNC],
] as const)(
  'five servers become three without refusing a write, and the verification then passes: %s',
  { timeout: 240_000 },
  async ([, profile], { annotate }) => {
    const { rehearsal } = await healthyRehearsal({ profile, servers: 5 });
    const writer = rehearsal.writer({ writers: 2, perSecond: 50 });
    await acknowledged(rehearsal, writer, 50);
    rehearsal.apply(objectsOf({ profile }));
    const verified = rehearsal.verify();
    const removed = ['cache-4', 'cache-3'].map((pod) => rehearsal.deletePod(pod));
    for (const pod of ['cache-2', 'cache-1', 'cache-0']) {
      await rehearsal.deletePod(pod);
      // The master must accept writes for as long as the pod is away.
      await acknowledged(rehearsal, writer, 100);
      await rehearsal.replacePod(pod);
      await untilReady(rehearsal, pod);
    }
    await Promise.all(removed);
    const { lost, gapMs } = await writer.report();
    await annotate(`longest pause: ${Math.round(gapMs)} ms`);
    expect({ lost, masters: masterTerms(writer.acks) }).toEqual({ lost: 0, masters: ['cache-0', 'cache-2'] });
    const { code, output } = (await verified) ?? {};
    expect(code, output).toBe(0);
  },
);

it.for([
  ['async', Profile.ASYNC],
  ['cache', Profile.CACHE],
] as const)('a single server keeps its data while it grows to three: %s', async ([, profile], { annotate }) => {
  const rehearsal = await rehearsed({ profile });
  rehearsal.apply(objectsOf({ profile, servers: 1 }));
  await rehearsal.replacePod('cache-0');
  const writer = rehearsal.writer({ writers: 2, perSecond: 50 });
  await acknowledged(rehearsal, writer, 100);
  const began = performance.now();
  rehearsal.apply(objectsOf({ profile }));
  rehearsal.start(['cache-1', 'cache-2']);
  for (const pod of ['cache-1', 'cache-2']) await untilReady(rehearsal, pod);
  await rehearsal.replacePod('cache-0');
  await rehearsal.healthy();
  await acknowledged(rehearsal, writer, 100);
  await annotate(`longest pause: ${Math.round(writer.gapMs(began))} ms`);
  expect(await writer.report()).toMatchObject({ lost: 0 });
  const { code, output } = (await rehearsal.verify()) ?? {};
  expect(code, output).toBe(0);
});
