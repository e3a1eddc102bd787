// @module-tag long

import { expect, it } from 'vitest';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { Sentinels } from '../../../src/constructs/topology/sentinels.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { hasEngine } from '../../support/agent/engine.js';
import { hasOpenssl } from '../../support/openssl.js';
import { acknowledged } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { enter, hangs } from './support/tls-transition.js';
import { SECRET, SHOP, USERS } from './support/users.js';
import { refusedIn } from './support/users-guarantees.js';

it.skipIf(!hasOpenssl() || !hasEngine('valkey'))(
  'TLS can be enabled on Valkey with ACL users and separate Sentinel pods',
  async () => {
    const props = {
      profile: Profile.ASYNC,
      engine: Engine.valkey(),
      auth: Auth.fromSecret(undefined, { users: USERS }),
      verification: true,
      sentinels: Sentinels.separate({ count: 3 }),
    };
    const { rehearsal } = await healthyRehearsal(props, { named: true, secret: SECRET });
    const asShop = { user: 'shop', password: SHOP };
    const plain = rehearsal.writer({ ...asShop, tls: false, keys: 'shop:plain:' });
    await acknowledged(rehearsal, plain, 50);
    await enter(rehearsal, 'accept', props);
    const secure = rehearsal.writer({ ...asShop, tls: true, keys: 'shop:secure:' });
    await enter(rehearsal, 'prefer', props);
    await acknowledged(rehearsal, plain, 50);
    expect(await plain.report()).toMatchObject({ lost: 0 });
    await enter(rehearsal, 'only', props);
    await acknowledged(rehearsal, secure, 50);
    expect(await secure.report()).toMatchObject({ lost: 0 });
    expect(await refusedIn(rehearsal)).toEqual([]);
    expect(hangs(rehearsal)).toEqual([]);
  },
  300_000,
);
