import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Agent } from '../../../src/programs/agent/agent.js';
import { Waiting } from '../../../src/programs/agent/report/log.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { PASSWORD, PORT, startServer } from '../../support/agent/engine.js';
import { startSentinels } from '../../support/agent/sentinel.js';
import { testContext } from '../../support/agent/test-context.js';
import { sleep, until } from '../../support/agent/wait.js';

// The agent ends with the process of this file. What an idle one costs is what its decisions cost: beside them it only asks a few
// questions and reads the answers.
it('an idle agent does not decide at each answer, and decides at once when something happens', async () => {
  const server = await startServer();
  const host = freshAddress();
  const follow = ['--replicaof', server.host, String(PORT), '--masterauth', PASSWORD, '--replica-announce-ip', host];
  const replica = await startServer({ host }, ...follow);
  const hosts = [server.host, replica.host];
  const [sentinel] = await startSentinels(server.host, 2, { addresses: hosts });
  let decisions = 0;
  let agent: Agent | undefined;
  const context = {
    ...testContext(hosts, { MIN_REPLICAS: '1', FENCE: 'yes' }),
    changed: () => agent?.changed(),
  };
  for (const part of ['redis', 'sentinel'])
    writeFileSync(join(context.settings.runDir, `${part}.running`), 'a-token\n');
  agent = new Agent(context, new Waiting(() => context.clock.realNow()), () => {
    decisions++;
  });
  agent.start();
  await until(() => agent?.known.sentinels.get(server.host)?.view?.hasLinkedReplica === true, 'the replica is known');
  await sleep(2000);

  const answers = async () => {
    const [, calls] = /cmdstat_wait:calls=(\d+)/.exec(String(await server.redis('INFO', 'commandstats'))) ?? [];
    return Number(calls);
  };
  // One that decides at each answer never decides less often than answers come, of which these are but a part. On a slow machine some are news, as when a replica
  // reports late: then another four seconds tell.
  const isIdle = async () => {
    const before = await answers();
    decisions = 0;
    await sleep(4000);
    expect(decisions).toBeGreaterThanOrEqual(3);
    return decisions < (await answers()) - before;
  };
  await until(isIdle, 'decides less often than it is answered');

  decisions = 0;
  await sentinel?.kill();
  await until(() => agent?.known.sentinels.get(server.host)?.contact === 'refused', 'its end is known');
  await until(() => decisions > 0, 'decides', 800);
});
