// @module-tag long
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { CertificateAuthority } from '../../../src/cli/rehearse/certificates.js';
import { SIGNATURE_HEADER } from '../../../src/contract/receiving.js';
import { Drill, Tls } from '../../../src/index.js';
import { ReceivingTopology } from '../../../src/programs/replication/receiving-topology.js';
import type { Address, TlsConnectOptions } from '../../../src/redis/endpoint.js';
import { RECEIVING, untilPhase } from '../../support/feeder-client.js';
import { hasOpenssl } from '../../support/openssl.js';
import { patchedAgent } from '../../support/patched-agent.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';

const ATTACH = { order: 'attach', host: '127.0.0.1', port: 1, source: 'the-source' } as const;

/** Starts a proxy on the agent's own address, which records all bytes that are sent to the agent. */
async function listenIn(agent: Address) {
  let recorded = '';
  const proxy = createServer((client) => {
    const upstream = connect(agent).on('error', () => client.destroy());
    client.on('error', () => upstream.destroy());
    client.on('data', (bytes) => {
      recorded += bytes.toString('latin1');
    });
    client.pipe(upstream).pipe(client);
  });
  await once(proxy.listen(0, agent.host), 'listening');
  onTestFinished(() => void proxy.close());
  return { address: { host: agent.host, port: (proxy.address() as AddressInfo).port }, recorded: () => recorded };
}

async function receiving(tls: Tls, agent?: string) {
  const rehearsal = await rehearsed({ ...RECEIVING, tls }, { agent });
  rehearsal.start();
  await untilPhase(rehearsal, 'receiving');
  const { endpoints } = rehearsal;
  const { address, recorded } = await listenIn({ host: endpoints.addressOf('cache-0'), port: endpoints.agentPort });
  const order = async (tls: TlsConnectOptions | undefined) => {
    const topology = new ReceivingTopology({
      agents: [address],
      servers: [{ ...address, tls }],
      password: endpoints.internalPassword,
    });
    return topology.order(0, await topology.status(0), ATTACH);
  };
  return { order, recorded, trusted: { ca: rehearsal.authority.certificate } };
}

describe.skipIf(!hasOpenssl())('with TLS (needs openssl)', { timeout: 120_000 }, () => {
  it.each([undefined, 'accept', 'prefer'] as const)(
    'neither a listener nor an untrusted agent gets a signature (transition: %s)',
    async (transition) => {
      const { order, recorded, trusted } = await receiving(Tls.fromSecret(undefined, { transition }));
      await expect(order({ ca: new CertificateAuthority().certificate })).rejects.toThrow(/certificate/);
      expect(await order(trusted)).toMatchObject({ attached: true });
      expect(recorded()).not.toContain(SIGNATURE_HEADER);
      // A sender from before an upgrade or a transition still works. This also shows that the listener can see signatures.
      expect(await order(undefined)).toMatchObject({ attached: true });
      expect(recorded()).toContain(SIGNATURE_HEADER);
    },
  );

  it('no order is downgraded if an agent serves only plaintext', async () => {
    const agent = await patchedAgent({
      source: 'main.ts',
      from: 'agent?.context.tlsStore?.secureContext',
      to: 'undefined',
    });
    // In this step of a transition, the agents still reach each other in plaintext.
    const { order, recorded, trusted } = await receiving(Tls.fromSecret(undefined, { transition: 'accept' }), agent);
    await expect(order(trusted)).rejects.toThrow();
    expect(recorded()).not.toContain(SIGNATURE_HEADER);
  });

  it("a drill's switchover works", async () => {
    const { rehearsal, master } = await healthyRehearsal({
      tls: Tls.fromSecret(),
      verification: { drill: Drill.switchover() },
    });
    expect(await rehearsal.verify()).toMatchObject({ code: 0 });
    expect(await rehearsal.healthy()).not.toBe(master);
  });
});
