import { Duration } from 'cdk8s';
import { expect, test } from 'vitest';
import { acknowledged } from '../topology/support/master-terms.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';

test('a rehearsal waits for a master that takes more than a second to reply', async () => {
  const { rehearsal, master } = await healthyRehearsal({ failover: { downAfter: Duration.seconds(5) } });
  const stall = () => rehearsal.view.redis(master, 'CLIENT', 'PAUSE', '1500', 'ALL');
  const writer = rehearsal.writer();
  await acknowledged(rehearsal, writer, 50);
  await writer.stop();

  await stall();
  expect(await writer.report()).toMatchObject({ lost: 0 });
  await stall();
  expect(await rehearsal.view.redis(master, 'PING')).toBe('PONG');
});
