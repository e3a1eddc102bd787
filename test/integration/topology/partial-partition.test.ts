import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Profile } from '../../../src/index.js';
import { canDropPackets, RehearsalNetwork } from '../../support/rehearsal-network.js';
import { acknowledged } from './support/master-terms.js';
import { rehearsed } from './support/rehearsed.js';

async function startUnderWrites() {
  const rehearsal = await rehearsed({ profile: Profile.DURABLE });
  const network = new RehearsalNetwork(rehearsal);
  onTestFinished(() => network.close());
  rehearsal.start();
  const master = await rehearsal.healthy();
  const replicas = rehearsal.servers.filter((pod) => pod !== master) as [string, string];
  const writer = rehearsal.writer({ perSecond: 50, timeoutMs: 10_000 });
  await acknowledged(rehearsal, writer, 50);
  return { rehearsal, network, master, replicas, writer };
}

describe.runIf(canDropPackets())('durable loses no write', { timeout: 120_000 }, () => {
  it('if the master crashes while one replica is being replaced, and the stream to the other is held up', {
    tags: 'long',
  }, async () => {
    const { rehearsal, network, master, replicas, writer } = await startUnderWrites();
    const [replaced, lagging] = replicas;
    const heal = network.drop({ from: [lagging], container: 'redis', to: master, packets: 'reply data' });
    await acknowledged(rehearsal, writer, 50);
    await rehearsal.deletePod(replaced);
    expect(await rehearsal.view.redis(lagging, 'EXISTS', writer.acks.at(-1)?.key as string)).toBe(0);
    expect(await rehearsal.view.info(lagging, 'replication')).toMatchObject({ master_link_status: 'up' });

    const server = rehearsal.container(master, 'redis');
    server.hold();
    rehearsal.killServer(master);
    // This is ample time for a failover, in which the lagging replica would be the only candidate.
    await sleep(3000);
    expect(await rehearsal.view.role(lagging)).toBe('replica');
    heal();
    server.release();
    rehearsal.start([replaced]);
    await rehearsal.healthy();
    await acknowledged(rehearsal, writer, 50);
    expect(await writer.report()).toMatchObject({ lost: 0 });
  });

  it('if the Sentinels cannot reach a master whose agent hangs, while its replicas still confirm', {
    tags: 'quick',
  }, async () => {
    const { rehearsal, network, master, replicas, writer } = await startUnderWrites();
    rehearsal.signalAgent(master, 'SIGSTOP');
    const heal = network.drop(
      { from: rehearsal.servers, container: 'sentinel', to: master, port: rehearsal.endpoints.redisPort },
      { to: master, packets: 'handshakes' },
    );
    const partition = sleep(9000);
    await acknowledged(rehearsal, writer, 10);
    expect(writer.acks.at(-1)?.server).toBe(master);
    expect(await rehearsal.masterOtherThan(master)).toBeOneOf(replicas);
    await partition;
    heal();
    rehearsal.signalAgent(master, 'SIGCONT');
    await rehearsal.healthy();
    await acknowledged(rehearsal, writer, 50);
    expect(await writer.report()).toMatchObject({ lost: 0 });
  });
});
