// @module-tag long
import { describe, expect, it, vi } from 'vitest';
import { CertificateAuthority } from '../../../src/cli/rehearse/certificates.js';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { EXTERNAL_FRONT_PORT, SENTINEL_PORT } from '../../../src/contract/ports.js';
import { Network, Profile, type RedisSentinelProps, Sentinels, Tls } from '../../../src/index.js';
import { ask } from '../../../src/redis/connection.js';
import type { TlsConnectOptions } from '../../../src/redis/endpoint.js';
import { hasOpenssl } from '../../support/openssl.js';
import { healthyRehearsal, objectsOf } from '../topology/support/rehearsed.js';

const HOST = 'redis.example.com';
const EXPOSED: RedisSentinelProps = {
  allowPlainText: true,
  network: Network.open(),
  access: { external: { host: HOST, firstPort: 30100 } },
};

function askSentinel({ endpoints }: Rehearsal, port: number, query: string, tls: TlsConnectOptions | undefined) {
  const endpoint = {
    host: endpoints.addressOf(endpoints.sentinels[0] as string),
    port,
    password: endpoints.password,
    tls,
  };
  return ask(endpoint, ['SENTINEL', query, endpoints.masterName], 5000);
}

const askMaster = (rehearsal: Rehearsal, tls?: TlsConnectOptions, port = EXTERNAL_FRONT_PORT) =>
  askSentinel(rehearsal, port, 'GET-MASTER-ADDR-BY-NAME', tls);

const externalAddress = ({ servers }: Rehearsal, pod: string) => [HOST, String(30101 + 3 * servers.indexOf(pod))];

describe('a rehearsed topology with access.external', () => {
  it.each<[string, RedisSentinelProps]>([
    ['separate Sentinels', { profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) }],
    ['the durable profile', { profile: Profile.DURABLE }],
  ])(
    'returns external addresses only to external clients, with %s',
    async (_, props) => {
      const { rehearsal, master } = await healthyRehearsal({ ...EXPOSED, ...props });
      expect(await askMaster(rehearsal)).toMatchObject({ reply: externalAddress(rehearsal, master) });
      expect(await askMaster(rehearsal, undefined, SENTINEL_PORT)).toMatchObject({
        reply: [rehearsal.endpoints.addressOf(master), '6379'],
      });
      const others = JSON.stringify(await askSentinel(rehearsal, EXTERNAL_FRONT_PORT, 'SENTINELS', undefined));
      for (const port of [30103, 30106]) expect(others).toContain(`"ip","${HOST}","port","${port}"`);
    },
    90_000,
  );

  it.skipIf(!hasOpenssl())(
    'requires TLS and a client certificate, and follows a change of the CA',
    async () => {
      const tls = Tls.fromSecret(undefined, { clients: 'required' });
      const { rehearsal, master } = await healthyRehearsal({ ...EXPOSED, tls }, { named: true });
      const answered = { reply: externalAddress(rehearsal, master) };
      const next = new CertificateAuthority('next');
      const { certificate: cert, key } = next.issue({ names: ['DNS:client'] });
      const ofNextCa = { ca: rehearsal.authority.certificate, cert, key };
      expect(await askMaster(rehearsal, rehearsal.endpoints.tls)).toMatchObject(answered);
      for (const rejected of [undefined, { ca: ofNextCa.ca }, ofNextCa]) {
        expect((await askMaster(rehearsal, rejected)).kind).toMatch(/refused|untrusted/);
      }

      rehearsal.renewCertificate(rehearsal.authority, [rehearsal.authority, next]);
      for (const pod of rehearsal.pods) rehearsal.refreshSecret(pod);
      await vi.waitFor(async () => expect(await askMaster(rehearsal, ofNextCa)).toMatchObject(answered), 60_000);
    },
    120_000,
  );

  it.skipIf(!hasOpenssl())(
    'fails the verification if the certificate lacks the external host',
    async () => {
      const tls = Tls.fromSecret();
      const { rehearsal } = await healthyRehearsal({ ...EXPOSED, tls }, { named: true });
      expect(await rehearsal.verify()).toMatchObject({ code: 0 });
      rehearsal.apply(
        objectsOf({ ...EXPOSED, tls, access: { external: { host: 'other.example.com', firstPort: 30100 } } }),
      );
      await Promise.all(rehearsal.pods.map((pod) => rehearsal.replacePod(pod)));
      expect(await rehearsal.verify()).toMatchObject({
        code: 1,
        output: expect.stringContaining('does not include other.example.com'),
      });
    },
    180_000,
  );

  it.skipIf(!hasOpenssl())(
    'accepts plain text and TLS during a TLS transition',
    async () => {
      const tls = Tls.fromSecret(undefined, { transition: 'prefer' });
      const { rehearsal, master } = await healthyRehearsal({ ...EXPOSED, tls }, { named: true });
      for (const options of [undefined, rehearsal.endpoints.tls]) {
        expect(await askMaster(rehearsal, options)).toMatchObject({ reply: externalAddress(rehearsal, master) });
      }
    },
    90_000,
  );
});
