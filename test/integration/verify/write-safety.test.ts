// @module-tag long
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { untilLogged } from '../topology/support/agent.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';
import { verdict } from './rehearsed-drill.js';

test('the verification finds a changed write limit, although its user cannot read the settings', async () => {
  const { rehearsal, master } = await healthyRehearsal({ verification: true });
  const permission = ['ACL', 'DRYRUN', 'verification', 'CONFIG', 'GET', 'masterauth'];
  expect(await rehearsal.view.redis(master, ...permission)).toContain('no permissions');
  const healthy = await verdict(rehearsal);
  expect(healthy.code, healthy.output).toBe(0);

  const replica = rehearsal.servers.find((pod) => pod !== master) as string;
  writeFileSync(join(rehearsal.container(replica, 'agent').plan.env.RUN_DIR ?? '', 'keep-settings'), '');
  await rehearsal.view.redis(replica, 'CONFIG', 'SET', 'min-replicas-max-lag', '9');
  await untilLogged(rehearsal, 'setting-not-restored', [replica]);
  const { code, output } = await verdict(rehearsal);
  expect(output).toContain('found min-replicas-to-write 1, min-replicas-max-lag 9 on');
  expect(code).toBe(1);
});
