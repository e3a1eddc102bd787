import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Agent } from '../../../src/programs/agent/agent.js';
import { newLocalUser } from '../../../src/programs/agent/election/role-changer.js';
import { WaitTracker } from '../../../src/programs/agent/report/log.js';
import { RecordFile } from '../../../src/programs/agent/storage/record-file.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { PASSWORD, PORT, startServer } from '../../support/agent/engine.js';
import { RUN, recordOf } from '../../support/agent/protocol.js';
import { startSentinels } from '../../support/agent/sentinel.js';
import { testContext } from '../../support/agent/test-context.js';
import { sleep, until } from '../../support/agent/wait.js';

// Decisions account for most of an idle agent's CPU usage. The agent stops when this file's process exits.
it('an idle agent does not run a decision for every reply, but reacts promptly to a change', async () => {
  const server = await startServer();
  const host = freshAddress();
  const follow = ['--replicaof', server.host, String(PORT), '--masterauth', PASSWORD, '--replica-announce-ip', host];
  const replica = await startServer({ host }, ...follow);
  const hosts = [server.host, replica.host];
  const [sentinel] = await startSentinels(server.host, 2, { addresses: hosts });
  let decisions = 0;
  let agent: Agent | undefined;
  const context = {
    ...testContext(hosts, { MIN_REPLICAS: '1', HOLDS_REPLIES: 'yes', BIND: server.host }),
    changed: () => agent?.changed(),
  };
  for (const part of ['redis', 'sentinel']) writeFileSync(join(context.settings.runDir, `${part}.running`), `${RUN}\n`);
  const recordFile = new RecordFile(context.settings.dataDir);
  await recordFile.write(recordOf(1, 0, 2));
  await (await recordFile.prepare()).close();
  await server.redis('ACL', 'SETUSER', ...newLocalUser(context.settings.passwordsDir).split(' ').slice(1));
  agent = new Agent(context, new WaitTracker(() => context.clock.realNow()), () => {
    decisions++;
  });
  await agent.start();
  await until(
    () => agent?.observed.sentinels.get(server.host)?.view?.hasLinkedReplica === true,
    'the replica is known',
  );
  await sleep(2000);

  // In 4 s, the agent gets 12 replies from its server and the two Sentinels. On a slow machine, some replies do report a
  // change, such as a late replica, so the measurement is retried.
  const isIdle = async () => {
    decisions = 0;
    await sleep(4000);
    expect(decisions).toBeGreaterThanOrEqual(3);
    return decisions < 12;
  };
  await until(isIdle, 'decides less often than it is answered');

  decisions = 0;
  await sentinel?.kill();
  await until(() => agent?.observed.sentinels.get(server.host)?.contact === 'refused', 'its end is known');
  await until(() => decisions > 0, 'decides', 800);
});
