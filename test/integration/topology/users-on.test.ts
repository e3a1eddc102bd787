// @module-tag long
import { expect, it } from 'vitest';
import { Auth, type DefaultUser } from '../../../src/constructs/auth/auth.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { acknowledged } from './support/master-terms.js';
import { roll } from './support/passwords.js';
import { healthyRehearsal, objectsOf, withSecret } from './support/rehearsed.js';
import { admitting, loginOf, SECRET, SHOP } from './support/users.js';

it('enabling ACL users under load with the documented steps loses no write', async () => {
  const { rehearsal } = await healthyRehearsal({}, { secret: SECRET });
  const step = async (defaultUser?: DefaultUser) => {
    const users = [{ name: 'shop', keys: ['shop:*'] }];
    const props: RedisSentinelProps = { auth: Auth.fromSecret(undefined, { users, defaultUser }), verification: true };
    rehearsal.apply(withSecret(objectsOf(props), SECRET));
    await roll(rehearsal);
    const verified = await rehearsal.verify();
    expect(verified?.code, `${defaultUser}: ${verified?.output}`).toBe(0);
  };
  const before = rehearsal.writer({ password: SECRET.password, keys: 'shop:' });
  await acknowledged(rehearsal, before, 50);
  await step('used');
  expect([await admitting(rehearsal, loginOf('default')), await admitting(rehearsal, loginOf('shop'))]).toEqual([6, 6]);
  expect(await before.report()).toMatchObject({ lost: 0 });

  const after = rehearsal.writer({ user: 'shop', password: SHOP, keys: 'shop:' });
  await acknowledged(rehearsal, after, 50);
  await step();
  expect(await after.report()).toMatchObject({ lost: 0 });
  expect([await admitting(rehearsal, loginOf('default')), await admitting(rehearsal, loginOf('shop'))]).toEqual([0, 6]);
}, 240_000);
