import { expect, test } from 'vitest';
import type { IncarnationRecord } from '../../../../../../src/contract/receiving.js';
import type { SiteRecord, SiteRole } from '../../../../../../src/contract/site.js';
import { NOW } from '../../../../../support/agent/observed-state.js';
import { recordOf } from '../../../../../support/agent/protocol.js';
import { allOrders, EPOCH, HEAD, ordersAfter, type Scene, SECOND, WAITING, whyAfter } from './scene.js';

const site = (role: SiteRole, version: number, term = 1): SiteRecord => ({
  version,
  role,
  term,
  pair: 'P',
  follows: 'X',
});
const record = (phase: IncarnationRecord['phase'], of: SiteRecord): IncarnationRecord => ({
  phase,
  id: 'A',
  hasReceived: true,
  site: of,
});
const ACTIVE = record('active', site('active', 1));
const DEMOTED = record('receiving', site('demoted', 2));
const STANDBY = record('receiving', site('standby', 2));
const DEMOTE = { order: 'site', site: site('demoted', 2) } as const;
const PROMOTE = { order: 'site', site: site('active', 3, 2) } as const;
const PROMOTING = { ...record('promoting', PROMOTE.site), promotedIn: EPOCH };
const ATTACH = { order: 'attach', host: 'bridge', port: 1, source: 'X' } as const;
const RUNNING = { sentinel: { state: 'running', since: 0 } } as const;
const orders = (...scenes: Scene[]) => ordersAfter(...scenes.map((scene) => ({ isSite: true, ...scene }))).join(', ');

test.each<[string, Scene, string]>([
  ['a demotion', { record: ACTIVE, order: DEMOTE }, 'save receiving A'],
  ['a demotion without standbyOf', { record: ACTIVE, order: DEMOTE, isSite: false }, "no 'standbyOf'"],
  ['a replayed demotion', { record: ACTIVE, order: DEMOTE, hasCurrentNonce: false }, 'The nonce is stale'],
  ['a late demotion', { record: record('active', site('active', 3)), order: DEMOTE }, 'was changed'],
  [
    'making an active site a standby',
    { record: ACTIVE, order: { order: 'site', site: site('standby', 2) } },
    'can only be',
  ],
  ['attaching an active site', { record: ACTIVE, order: ATTACH }, 'The topology is active'],
  ['attaching a standby', { record: STANDBY, order: ATTACH }, 'attach'],
  [
    'attaching a standby to another source',
    { record: STANDBY, order: { ...ATTACH, source: 'Y', discard: true } },
    'only accepts data',
  ],
  ['attaching a fenced site', { record: record('receiving', site('fenced', 2)), order: ATTACH }, 'only accepts data'],
  ["a mover's promotion", { record: STANDBY, order: { order: 'promote', offset: 0 } }, 'only accepts data'],
  ['a promotion of an attached head', { record: STANDBY, order: PROMOTE }, 'detach'],
  [
    'a promotion of a detached head',
    { record: STANDBY, order: PROMOTE, servers: { 0: { master: HEAD } } },
    'save promoting A',
  ],
  ['a promotion of another server', { record: STANDBY, order: PROMOTE, ordinal: 1 }, 'Only the agent of the head'],
])('handles the command for %s', (_, scene, expected) => {
  expect(orders(scene)).toContain(expected);
});

test.each<[string, Scene, string | undefined]>([
  ['an active member copies a demotion', { record: ACTIVE, peers: [DEMOTED, ACTIVE] }, 'save receiving A'],
  [
    'a member without standbyOf does not copy a demotion',
    { record: ACTIVE, peers: [DEMOTED, DEMOTED], isSite: false },
    undefined,
  ],
  [
    'a member does not copy a demotion from a foreign volume',
    { record: ACTIVE, peers: [{ ...DEMOTED, id: 'Z', site: { ...site('demoted', 9), pair: 'Q' } }] },
    undefined,
  ],
  ['members that have missed a demotion do not undo it', { record: DEMOTED, peers: [ACTIVE, ACTIVE] }, undefined],
  ['a member copies a promotion', { record: STANDBY, ordinal: 1, peers: [PROMOTING] }, 'save active A'],
  [
    'a member ignores the promotion of a former head',
    { record: STANDBY, ordinal: 1, head: 1, epoch: EPOCH + 1, peers: [PROMOTING, STANDBY] },
    undefined,
  ],
  [
    'a former head drops its promotion',
    { record: PROMOTING, head: 1, epoch: EPOCH + 1, peers: [STANDBY, STANDBY] },
    'save receiving A',
  ],
  [
    'a member that has missed a demotion does not confirm a promotion',
    { record: PROMOTING, peers: [ACTIVE] },
    undefined,
  ],
  [
    'the higher version of a former head does not undo a promotion',
    { record: record('active', PROMOTE.site), ordinal: 1, peers: [record('receiving', site('standby', 9))] },
    undefined,
  ],
  [
    'an empty volume does not copy an outdated member',
    { record: { phase: 'new' }, peers: [ACTIVE, DEMOTED], observed: WAITING },
    undefined,
  ],
])('%s', (_, scene, expected) => {
  expect(/save [^,]*/.exec(orders(scene))?.[0]).toBe(expected);
});

test('the master of a demoted site stops accepting writes without waiting for its peers', () => {
  const scene = {
    record: DEMOTED,
    ordinal: 1,
    peers: [],
    servers: { 1: { role: 'master' } },
    observed: { ...RUNNING, epochRecord: recordOf(EPOCH, 1) },
  } as const;
  expect(allOrders(scene)).toEqual(['become head', 'end-sentinel']);
});

test('the Sentinels of a promoted site start in the epoch of its head', () => {
  const sentinelState = { master: SECOND, configEpoch: 57, leaderEpoch: 57, currentEpoch: 57, hadData: true };
  const scene = { record: record('active', site('active', 3, 2)), ordinal: 1, epoch: 60, observed: { sentinelState } };
  expect(allOrders(scene)).toContain('start Sentinel in epoch 60');
});

test('after a full outage, the master of an active site waits for the bridge, or for 30 s', () => {
  const observed = {
    server: { state: 'waiting', since: NOW } as const,
    servers: new Map(),
    data: { there: true, position: { epoch: 1, offset: 1, bytes: 1 } },
  };
  const reason = (scene: Scene) => whyAfter({ record: ACTIVE, isSite: true, observed, ...scene }).start;
  expect(reason({})).toContain('up to 30 s for the bridge pod');
  for (const scene of [{ startAllowedAt: NOW }, { afterMs: 30_000 }, { isSite: false, isFormerSite: true }])
    expect(reason(scene)).not.toContain('bridge');
});

test('a server of an active site does not start from a file that lacks standbyOf', () => {
  const scene = { record: ACTIVE, ordinal: 1, isSite: false, afterMs: 3_600_000, observed: WAITING };
  const running = { ...scene, servers: { 0: { role: 'master' } }, sentinels: [{}, {}, {}] } as const;
  expect(allOrders(running)).not.toContain('start-server');
  expect(whyAfter(running).start).toContain("'standbyOf: none'");
  expect(allOrders({ ...running, isFormerSite: true })).toContain('start-server');
  expect(allOrders({ ...running, record: { phase: 'active', id: 'A' } })).toContain('start-server');
});
