// @module-tag long
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { Tls } from '../../../src/index.js';
import type { Counting } from '../../e2e/clients/counting.js';
import { GoRedis } from '../../e2e/clients/programs/go.js';
import { CELERY, inCelery, inPlainCelery, inPython, inRq, PYTHON, RQ } from '../../e2e/clients/programs/python.js';
import { hasOpenssl } from '../../support/openssl.js';
import { Application } from './support/application.js';
import { SENDS_NOTHING, sendsNothing } from './support/impostor.js';
import { hasHaproxy } from './support/proxy.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { RehearsedSidecar } from './support/sidecar.js';

/** The go-redis version under test. */
const GO_REDIS = 'v9.17.3';
const goFolder = mkdtempSync(join(tmpdir(), 'go-client-'));
afterAll(() => rmSync(goFolder, { recursive: true, force: true }));
const goRedis = await GoRedis.of(GO_REDIS, goFolder);

/** The timeout for downloading and compiling a client, in milliseconds. */
const COMPILED_WITHIN_MS = 900_000;

interface Client {
  readonly client: string;
  readonly isThere: boolean;
  readonly counting: (hasTls: boolean) => Promise<Counting>;
  readonly hasTls: boolean;
}

const CLIENTS: readonly Client[] = [
  { client: 'redis-py', isThere: PYTHON !== undefined, counting: async (hasTls) => inPython(hasTls), hasTls: true },
  {
    client: 'go-redis',
    isThere: goRedis !== undefined,
    counting: async (hasTls) => (goRedis as GoRedis).counting(hasTls),
    hasTls: true,
  },
];

describe.skipIf(CELERY === undefined)('the snippet of docs/clients.md for Celery', () => {
  it.skipIf(!hasHaproxy)(
    'runs tasks through a sidecar proxy after the master is killed',
    async () => {
      const { rehearsal, master } = await healthyRehearsal();
      const sidecar = await RehearsedSidecar.of({}, rehearsal);
      sidecar.start();
      const celery = { ...inPlainCelery(), environment: { REDIS_HOST: sidecar.address, REDIS_PORT: '6379' } };
      await Application.of(rehearsal, celery).resumes(rehearsal, master, 'SIGKILL');
    },
    180_000,
  );

  it('runs tasks after the master is killed', async () => {
    const { rehearsal, master } = await healthyRehearsal();
    await Application.of(rehearsal, inCelery(false)).resumes(rehearsal, master, 'SIGKILL');
  }, 180_000);

  it.skipIf(!hasOpenssl())(
    'with the options for TLS runs tasks after the master is killed',
    async () => {
      const { rehearsal, master } = await healthyRehearsal({ tls: Tls.fromSecret() });
      await Application.of(rehearsal, inCelery(true)).resumes(rehearsal, master, 'SIGKILL');
    },
    180_000,
  );

  it.skipIf(!hasOpenssl())(
    `with the options for TLS ${SENDS_NOTHING}`,
    async () => sendsNothing(inCelery(true)),
    120_000,
  );
});

describe.skipIf(RQ === undefined || !hasHaproxy)('the snippet of docs/clients.md for RQ', () => {
  it.each(['SIGSTOP', 'SIGKILL'] as const)(
    'runs jobs through a sidecar proxy after the master gets %s',
    async (signal) => {
      const { rehearsal, master } = await healthyRehearsal();
      const sidecar = await RehearsedSidecar.of({}, rehearsal);
      sidecar.start();
      const rq = { ...inRq(), environment: { REDIS_HOST: sidecar.address, REDIS_PORT: '6379' } };
      await Application.of(rehearsal, rq).resumes(rehearsal, master, signal);
    },
    180_000,
  );
});

for (const { client, isThere, counting, hasTls } of CLIENTS) {
  describe.skipIf(!isThere)(`the snippet of docs/clients.md for ${client}`, () => {
    beforeAll(async () => {
      for (const how of hasTls ? [true, false] : [false]) await counting(how);
    }, COMPILED_WITHIN_MS);

    it('writes to the next master when the first one is killed', async () => {
      const { rehearsal, master } = await healthyRehearsal();
      await Application.of(rehearsal, await counting(false)).survives(rehearsal, master, 'SIGKILL');
    }, 120_000);

    it.runIf(hasTls && hasOpenssl())(
      'with the options for TLS verifies names, and writes to the next master',
      async () => {
        const { rehearsal, master } = await healthyRehearsal({ tls: Tls.fromSecret() });
        await Application.of(rehearsal, await counting(true)).survives(rehearsal, master, 'SIGKILL');
      },
      120_000,
    );

    it.runIf(hasTls && hasOpenssl())(
      `with the options for TLS ${SENDS_NOTHING}`,
      async () => sendsNothing(await counting(true)),
      120_000,
    );
  });
}
