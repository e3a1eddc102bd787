import { expect, test } from 'vitest';
import type { IncarnationRecord } from '../../../../../../src/contract/receiving.js';
import type { WriterRecord, WriterRole } from '../../../../../../src/contract/writer.js';
import { NOW } from '../../../../../support/agent/observed-state.js';
import { recordOf, reportOf, termOf } from '../../../../../support/agent/protocol.js';
import { allOrders, EPOCH, HEAD, ordersAfter, type Scene, SECOND, WAITING, whyAfter } from './scene.js';

const site = (role: WriterRole, version: number, term = 1): WriterRecord => ({
  version,
  role,
  term,
  pair: 'P',
  follows: 'X',
});
const record = (phase: IncarnationRecord['phase'], of: WriterRecord): IncarnationRecord => ({
  phase,
  id: 'A',
  hasReceived: true,
  writer: of,
});
const ACTIVE = record('active', site('active', 1));
const DEMOTED = record('receiving', site('demoted', 2));
const STANDBY = record('receiving', site('standby', 2));
const DEMOTE = { order: 'writer', writer: site('demoted', 2) } as const;
const PROMOTE = { order: 'writer', writer: site('active', 3, 2) } as const;
const PROMOTING = { ...record('promoting', PROMOTE.writer), promotedIn: EPOCH };
const ATTACH = { order: 'attach', host: 'bridge', port: 1, source: 'X' } as const;
const migration = { direction: 'to', external: 'new', id: 'A', startTerm: 0 } as const;
const MOVED_OUT = record('receiving', { version: 2, role: 'demoted', term: 1, migration });
const RUNNING = { sentinel: { state: 'running', since: 0 } } as const;
const masterOf = (lineage: string) => {
  const report = reportOf(0, recordOf(EPOCH, 0), { term: termOf(EPOCH, 0, { lineage }), isLeading: false });
  return { agents: new Map([[0, { report, receivedAt: NOW }]]) };
};
const orders = (...scenes: Scene[]) => ordersAfter(...scenes.map((scene) => ({ isSite: true, ...scene }))).join(', ');

test.each<[string, Scene, string]>([
  ['a demotion', { record: ACTIVE, order: DEMOTE }, 'save receiving A'],
  ['a demotion without standbyOf', { record: ACTIVE, order: DEMOTE, isSite: false }, "no 'standbyOf'"],
  ['a replayed demotion', { record: ACTIVE, order: DEMOTE, hasCurrentNonce: false }, 'The nonce is stale'],
  ['a late demotion', { record: record('active', site('active', 3)), order: DEMOTE }, 'was changed'],
  [
    'making an active site a standby',
    { record: ACTIVE, order: { order: 'writer', writer: site('standby', 2) } },
    'can only be',
  ],
  ['a lower term', { record: ACTIVE, order: { order: 'writer', writer: site('demoted', 2, 0) } }, 'was changed'],
  [
    'a promotion after the writes have moved out',
    { record: MOVED_OUT, order: { order: 'promote', offset: 0 } },
    'to new',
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
  [
    'a replica copies a demotion from its master, whose incarnation it lacks',
    { ordinal: 1, record: { phase: 'active', id: 'old' }, peers: [DEMOTED], observed: masterOf('lineage') },
    'save receiving old',
  ],
  ['an active member copies a demotion', { record: ACTIVE, peers: [DEMOTED, ACTIVE] }, 'save receiving A'],
  [
    'a member without standbyOf copies a demotion',
    { record: ACTIVE, peers: [DEMOTED, DEMOTED], isSite: false },
    'save receiving A',
  ],
  [
    'a member does not copy a demotion from a foreign volume',
    { record: ACTIVE, peers: [{ ...DEMOTED, id: 'Z', writer: { ...site('demoted', 9), pair: 'Q' } }] },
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
    { record: record('active', PROMOTE.writer), ordinal: 1, peers: [record('receiving', site('standby', 9))] },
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

test('after a full outage, the master of an active site waits for the bridge', () => {
  const observed = {
    server: { state: 'waiting', since: NOW } as const,
    servers: new Map(),
    data: { there: true, position: { epoch: 1, offset: 1, bytes: 1 } },
  };
  const reason = (scene: Scene) => whyAfter({ record: ACTIVE, isSite: true, observed, ...scene }).start;
  expect(reason({ afterMs: 3_600_000 })).toContain('the bridge pod has not confirmed');
  for (const scene of [{ startAllowedAt: NOW }, { isSite: false, isFormerSite: true }])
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

test("a replica does not copy a demotion from its master's pod if that pod has a volume of another topology", () => {
  const scene = { ordinal: 1, record: { phase: 'active', id: 'old' }, peers: [DEMOTED] } as const;
  expect(orders({ ...scene, observed: masterOf('other') })).not.toContain('save receiving');
});
