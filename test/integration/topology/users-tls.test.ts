import { expect, it } from 'vitest';
import { Tls } from '../../../src/constructs/tls/tls.js';
import { hasOpenssl } from '../../support/openssl.js';
import { fastRenewalAgent } from './support/fast-agent.js';
import { acknowledged } from './support/master-terms.js';
import { renew } from './support/tls-renewal.js';
import { SHOP, startWithUsers } from './support/users.js';
import { forget, refusedIn } from './support/users-guarantees.js';

it.skipIf(!hasOpenssl())(
  "with TLS, the users' permissions suffice for a failover, a switchover, a certificate renewal and a drill",
  { tags: 'quick' },
  async () => {
    const { rehearsal, master } = await startWithUsers({ tls: Tls.fromSecret() }, { agent: await fastRenewalAgent() });
    await forget(rehearsal);
    const writer = rehearsal.writer({ user: 'shop', password: SHOP, keys: 'shop:' });
    await acknowledged(rehearsal, writer, 50);
    await renew(rehearsal);
    expect(await rehearsal.healthy()).toBe(master);
    expect(await writer.report()).toMatchObject({ lost: 0 });

    rehearsal.killServer(master);
    const second = await rehearsal.masterOtherThan(master);
    await rehearsal.healthy();
    await rehearsal.replacePod(second);
    await rehearsal.healthy();
    const verified = await rehearsal.verify();
    expect(verified?.code, verified?.output).toBe(0);
    expect(await refusedIn(rehearsal)).toEqual([]);
  },
);
