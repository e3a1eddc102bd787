// @module-tag long
import { expect, it } from 'vitest';
import { Profile, Tls } from '../../../src/index.js';
import { hasOpenssl } from '../../support/openssl.js';
import { ALL, fill, kept } from './support/data.js';
import { healthyRehearsal } from './support/rehearsed.js';

it.skipIf(!hasOpenssl())(
  'with TLS, replicas that detach from a hung master do not connect to themselves, which could block them for 5 s',
  async () => {
    const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE, tls: Tls.fromSecret() });
    await fill(rehearsal, master);
    rehearsal.freeze(master);
    const heir = await rehearsal.masterOtherThan(master);
    const left = [...rehearsal.log(heir, 'redis').matchAll(/REPLICAOF (\S+):(\d+) enabled/g)].filter(
      ([, host = '']) => host.startsWith(heir) || host === rehearsal.endpoints.addressOf(heir),
    );
    expect(left).not.toEqual([]);
    expect(left.map(([, , port]) => Number(port))).not.toContain(rehearsal.endpoints.redisPort);
    rehearsal.thaw(master);
    expect(await kept(rehearsal, await rehearsal.healthy())).toEqual(ALL);
  },
);
