// Tests that a drill changes nothing unless the topology is healthy.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { LiveTopology, until } from './live-topology.js';
import { runProgram } from './run-program.js';
import { verifyLive } from './verify-live.js';

vi.mock('../../../src/contract/verification-limits.js', async (original) => {
  const limits = await original<typeof import('../../../src/contract/verification-limits.js')>();
  return { ...limits, DRILL_STEPS_MS: { ...limits.DRILL_STEPS_MS, promotable: 1500 } };
});

const DRILL = { mode: 'switchover', limitSeconds: 20, writers: 2 } as const;
const NEVER = new AbortController().signal;

let live: LiveTopology;
let net = 50;
beforeEach(async () => {
  live = await LiveTopology.start(net++);
});
afterEach(() => live.stop());

/** Injects a fault after a check, and expects the drill to be refused without changing anything. */
async function refused(after: string, fault: () => void) {
  const { verdict, of, said } = await verifyLive(live, after, fault, NEVER, DRILL);
  expect(of('drill')).toMatchObject({ verdict: 'unknown', found: expect.stringMatching(/^the drill was refused/) });
  expect(said.filter((text) => text.includes('writers are running'))).toEqual([]);
  expect(live.master.ask('ROLE')).toMatch(/^master/);
  expect(live.master.ask('DBSIZE')).toBe('0');
  return { verdict, found: of('drill')?.found ?? '' };
}

describe('a drill is refused when', () => {
  test('a replica has died since the checks', async () => {
    const { verdict, found } = await refused('write-safety', () => void live.servers[2]?.kill());
    expect(verdict).toBe('unknown');
    expect(found).toContain('1 of 2 replicas linked');
    expect(found).toContain('. Bring back every server and Sentinel');
  });

  test('a Sentinel has died since the checks', async () => {
    const { verdict, found } = await refused('write-safety', () => void live.sentinels[1]?.kill());
    expect(verdict).toBe('unknown');
    expect(found).toMatch(/Sentinel 127\.17\.\d+\.2:26379: .*ECONN/);
  });

  test('a replica has priority 0', async () => {
    for (const one of live.sentinels) {
      await until(() => one.ask('SENTINEL', 'DEBUG', 'INFO-PERIOD', '300') === 'OK', 'the Sentinel answers');
    }
    await until(() => live.servers[1]?.ask('CONFIG', 'SET', 'replica-priority', '0') === 'OK', 'the replica answers');
    const known = () =>
      live.sentinels.every((one) => /slave-priority\n0\n/.test(one.ask('SENTINEL', 'REPLICAS', 'mymaster')));
    await until(known, 'the Sentinels know its priority');
    const { verdict, found } = await refused('none', () => {});
    expect(verdict).toBe('unknown');
    expect(found).toMatch(/cannot promote 127\.17\.\d+\.2:6379 \(priority 0\)/);
  });

  test('a check has failed, which then determines the verdict', async () => {
    await until(
      () => live.sentinels[2]?.ask('SENTINEL', 'SET', 'mymaster', 'quorum', '1') === 'OK',
      'the Sentinel answers',
    );
    const { verdict, found } = await refused('none', () => {});
    expect(verdict).toBe('unhealthy');
    expect(found).toContain('quorum not healthy. Fix these checks first');
  });

  test('the topology is not ready, with exit code 2', async () => {
    await live.servers[2]?.kill();
    const { code, lines } = await runProgram({ ...live.settings, drill: DRILL }, { READY_TIMEOUT: '2' });
    expect(code).toBe(2);
    expect(lines.at(-1)).toMatch(/^\? {5}drill {10}unknown: the drill was refused, .*: readiness not healthy/);
  });
});

test('the master is not moved if a replica dies just before the switchover', async () => {
  const { verdict, of } = await verifyLive(live, 'drill', () => void live.servers[1]?.kill(), NEVER, DRILL);
  expect(verdict).toBe('unknown');
  expect(of('drill')?.found).toMatch(
    /^the switchover was refused, and the master was not moved: 127\.17\.\d+\.2:6379: .*ECONN.*; 127\.\S+ is still master/,
  );
  expect(live.master.ask('ROLE')).toMatch(/^master/);
  expect(live.master.ask('DBSIZE')).toBe('0');
});
