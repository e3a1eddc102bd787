// @module-tag long
// Tests drills that fail, on real servers and Sentinels.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { LiveTopology, until } from './live-topology.js';
import { runProgram } from './run-program.js';
import { verifyLive } from './verify-live.js';

vi.mock('../../../src/contract/verification-limits.js', async (original) => {
  const limits = await original<typeof import('../../../src/contract/verification-limits.js')>();
  return { ...limits, OPERATION_TIMEOUT_MS: 800, DRILL_STEPS_MS: { ...limits.DRILL_STEPS_MS, readBack: 3000 } };
});

const SWITCHOVER = { mode: 'switchover', limitSeconds: 10, writers: 4 } as const;
const OBSERVE = { mode: 'observe', limitSeconds: 10, writers: 4 } as const;
const NEVER = new AbortController().signal;

let live: LiveTopology;
let net = 60;
beforeEach(async () => {
  live = await LiveTopology.start(net++);
  await streaming();
});

/**
 * Waits until writes reach every replica promptly. After a full sync, a master streams writes only from the replica's
 * next acknowledgement. That can take a second, which exceeds the operation timeout here.
 */
async function streaming(): Promise<void> {
  const everywhere = (value: string) => live.servers.every((one) => one.ask('GET', 'streaming') === value);
  await until(() => live.master.ask('SET', 'streaming', 'yes') === 'OK', 'a master');
  await until(() => everywhere('yes'), 'the replicas stream');
  live.master.ask('DEL', 'streaming');
  await until(() => everywhere(''), 'the replicas stream');
}
afterEach(() => live.stop());

const masters = () => live.servers.filter((one) => one.running && one.ask('ROLE').startsWith('master'));

test("a switchover is unknown if the master's agent does not reply, and changes nothing", async () => {
  const { of } = await verifyLive(live, 'none', () => {}, NEVER, SWITCHOVER);
  expect(of('drill')).toMatchObject({
    verdict: 'unknown',
    found: expect.stringMatching(/^the switchover request to the agent at 127\.\S+:8379 failed: .*ECONNREFUSED/),
  });
  expect(masters()).toEqual([live.master]);
  expect(live.master.ask('DBSIZE')).toBe('0');
});

describe('an observed failover', () => {
  test('is unhealthy if it loses confirmed writes, as a plain SENTINEL FAILOVER does', async () => {
    const failover = () => void live.sentinels[0]?.ask('SENTINEL', 'FAILOVER', 'mymaster');
    const { of, said } = await verifyLive(live, 'drill', failover, NEVER, { ...OBSERVE, limitSeconds: 40 });
    const drill = of('drill');
    expect(drill, said.join('\n')).toMatchObject({
      verdict: 'unhealthy',
      found: expect.stringMatching(/^\d+ acknowledged writes lost, [1-9]\d* of them confirmed by WAIT; from /),
      expected: 'no confirmed write lost, and recovery within the limit',
    });
    expect(drill?.figures?.lost).toBeGreaterThanOrEqual(drill?.figures?.lostConfirmed as number);
    expect(masters().map((one) => one.ask('DBSIZE'))).toEqual(['0']);
  });

  test('exits with 2 on SIGTERM, and leaves no keys', async () => {
    let terminate = () => {};
    const onLine = (line: string) => {
      if (line.includes('writers are running')) terminate();
    };
    const settings = { ...live.settings, drill: OBSERVE };
    const { code, lines } = await runProgram(settings, {}, (kill) => (terminate = () => kill('SIGTERM')), onLine);
    expect(code, lines.join('\n')).toBe(2);
    expect(lines.at(-1)).toContain('unknown: the verification was terminated by SIGTERM');
    expect(live.master.ask('DBSIZE')).toBe('0');
  });

  test('is unknown if no failover happens', async () => {
    const { verdict, of } = await verifyLive(live, 'none', () => {}, NEVER, OBSERVE);
    expect(verdict).toBe('unknown');
    expect(of('drill')?.found).toMatch(
      /^the drill's limit of 10 s has expired; still waiting for: a new master: the Sentinels still report 127\.\S+; \S+ is still master/,
    );
    expect(live.master.ask('DBSIZE')).toBe('0');
  });

  test("is unhealthy if the outage outlasts the drill's limit", async () => {
    const { verdict, of, said } = await verifyLive(live, 'drill', () => live.master.freeze(), NEVER, OBSERVE);
    live.master.thaw();
    expect(verdict).toBe('unhealthy');
    expect(of('drill')?.found).toMatch(
      /^no write acknowledged in the last [789]\.\d s; .*the writes could not be read back from a master/,
    );
    expect(said.at(-1)).toMatch(/^the drill's keys could not be deleted, but will expire within 30 minutes/);
    const expiry = Number(live.master.ask('TTL', live.master.ask('RANDOMKEY')));
    expect(expiry).toBeGreaterThan(0);
    expect(expiry).toBeLessThanOrEqual(1800);
  });
});
