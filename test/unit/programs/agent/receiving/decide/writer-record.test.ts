// Checks the exact records that each decision stores. writer.test.ts checks the decisions in combination.

import { describe, expect, it } from 'vitest';
import type { IncarnationRecord } from '../../../../../../src/contract/receiving.js';
import type { WriterRecord } from '../../../../../../src/contract/writer.js';
import type { ReceivingState } from '../../../../../../src/programs/agent/receiving/decide/phase.js';
import {
  asPromoting,
  decideWriter,
  executeWriterOrder,
  holdStart,
  mayChangeWriter,
  withoutOutdatedPeers,
} from '../../../../../../src/programs/agent/receiving/decide/writer.js';
import { NOW } from '../../../../../support/agent/observed-state.js';
import { ballotOf, recordOf, reportOf } from '../../../../../support/agent/protocol.js';
import { EPOCH, HEAD, observedOf, ordersAfter, PROMOTING, RECEIVING, type Scene, SECOND, WAITING } from './scene.js';

const migration = { direction: 'to', external: 'target', id: 'M', startTerm: 0 } as const;
const site = (role: WriterRecord['role'], version = 2): WriterRecord => ({ version, role, term: 1, pair: 'P' });
const migrated = (role: WriterRecord['role'], version = 2): WriterRecord => ({ version, role, term: 1, migration });

const UNPAIRED: IncarnationRecord = { phase: 'active', id: 'A' };
const ACTIVE = { ...UNPAIRED, writer: site('active', 1) };
const STANDBY: IncarnationRecord = {
  ...RECEIVING,
  load: { source: 'X', state: 'complete' },
  writer: site('standby', 1),
};
const RESTORING = { ...STANDBY, load: { ...STANDBY.load, replaces: { writer: STANDBY.writer } } } as IncarnationRecord;

const stateOf = (scene: Scene) => ({ ...observedOf({ isSite: true, ...scene }), isHead: true }) as ReceivingState;
const saves = (record: IncarnationRecord) => [{ do: 'save-incarnation', record }];

/** Returns the reports of the agents with the ordinals from 1, each with a writable or a read-only ballot. */
function reports(...areWritable: boolean[]) {
  const all = areWritable.map((isWritable, index) =>
    reportOf(index + 1, recordOf(EPOCH, 0), { ballot: ballotOf(EPOCH, { isWritable }) }),
  );
  return { agents: new Map(all.map((report) => [report.ordinal, { report, receivedAt: NOW }])) };
}

describe('an order to change the record', () => {
  function execute(record: IncarnationRecord, writer: WriterRecord, scene: Scene = {}, memory = {}) {
    const context = { observed: stateOf({ record, ...scene }), record, memory, receivedAt: NOW, nextNumber: () => 1 };
    return executeWriterOrder(context, { order: 'writer', id: 'A', nonce: 'n', writer });
  }
  const COPY = { ...RECEIVING, load: { source: 'X', state: 'complete', verifiedIn: 'R' } } as const;

  it.each<[string, IncarnationRecord, WriterRecord, IncarnationRecord, number]>([
    ['updates a standby without a log line', STANDBY, site('standby'), STANDBY, 0],
    ['fences a standby', STANDBY, site('fenced'), STANDBY, 1],
    ['stops a restore by fencing the site', RESTORING, site('fenced'), RECEIVING, 1],
    ['starts a migration', RECEIVING, migrated('standby', 1), RECEIVING, 1],
    [
      'keeps a complete copy after a cutover',
      ACTIVE,
      { ...migrated('demoted'), follows: 'X', verifiedIn: 'R' },
      COPY,
      1,
    ],
  ])('%s', (_, record, writer, stored, logLines) => {
    const step = execute(record, writer);
    expect(step.orders).toEqual(saves({ ...stored, writer }));
    expect([step.why, step.log?.length]).toEqual([`role-${writer.role}`, logLines]);
  });

  it.each<[string, IncarnationRecord, WriterRecord, unknown]>([
    ['is repeated', STANDBY, site('standby', 1), undefined],
    ['promotes a site during a restore', RESTORING, site('active'), expect.stringContaining('restore')],
    ["promotes a migration's target", RECEIVING, migrated('active', 1), expect.stringContaining('Only the agent')],
    ['arrives during a promotion', PROMOTING, site('fenced', 1), expect.stringContaining('Only the agent')],
  ])('stores nothing if it %s', (_, record, writer, refusal) => {
    expect(execute(record, writer).orders).toEqual([{ do: 'reply-to-feeder', refusal }]);
  });

  it.each<[string, Scene, object]>([
    ['not running', { observed: { servers: new Map() } }, {}],
    ['loading', { servers: { 0: { master: HEAD, loading: true } } }, {}],
    ['detaching', {}, { command: { number: 1, sentAt: NOW } }],
  ])('delays a promotion while the head is %s', (reason, scene, memory) => {
    expect(execute(STANDBY, site('active'), scene, memory)).toMatchObject({
      orders: [],
      why: expect.stringContaining(reason),
    });
  });
});

it('only a site accepts the permission to start', () => {
  const scene = { record: ACTIVE, order: { order: 'allow-start' } } as const;
  expect(ordersAfter({ ...scene, isSite: true })).toContain('accepted');
  expect(ordersAfter(scene).join()).toContain("no 'standbyOf'");
});

it('a manual promotion raises the term', () => {
  expect(asPromoting(stateOf({ observed: { epochRecord: undefined } }), STANDBY).writer).toMatchObject({
    role: 'active',
    term: 2,
  });
});

describe("a peer's newer record", () => {
  const OTHER: IncarnationRecord = { phase: 'active', id: 'Z', writer: site('active') };
  const UNRELATED = { ...OTHER, writer: { ...site('active'), pair: undefined } };
  const LED_BY_SECOND = { head: 1, observed: reports(true) };

  it.each<[string, IncarnationRecord, IncarnationRecord, Scene?]>([
    ['has the same data set', UNPAIRED, ACTIVE],
    ['has the same pair', ACTIVE, OTHER],
    ['has the same migration', { ...ACTIVE, writer: migrated('active', 1) }, { ...OTHER, writer: migrated('active') }],
    ['is the master', UNPAIRED, OTHER, LED_BY_SECOND],
    ['is restoring an active site', STANDBY, { ...RESTORING, writer: site('active') }],
  ])('is copied without a change of phase if the peer %s', (_, record, peer, scene = {}) => {
    const { orders, why, log } = decideWriter(stateOf({ record, peers: [peer], ...scene }));
    expect({ orders, why, log }).toEqual({
      orders: saves({ ...record, writer: peer.writer }),
      why: 'role-active',
      log: [],
    });
  });

  it.each<[string, Scene]>([
    ['this volume is new', { record: { phase: 'new' }, ...LED_BY_SECOND }],
    ['neither has a pair or a migration', { peers: [UNRELATED] }],
    ['only this pod has a pair', { record: ACTIVE, peers: [UNRELATED] }],
    ['the master is unknown', { observed: { ...reports(true), epochRecord: undefined } }],
    ["the master's pod has sent no report", { head: 2, peers: [undefined, OTHER], observed: reports(true) }],
    ['the master has sent no record', { peers: [undefined, OTHER], ...LED_BY_SECOND }],
  ])('is ignored if %s', (_, scene) => {
    expect(decideWriter(stateOf({ record: UNPAIRED, peers: [OTHER], ...scene }))).toMatchObject({
      orders: [],
      why: 'no peer has a newer record',
    });
  });
});

it.each<[string, boolean, Scene]>([
  ['it has no record', false, { record: undefined }],
  ['all members are writable', false, { observed: reports(true, true) }],
  ['a peer is read-only', true, { observed: reports(true, false) }],
  ['it is read-only', true, { record: RECEIVING }],
])('an agent without another side watches its peers if %s: %s', (_, expected, scene) => {
  expect(mayChangeWriter(observedOf({ mayReceive: false, record: UNPAIRED, ...scene }))).toBe(expected);
});

it.each<[string, boolean, Scene]>([
  ['its epoch is current', true, {}],
  ['it predates the first record', true, { record: ACTIVE }],
  ['this agent is storing a promise', false, { observed: { isSavingRecord: true } }],
  ['this agent has lost its promises', false, { observed: { epochRecord: undefined } }],
  [
    'there are only two servers',
    true,
    { epoch: EPOCH + 1, observed: { plan: { ...observedOf({}).plan, servers: [HEAD, SECOND] } } },
  ],
])("a peer's promotion is valid if %s: %s", (_, expected, scene) => {
  const { incarnation } = withoutOutdatedPeers(stateOf({ record: RECEIVING, peers: [PROMOTING], ...scene }));
  expect(incarnation.peers.has(SECOND)).toBe(expected);
});

describe("a site's server", () => {
  const OUTAGE = { ...WAITING, servers: new Map() };
  const ONE_PEER = { ...WAITING, servers: new Map([...observedOf({}).servers].slice(1, 2)) };

  it.each<[string, boolean, Scene]>([
    ['all servers are down', true, {}],
    ['another server is running', false, { observed: ONE_PEER }],
    ["that server's last reply is old", true, { observed: ONE_PEER, afterMs: 2000 }],
    ['it is already running', false, { observed: { servers: new Map() } }],
    ['the site is read-only', false, { record: STANDBY }],
    ['it has no record', false, { record: undefined }],
  ])('waits for the bridge and polls its peers if %s: %s', (_, waits, scene) => {
    const step = holdStart(stateOf({ record: ACTIVE, observed: OUTAGE, ...scene }), undefined);
    expect(step?.needs).toEqual(waits ? { servers: 200 } : undefined);
  });
});
