// @module-tag long
import { expect, it } from 'vitest';
import { podIds, workspace } from './examples/support.js';
import { PASSWORD } from './support/deployment.js';

const USERS = 'auth: { secret: { name: cache-auth }, users: [{ name: shop, keys: ["shop:*"] }] }';

it.each([
  { key: 'shop', old: `${PASSWORD}-of-shop`, more: USERS },
  {
    key: 'password',
    old: PASSWORD,
    more: 'profile: async\nauth: { secret: { name: cache-auth } }\ntls: { secret: { name: cache-tls } }',
  },
])('revoke proves that the old value of $key is refused, with $more', async ({ key, old, more }) => {
  const { topology, shell } = await workspace(`revoke-${key}`, `memory: 256Mi\n${more}`);
  const revoke = (password: string) => `echo ${password} | cdkrs revoke cache --password-file /dev/stdin --yes`;
  await topology.apply();
  await shell.until(`${revoke(old)} --timeout 1s`, /still the current one/, 1);
  const before = await podIds(topology);

  await shell.must(`kubectl patch secret cache-auth -p '{"stringData":{"${key}":"a-new-password"}}'`);
  await topology.hurryKubelets();
  await shell.until('cdkrs status cache', /the old password still works/);
  expect(await shell.must(revoke('mistyped'), { failures: [1] })).toContain('another old password');
  expect(await shell.must(revoke(old))).toContain('refuses the password: cache-0, cache-1, cache-2.');
  expect(await podIds(topology)).toEqual(before);
  expect(await shell.must(revoke(old))).toContain('refuses the password');
});
