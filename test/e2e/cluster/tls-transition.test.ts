// @module-tag long
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Persistence, Profile, Tls, type TlsTransition } from '../../../src/index.js';
import { objectsOf } from '../../integration/topology/support/rehearsed.js';
import { check } from '../../support/load/checker.js';
import { ClientPod } from './support/client-pod.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { Load } from './support/load.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { START_LIMIT } from './support/start.js';
import { Pending, until } from './support/wait.js';

type Stage = 'none' | TlsTransition | 'only';

/**
 * The timeout for replacing three pods, in seconds. Each may switch over, and must be ready for 15 s before the next.
 */
const ROLLED_WITHIN = 300;

function manifestIn(stage: Stage): RenderedTopology {
  const transition = stage === 'accept' || stage === 'prefer' ? stage : undefined;
  const tls = stage === 'none' ? undefined : Tls.fromSecret(undefined, { transition });
  const objects = objectsOf({
    profile: Profile.DURABLE,
    persistence: Persistence.appendOnly(),
    tls,
    verification: true,
  });
  return RenderedTopology.from(objects as unknown as KubeObject[], `cache in the stage ${stage}`);
}

let deployment: Deployment;

beforeAll(async () => {
  // This stage creates the TLS Secret, which the first step needs.
  deployment = await Deployment.create(manifestIn('only'), 'tls-transition');
});

afterAll(() => deployment?.delete());

// Three rolling updates take five minutes. test/integration/topology/tls-transition.test.ts rehearses the same steps in
// both directions.
it('enabling TLS in three updates loses no write of plaintext or TLS clients', () =>
  withDiagnostics([deployment], async () => {
    const { kubectl, client: secure } = deployment;
    const plain = new ClientPod(kubectl, { ...secure.props, name: 'plain', tls: undefined });
    const enter = async (stage: Stage) => {
      await deployment.become(manifestIn(stage));
      await kubectl.run(['rollout', 'status', 'statefulset/cache', `--timeout=${ROLLED_WITHIN}s`], {
        timeout: ROLLED_WITHIN * 1000,
      });
      await deployment.ready(START_LIMIT);
      await deployment.verify();
    };
    /** Stops a load, and expects that no acknowledged write is lost. */
    const judged = async (load: Load) => expect(check(await load.stop(), []).lost).toEqual([]);

    await deployment.become(manifestIn('none'));
    await deployment.ready(START_LIMIT);
    await deployment.verified(START_LIMIT);
    await plain.start();
    await secure.start();
    const before = await Load.start(plain, 'before');
    await enter('accept');
    await enter('prefer');
    await tellsNames(deployment);
    const encrypted = await Load.start(secure, 'encrypted');
    await judged(before);
    await enter('only');
    await judged(encrypted);
  }));

/** Waits until all Sentinels report the master by its hostname. */
async function tellsNames({ kubectl, client, manifest }: Deployment): Promise<void> {
  const named = `.${kubectl.namespace}.svc.cluster.local`;
  await until('all Sentinels tell names', 180, async () => {
    const { sentinels } = await client.observe();
    const others = sentinels.filter(({ master = '' }) => !master.includes(named));
    if (sentinels.length === manifest.serverNames.length && others.length === 0) return true;
    return new Pending(others.map(({ host, master, error }) => `${host}: ${master ?? error}`).join(', '));
  });
}
