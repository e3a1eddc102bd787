// @module-tag long
import { expect, it } from 'vitest';
import { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../src/cli/shared/kubernetes.js';
import { Auth, Profile, Tls } from '../../../src/index.js';
import { ask } from '../../../src/redis/connection.js';
import { earlierReleases } from '../../support/earlier-releases.js';
import { closeAfterTest } from '../../support/test-cleanup.js';
import { acknowledged } from './support/master-terms.js';
import { objectsOf } from './support/rehearsed.js';

/** The last commit in which the users were part of the pod template. */
const BEFORE_LIVE_USERS = '490e55ef';
const SHOP = { user: 'shop', password: 'of shop' };
const SECRET = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'secure-auth' },
  stringData: { password: 'all', shop: SHOP.password },
};

it('a user keeps its login and its limits at each step of an upgrade', { timeout: 240_000 }, async ({ skip }) => {
  const earlier = await Promise.try(() => earlierReleases<KubeObject>('secure', BEFORE_LIVE_USERS)).catch(() => []);
  skip(earlier.length === 0, 'git does not know that commit');
  const rehearsal = await Rehearsal.create([...(earlier[0]?.objects ?? []), SECRET]);
  closeAfterTest(rehearsal);
  rehearsal.start();
  await rehearsal.healthy();
  const writer = rehearsal.writer({ ...SHOP, keys: 'shop:' });
  const auth = Auth.fromSecret('secure-auth', { users: [{ name: 'shop', keys: ['shop:*'] }] });
  rehearsal.apply([...objectsOf({ name: 'secure', profile: Profile.DURABLE, auth, tls: Tls.fromSecret() }), SECRET]);

  for (const pod of rehearsal.servers.toReversed()) {
    await rehearsal.replacePod(pod);
    await rehearsal.healthy();
    await acknowledged(rehearsal, writer, 20);
    const { addressOf, serverPort, sentinelPort, tls } = rehearsal.endpoints;
    const kindOf = async (port: number, login: object, ...command: string[]) =>
      (await ask({ host: addressOf(pod), port, tls, ...login }, command, 5000)).kind;
    expect([
      await kindOf(sentinelPort, SHOP, 'SENTINEL', 'MASTERS'),
      await kindOf(serverPort, SHOP, 'GET', 'shop:a'),
      await kindOf(serverPort, SHOP, 'GET', 'other'),
      await kindOf(serverPort, { password: 'all' }, 'PING'),
    ]).toEqual(['reply', 'reply', 'denied', 'denied']);
  }
  expect(await writer.report()).toMatchObject({ lost: 0 });
});
