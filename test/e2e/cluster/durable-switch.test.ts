// @module-tag long

import { afterAll, beforeAll, expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { objectsOf } from '../../integration/topology/support/rehearsed.js';
import { check } from '../../support/load/checker.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { Shell } from './support/documented.js';
import { within } from './support/environment.js';
import { Load } from './support/load.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { START_LIMIT } from './support/start.js';

const ROLLOUT_SECONDS = 400;

function manifestOf(profile: Profile): RenderedTopology {
  const objects = objectsOf({ profile, verification: true, access: { master: true } });
  return RenderedTopology.from(objects as unknown as KubeObject[], `cache with ${profile.values.name}`);
}

let deployment: Deployment;

beforeAll(async () => {
  deployment = await Deployment.create(manifestOf(Profile.ASYNC), 'durable-switch');
});

afterAll(() => deployment?.delete());

it('switches from async to durable and back under load, without a restart of the client or a lost write', () =>
  withDiagnostics([deployment], async () => {
    const { kubectl, client } = deployment;
    await deployment.apply();
    await deployment.ready(START_LIMIT);
    await deployment.verified(START_LIMIT);
    await client.start();
    const load = await Load.start(client, 'switch');
    const windows = [];
    for (const profile of [Profile.DURABLE, Profile.ASYNC]) {
      const from = Date.now();
      await deployment.become(manifestOf(profile));
      await kubectl.run(['rollout', 'status', 'statefulset/cache', `--timeout=${ROLLOUT_SECONDS}s`], {
        timeout: ROLLOUT_SECONDS * 1000,
      });
      await deployment.ready(START_LIMIT);
      // Two verification pods must not take each other for applications.
      await Promise.all([deployment.verify(START_LIMIT), new Shell(kubectl.namespace).must('cdkrs verify cache')]);
      windows.push(load.clock.there(profile.values.name, from, Date.now()));
    }
    const verdict = check(await load.stop(), windows);
    console.log(JSON.stringify(verdict.outages));
    expect(verdict.lost).toEqual([]);
    // Without a switchover, the outage is at least `downAfter`.
    expect(Math.max(...verdict.outages.map(({ ms }) => ms))).toBeLessThanOrEqual(within(1000));
  }));
