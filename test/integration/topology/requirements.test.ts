// @module-tag long
import { chmodSync, cpSync, existsSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Auth, Profile, Sentinels } from '../../../src/index.js';
import { crashAll } from './support/all-stopped.js';
import { addKeys, keysOnServers } from './support/data.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';
import { evaluated, untilEvaluated } from './support/status.js';
import { SECRET, USERS } from './support/users.js';
import { onVolume } from './support/volume.js';

const TIMEOUT = { timeout: 120_000 };

function surround(rehearsal: Rehearsal, surroundings: string): void {
  const NODE_OPTIONS = `--require ${join(import.meta.dirname, 'support/surroundings.cjs')}`;
  for (const pod of rehearsal.pods)
    Object.assign(rehearsal.container(pod, 'agent').plan.env, { NODE_OPTIONS, SURROUNDINGS: surroundings });
}

/** Waits until the first finding of `status` is this condition, with a message that matches. */
async function untilFirstFinding(rehearsal: Rehearsal, condition: string, message: RegExp) {
  return untilEvaluated(
    rehearsal,
    ({ findings: [first] }) => first?.condition === condition && message.test(first.message),
  );
}

async function expectFailedJob(rehearsal: Rehearsal, line: RegExp): Promise<void> {
  expect(await rehearsal.verify()).toEqual({ code: 1, output: expect.stringMatching(line) });
}

it('status and the Job name volumes without permissions, and the pods start once they have them', TIMEOUT, async () => {
  const rehearsal = await rehearsed();
  const denied = ['cache-1', 'cache-2'];
  for (const pod of denied) {
    mkdirSync(onVolume(rehearsal, pod), { recursive: true });
    chmodSync(onVolume(rehearsal, pod), 0o555);
    if (process.getuid?.() === 0)
      rehearsal.container(pod, 'agent').plan.command.unshift('setpriv', '--bounding-set=-all', '--inh-caps=-all');
  }
  rehearsal.start();
  const { findings } = await untilFirstFinding(rehearsal, 'VolumeNotWritable', /^cache-1 \(like cache-2\).* mode 555/);
  expect(findings[0]?.fix).toContain('chown');
  expect(
    findings.slice(1).filter(({ message }) => /cache-[12]/.test(message) && /wait|ready|down/.test(message)),
  ).toEqual([]);
  await expectFailedJob(rehearsal, /FAIL +readiness .* has mode 555.*chown/);
  const metrics = await fetch(
    `http://${rehearsal.endpoints.addressOf('cache-1')}:${rehearsal.endpoints.agentPort}/metrics`,
  );
  expect(await metrics.text()).toContain('condition{type="VolumeNotWritable",reason="PermissionDenied"} 1');
  for (const pod of denied) chmodSync(onVolume(rehearsal, pod), 0o755);
  await rehearsal.healthy();
  await untilEvaluated(rehearsal, ({ verdict }) => verdict === 'healthy');
});

it('names the folder of the append-only file if only that folder lacks permissions', TIMEOUT, async () => {
  const rehearsal = await rehearsed();
  const folder = join(onVolume(rehearsal, 'cache-1'), 'redis', 'appendonlydir');
  mkdirSync(folder, { recursive: true });
  chmodSync(folder, 0o555);
  if (process.getuid?.() === 0)
    rehearsal.container('cache-1', 'agent').plan.command.unshift('setpriv', '--bounding-set=-all', '--inh-caps=-all');
  rehearsal.start();
  await untilFirstFinding(rehearsal, 'VolumeNotWritable', /^cache-1.*appendonlydir.* mode 555/);
  chmodSync(folder, 0o755);
  await rehearsal.healthy();
});

it('only one of three pods with the same folder starts, and the others once they have their own', TIMEOUT, async () => {
  const rehearsal = await rehearsed({ profile: Profile.DURABLE });
  const shared = join(rehearsal.folder, 'shared');
  mkdirSync(shared);
  for (const pod of rehearsal.servers) {
    mkdirSync(dirname(onVolume(rehearsal, pod)), { recursive: true });
    symlinkSync(shared, onVolume(rehearsal, pod));
  }
  rehearsal.start();
  await untilFirstFinding(
    rehearsal,
    'VolumeShared',
    /\(like cache-\d\): The pod default\/cache-\d uses the same folder/,
  );
  await expectFailedJob(rehearsal, /FAIL +readiness .* uses the same folder.*its own folder/);
  const refused = rehearsal.servers.filter((pod) => !rehearsal.log(pod, 'agent').includes('agent-started'));
  expect(refused).toHaveLength(2);
  for (const pod of refused) {
    await rehearsal.deletePod(pod);
    rehearsal.loseVolume(pod);
    rehearsal.start([pod]);
  }
  await rehearsal.healthy();
});

it("all servers start with their data from clones of the master's volume", TIMEOUT, async () => {
  const { rehearsal, master } = await healthyRehearsal();
  await addKeys(rehearsal, master, 'key', 10, rehearsal.servers);
  await crashAll(rehearsal);
  for (const pod of rehearsal.servers.filter((one) => one !== master)) {
    rehearsal.loseVolume(pod);
    cpSync(onVolume(rehearsal, master), onVolume(rehearsal, pod), { recursive: true });
  }
  rehearsal.start();
  await rehearsal.healthy();
  expect(await keysOnServers(rehearsal)).toEqual([10, 10, 10]);
  await untilEvaluated(rehearsal, ({ verdict }) => verdict === 'healthy');
});

it('status and the Job name a pipe that the agent cannot see', TIMEOUT, async () => {
  const rehearsal = await rehearsed();
  for (const pod of rehearsal.pods) rehearsal.container(pod, 'agent').hold();
  rehearsal.start();
  for (const pod of rehearsal.pods) {
    const agent = rehearsal.container(pod, 'agent');
    const inRunDir = (name: string) => join(agent.plan.env.RUN_DIR ?? '', name);
    await rehearsal.until(() => existsSync(inRunDir('sentinel.waiting')), 'the container does not wait');
    rmSync(inRunDir('sentinel.orders'));
    agent.release();
  }
  await untilFirstFinding(rehearsal, 'LauncherUnreachable', /like cache-1, cache-2.*sentinel\.orders/);
  await expectFailedJob(rehearsal, /FAIL +readiness .*sentinel\.orders.*platforms\.md#gvisor/);
});

it.each([
  ['ignored-hello', "ignores the agent's hello messages"],
  ['ignored-announcements', 'does not adopt the epoch'],
])('status and the Job report Sentinels with %s, before any failover', TIMEOUT, async (surroundings, reaction) => {
  const rehearsal = await rehearsed({ profile: Profile.DURABLE });
  surround(rehearsal, surroundings);
  rehearsal.start();
  await rehearsal.healthy();
  await expectFailedJob(rehearsal, new RegExp(`FAIL +requirements .*${reaction}.*tested version`));
  const { verdict } = await untilFirstFinding(rehearsal, 'HelloIgnored', /like cache-1, cache-2/);
  expect(verdict).toBe('unhealthy');
});

it('the Job reports a separate Sentinel that rejects hello messages, until it accepts them', TIMEOUT, async () => {
  const props = {
    profile: Profile.ASYNC,
    sentinels: Sentinels.separate({ count: 3 }),
    auth: Auth.fromSecret(undefined, { users: USERS }),
  };
  const { rehearsal } = await healthyRehearsal(props, { secret: SECRET });
  const pod = 'cache-sentinel-1';
  await rehearsal.view.sentinel(pod, 'ACL', 'SETUSER', 'agent', '-publish');
  rehearsal.signalAgent(pod, 'SIGKILL');
  await expectFailedJob(rehearsal, /FAIL +requirements .*rejects the agent's hello messages \(NOPERM/);
  await rehearsal.view.sentinel(pod, 'ACL', 'SETUSER', 'agent', '+publish');
  await rehearsal.until(async () => (await rehearsal.verify())?.code === 0, 'the Job still fails', { everyMs: 2000 });
});

it('on a file share without directory fsync and hard links, the pods start with a warning', TIMEOUT, async () => {
  const rehearsal = await rehearsed({ profile: Profile.DURABLE });
  surround(rehearsal, 'no-directory-fsync,no-links');
  rehearsal.start();
  const master = await rehearsal.healthy();
  await untilFirstFinding(rehearsal, 'HardLinksUnsupported', /like cache-1, cache-2.*ENOTSUP/);
  expect((await evaluated(rehearsal)).verdict).toBe('healthy');
  expect(await rehearsal.verify()).toEqual({ code: 0, output: expect.stringMatching(/ok +requirements .*hard links/) });
  await addKeys(rehearsal, master, 'key', 10, rehearsal.servers);
  await crashAll(rehearsal);
  rehearsal.start();
  await rehearsal.healthy();
  expect(await keysOnServers(rehearsal)).toEqual([10, 10, 10]);
});
