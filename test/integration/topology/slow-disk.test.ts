// @module-tag long
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { causesOf } from '../../../src/cli/diagnose/causes.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import type { PodEvidence } from '../../../src/contract/evidence.js';
import { restarts, timesLogged } from './support/agent.js';
import { inAgent } from './support/in-agent.js';
import { acknowledged, epochOf, masterTerms } from './support/master-terms.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { evaluated } from './support/status.js';

/** Whether strace is installed and may attach to another process. */
const mayTrace = spawnSync('sh', ['-c', 'sleep 0.2 & exec strace -qq -o /dev/null -p $!']).status === 0;

/**
 * Delays every fdatasync of a process by 0.5 s, like an overloaded disk. A reply can wait for two of them, and the
 * limit is 2 s.
 */
function slowDown(pid: string): ChildProcess {
  const inject = ['-e', 'trace=fdatasync', '-e', 'inject=fdatasync:delay_exit=500000'];
  const strace = spawn('strace', ['-f', '-qq', '-o', '/dev/null', ...inject, '-p', pid], { stdio: 'ignore' });
  onTestFinished(() => {
    strace.kill('SIGKILL');
  });
  return strace;
}

it.skipIf(!mayTrace)(
  'does not kill a durable master that replies slowly because of a slow disk, and diagnose names the disk',
  async () => {
    const { rehearsal, master } = await healthyRehearsal({ profile: Profile.DURABLE });
    const epoch = await epochOf(rehearsal, master);
    for (const pod of rehearsal.servers) {
      slowDown((await rehearsal.view.info(pod, 'server')).process_id ?? '');
    }
    const writer = rehearsal.writer({ perSecond: 50, timeoutMs: 10_000 });
    await acknowledged(rehearsal, writer, 1);
    const before = performance.now();
    const [evidence] = await Promise.all([inAgent<PodEvidence>(rehearsal, master, 'diagnose', '0'), sleep(15_000)]);
    const causes = causesOf(await evaluated(rehearsal), [{ pod: master, dropped: [], ...evidence }]);
    expect(causes[0], JSON.stringify(causes)).toMatchObject({ cause: 'SlowDisk' });
    // Writes must be acknowledged in each five-second window.
    for (const third of [0, 1, 2])
      expect(writer.acks.find(({ at }) => at > before + third * 5000)?.at).toBeLessThan(before + (third + 1) * 5000);
    await writer.stop();
    expect(masterTerms(writer.acks), rehearsal.tails(40)).toEqual([master]);
    expect(await epochOf(rehearsal, master)).toBe(epoch);
    for (const pod of rehearsal.servers) {
      expect(restarts(rehearsal, pod)).toBe(0);
      expect(timesLogged(rehearsal, pod, 'server-killed')).toBe(0);
    }
  },
);
