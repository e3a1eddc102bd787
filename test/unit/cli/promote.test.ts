import { expect, test, vi } from 'vitest';
import { describeLoss, planSwitch, summarizeSite, switchSites } from '../../../src/cli/promote/run.js';
import type { BridgeState, BridgeStatus, SiteStatus } from '../../../src/contract/site.js';
import { siteStatus } from '../programs/bridge/status.js';

const [east, west] = [siteStatus('east'), siteStatus('west')];

function bridge(state: BridgeState, site: SiteStatus, peer?: SiteStatus): BridgeStatus {
  return { version: 1, state, text: state, site, peer, lagSeconds: 1 };
}

test('a switch is not reported as complete while the old site is fenced', () => {
  const [fenced, forced] = [siteStatus('east', { role: 'fenced' }), siteStatus('west', { role: 'active' })];
  expect(planSwitch(bridge('active', forced, fenced), bridge('blocked', fenced, forced)).do).toBe('refuse');
});

test('a switch does not demote the active site if the standby has fallen behind during the confirmation', async () => {
  let lagSeconds = 1;
  const send = vi.fn(async () => {});
  const target = { send, status: async () => ({ ...bridge('following', west, east), lagSeconds }) };
  const source = { send, status: async () => bridge('active', east, west) };
  const confirm = async () => {
    lagSeconds = 300;
  };
  await expect(switchSites(target, source, { report() {}, confirm, timeoutMs: 0 })).rejects.toThrow('300 s behind');
  expect(send).not.toHaveBeenCalled();
});

test('a switch is refused at once if both contexts lead to the same site', () => {
  const status = bridge('following', west, east);
  expect(planSwitch(status, status)).toEqual({ do: 'refuse', reason: expect.stringContaining('same site') });
});

test('a forced promotion names the external Redis to which a cutover has moved the writes', () => {
  const migration = { direction: 'from', external: 'source:6379', id: 'A', startTerm: 0 } as const;
  const moved = { ...west, record: { version: 3, role: 'demoted', term: 2, migration } } as const;
  expect(describeLoss(bridge('disconnected', moved))).toContain('source:6379, which stays writable');
});

test('a forced promotion warns that the lag does not cover a restart of the servers', () => {
  const restarted = siteStatus('west', { position: undefined });
  expect(describeLoss(bridge('disconnected', restarted))).toContain('more writes may be missing');
  expect(describeLoss(bridge('disconnected', west))).not.toContain('more writes may be missing');
});

test('a forced promotion only recommends a planned switch if one is possible', () => {
  expect(describeLoss(bridge('following', west, east))).toContain('would lose nothing');
  expect(describeLoss(bridge('blocked', west, east))).not.toContain('would lose nothing');
});

test('the last write of a read-only site is its last heartbeat, and a site without servers is not called empty', () => {
  const stale = siteStatus('west', { heartbeats: [['stream', 60]] });
  expect(summarizeSite('west', stale)).toEqual({ name: 'west', keys: 10, lastWrite: '1970-01-01T00:01:00.000Z' });
  expect(summarizeSite('east', east).lastWrite).toBe('now');
  expect(summarizeSite('east', siteStatus('east', { servers: 0, keys: 0 })).keys).toBeUndefined();
});
