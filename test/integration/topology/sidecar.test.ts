// @module-tag long
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { Tls } from '../../../src/index.js';
import { hasOpenssl } from '../../support/openssl.js';
import { FakePod } from './support/fake-pod.js';
import { PlainClient } from './support/plain-client.js';
import { hasHaproxy } from './support/proxy.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';
import { RehearsedSidecar, type SidecarChanges } from './support/sidecar.js';

/**
 * How much longer the outage may be through the proxy than for a Sentinel client, in milliseconds. It allows for a busy
 * machine.
 */
const LATER_MS = 1000;
/** Client options with a timeout that is never reached. */
const PATIENT = { patienceMs: 120_000 };

async function withSidecar(props = {}, changes?: SidecarChanges) {
  const { rehearsal, master } = await healthyRehearsal(props);
  const sidecar = await RehearsedSidecar.of(props, rehearsal, changes);
  sidecar.start();
  const client = () => new PlainClient(sidecar.address, rehearsal.endpoints.password, PATIENT);
  return { rehearsal, master, sidecar, client };
}

describe.skipIf(!hasHaproxy)('a client without timeouts, behind a sidecar proxy', () => {
  it('reaches the new master about as fast as a Sentinel client, whether the old one is killed, deleted or frozen', async () => {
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
      // The proxy holds the connection until there is a new master, instead of refusing it repeatedly.
      expect(plain.connections - connections, fault).toBeLessThan(8);
      await over;
      end(master);
    }
    await plain.stop();
  });

  it("stays connected when the master's agent restarts or a replica's pod freezes", async () => {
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
  it('routes reads to replicas, or to the master if no replica is available', async () => {
    const { rehearsal, master, sidecar } = await withSidecar();
    const isRead = (role: string) => async () => (await sidecar.role('read', rehearsal.endpoints.password)) === role;
    await rehearsal.until(isRead('slave'), 'readers are not led to a replica');
    const replicas = rehearsal.servers.filter((pod) => pod !== master);
    // Keep their Sentinels running. Without a Sentinel majority, the master would turn its clients away.
    for (const pod of replicas) rehearsal.killServer(pod, 'SIGSTOP');
    await rehearsal.until(isRead('master'), 'readers are not led to the master');
    for (const pod of replicas) rehearsal.killServer(pod, 'SIGCONT');
    await rehearsal.until(isRead('slave'), 'readers are not led to the replicas again');
  });

  it('retries a refused connection on the new master, even if the role updates arrive late', async () => {
    const rehearsal = await rehearsed();
    const [last, next] = await Promise.all(
      rehearsal.servers.map((server, ordinal) =>
        FakePod.at(rehearsal.endpoints.addressOf(server), ordinal === 0 ? 'master' : 'replica'),
      ),
    );
    const sidecar = await RehearsedSidecar.of({}, rehearsal);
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
    // Five attempts to reach the dead server would take 0.8 s.
    expect(performance.now() - at).toBeLessThan(LATER_MS);
    await plain.stop();
  });

  it('has no configuration warnings', async () => {
    const rehearsal = await rehearsed();
    expect((await RehearsedSidecar.of({}, rehearsal)).check()).not.toMatch(/WARNING|ALERT/);
  });

  it.skipIf(!hasOpenssl())(
    'adds TLS for a plaintext client, and rejects a certificate with the wrong hostname (needs openssl)',
    async () => {
      const props = { tls: Tls.fromSecret() };
      const { rehearsal, sidecar } = await withSidecar(props);
      await rehearsal.until(
        async () => (await sidecar.role('master', rehearsal.endpoints.password)) === 'master',
        'the master is not reached',
      );
      const other = await RehearsedSidecar.of(props, rehearsal, { host: 252, verified: 'somebody.else' });
      other.start();
      await rehearsal.until(() => other.output.includes('master/cache-'), 'the proxy knows of no master');
      expect(await other.role('master', rehearsal.endpoints.password)).toBeUndefined();
    },
  );
});
