import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { Tls } from '../../../src/index.js';
import { hasOpenssl } from '../../support/openssl.js';
import { FakePod } from './support/fake-pod.js';
import { PlainClient } from './support/plain-client.js';
import { hasHaproxy } from './support/proxy.js';
import { healthyRehearsal, objectsOf, rehearsed } from './support/rehearsed.js';
import { RehearsedSidecar, type SidecarChanges } from './support/sidecar.js';

/** By how much a plain client may learn later of a new master than one that asks Sentinel, ms, on a machine that may be busy. */
const LATER_MS = 1000;
/** It would wait for longer than any test. */
const PATIENT = { patienceMs: 120_000 };

async function withSidecar(props = {}, changes?: SidecarChanges) {
  const { rehearsal, master } = await healthyRehearsal(props);
  const sidecar = await RehearsedSidecar.of(objectsOf(props), rehearsal, changes);
  sidecar.start();
  const client = () => new PlainClient(sidecar.address, rehearsal.sites.password, PATIENT);
  return { rehearsal, master, sidecar, client };
}

describe.skipIf(!hasHaproxy)('a client without any time limit, with a proxy in its own pod', () => {
  it('is led to the new master as soon as one that asks Sentinel is, whatever became of the last one', {
    tags: 'long',
  }, async () => {
    const { rehearsal, client } = await withSidecar();
    const plain = client();
    for (const [fault, begin, end] of [
      ['killed', (master: string) => void rehearsal.killServer(master), () => {}],
      ['deleted', (master: string) => rehearsal.replacePod(master), () => {}],
      ['frozen with its whole pod', (master: string) => rehearsal.freeze(master), (pod: string) => rehearsal.thaw(pod)],
    ] as const) {
      const master = await rehearsal.healthy();
      const before = plain.acks.length;
      await rehearsal.until(() => plain.acks.length > before + 100, 'nothing is written');
      const writer = rehearsal.writer({ perSecond: 200 });
      const [begun, connections] = [performance.now(), plain.connections];
      const over = begin(master);
      await rehearsal.masterOtherThan(master);
      const count = plain.acks.length;
      await rehearsal.until(() => plain.acks.length > count + 100, `nothing is written once it is ${fault}`);
      await sleep(500);
      const { gapMs } = await writer.report();
      expect(plain.longestGap(begun), fault).toBeLessThan(gapMs + LATER_MS);
      // It waits in the proxy for the next master, and is not refused again and again.
      expect(plain.connections - connections, fault).toBeLessThan(8);
      await over;
      end(master);
    }
    await plain.stop();
  });

  it('notices nothing when the agent of the master, or the pod of a replica, is gone', { tags: 'long' }, async () => {
    const { rehearsal, master, client } = await withSidecar();
    const plain = client();
    const writes = async () => {
      const count = plain.acks.length;
      await rehearsal.until(() => plain.acks.length > count + 100, 'nothing is written');
    };
    await writes();
    const { connections } = plain;
    rehearsal.signalAgent(master, 'SIGKILL');
    await rehearsal.until(() => rehearsal.container(master, 'agent').restarts === 1, 'the agent is not back');
    const replica = rehearsal.servers.find((pod) => pod !== master) as string;
    rehearsal.freeze(replica);
    await sleep(5000);
    await writes();
    expect(plain.connections).toBe(connections);
    rehearsal.thaw(replica);
    await plain.stop();
  });
});

describe.skipIf(!hasHaproxy)("a proxy in an application's pod", () => {
  it('leads readers to replicas, and to the master while there is none', { tags: 'long' }, async () => {
    const { rehearsal, master, sidecar } = await withSidecar();
    const isRead = (role: string) => async () => (await sidecar.role('read', rehearsal.sites.password)) === role;
    await rehearsal.until(isRead('slave'), 'readers are not led to a replica');
    const replicas = rehearsal.servers.filter((pod) => pod !== master);
    // Their Sentinels go on: without a majority of these, the master would be fenced.
    for (const pod of replicas) rehearsal.killServer(pod, 'SIGSTOP');
    await rehearsal.until(isRead('master'), 'readers are not led to the master');
    for (const pod of replicas) rehearsal.killServer(pod, 'SIGCONT');
    await rehearsal.until(isRead('slave'), 'readers are not led to the replicas again');
  });

  it('takes a client that the dead server has refused to the next master, in whatever order it hears of both', async () => {
    const rehearsal = await rehearsed();
    const [last, next] = await Promise.all(
      rehearsal.servers.map((server, ordinal) =>
        FakePod.at(rehearsal.sites.addressOf(server), ordinal === 0 ? 'master' : 'replica'),
      ),
    );
    const sidecar = await RehearsedSidecar.of(objectsOf(), rehearsal);
    sidecar.start();
    const plain = new PlainClient(sidecar.address, undefined, PATIENT);
    await rehearsal.until(() => plain.acks.length > 10, 'no master is found');
    const count = () => plain.acks.length;
    last?.kill();
    await sleep(40);
    last?.says('none');
    await sleep(100);
    next?.says('master');
    const [before, at] = [count(), performance.now()];
    await rehearsal.until(() => count() > before, 'it waits for the dead server');
    // Five attempts at the dead one would take 0.8 s.
    expect(performance.now() - at).toBeLessThan(LATER_MS);
    await plain.stop();
  });

  it('has nothing to warn of in its configuration', async () => {
    const rehearsal = await rehearsed();
    expect((await RehearsedSidecar.of(objectsOf(), rehearsal)).check()).not.toMatch(/WARNING|ALERT/);
  });

  it.skipIf(!hasOpenssl())(
    'speaks TLS for a client that does not, and to nobody of another name (needs openssl)',
    async () => {
      const props = { tls: Tls.fromSecret() };
      const { rehearsal, sidecar } = await withSidecar(props);
      await rehearsal.until(
        async () => (await sidecar.role('master', rehearsal.sites.password)) === 'master',
        'the master is not reached',
      );
      const other = await RehearsedSidecar.of(objectsOf(props), rehearsal, { host: 252, verified: 'somebody.else' });
      other.start();
      await rehearsal.until(() => other.output.includes('master/cache-'), 'the proxy knows of no master');
      expect(await other.role('master', rehearsal.sites.password)).toBeUndefined();
    },
  );
});
