import { describe, expect, it } from 'vitest';
import { NO_DATA } from '../../../../../../src/programs/agent/decide/position.js';
import { ACTIVE, COMPLETE, HEAD, NEW, ordersAfter, PROMOTING, RECEIVING, type Scene, THIRD, WAITING } from './scene.js';

const PROPOSED = { ...NEW, id: 'B' };
const JOINED = { ...COMPLETE, id: 'B' };
const WITH_DATA = { ...WAITING, data: { there: true, firstStart: false, position: NO_DATA } };
const SENTINEL = 'start Sentinel in epoch 0';

describe('an empty volume', () => {
  it.each<[string, Scene, string[]]>([
    ['is recorded as new', {}, ['save new']],
    ['is not judged before it was inspected', { observed: { server: { state: 'absent', since: 0 } } }, []],
    ['waits for a peer that does not reply', { record: NEW, peers: [NEW] }, []],
    ['is active if one peer is', { record: NEW, peers: [RECEIVING, ACTIVE] }, ['save active A old complete']],
    [
      'is active if the head is promoting',
      { ordinal: 1, record: NEW, peers: [PROMOTING] },
      ['save active A old complete'],
    ],
    ['of the head proposes an ID', { record: NEW }, ['save new B']],
    ['of the head waits until all repeat its ID', { record: PROPOSED, peers: [JOINED, COMPLETE] }, []],
    [
      'of the head then inherits the load',
      { record: PROPOSED, peers: [JOINED, JOINED] },
      ['save receiving B old complete'],
    ],
    ['waits for the ID of the head', { ordinal: 1, record: NEW }, []],
    ['joins the head', { ordinal: 1, record: NEW, peers: [PROPOSED, NEW] }, ['save receiving B']],
    ['starts as usual if no data is expected', { record: NEW, peers: [], mayReceive: false }, [SENTINEL]],
    [
      'joins receiving peers although the key was removed from the file',
      { ordinal: 1, record: NEW, peers: [COMPLETE, COMPLETE], mayReceive: false },
      ['save receiving A old complete'],
    ],
  ])('%s', (_, scene, orders) => {
    expect(ordersAfter({ observed: WAITING, ...scene })).toEqual(orders);
  });
});

it.each<[string, Scene['observed']]>([
  ['data', WITH_DATA],
  ['a running server', {}],
  [
    'a Sentinel epoch',
    { ...WAITING, sentinelState: { configEpoch: 1, leaderEpoch: 0, currentEpoch: 1, hadData: false } },
  ],
])('a volume with %s and no record is active, regardless of the topology file', (_, observed) => {
  expect(ordersAfter({ observed })).toEqual(['save active']);
});

describe('a receiving member', () => {
  const FOREIGN = { phase: 'active', id: 'Z' } as const;
  it.each<[string, Scene, string[]]>([
    ['starts no Sentinel', {}, []],
    ['keeps receiving if the key is removed from the topology file', { mayReceive: false }, []],
    [
      'kills a Sentinel that was started too early',
      { observed: { sentinel: { state: 'running', since: 0 } } },
      ['end-sentinel'],
    ],
    ['starts its server as a replica', { observed: WITH_DATA }, ['start replica']],
    ['copies the load record of the head', { peers: [COMPLETE] }, ['save receiving A old complete']],
    ['records the promotion of the head', { peers: [PROMOTING] }, ['save active A old complete']],
    ['learns of the promotion from any peer', { peers: [undefined, ACTIVE] }, ['save active A old complete']],
    ['is not promoted by a volume of another incarnation', { peers: [FOREIGN, RECEIVING] }, []],
    ['is promoted by all peers although the ID has changed', { peers: [FOREIGN, FOREIGN] }, ['save active A']],
    [
      'keeps its load record if the head lost its volume',
      { record: COMPLETE, peers: [PROPOSED, COMPLETE] },
      ['save receiving B old complete'],
    ],
    ['keeps its ID while a peer may be promoted', { peers: [PROPOSED] }, []],
    ['demotes a master that was not promoted by an agent', { servers: { 1: { role: 'master' } } }, [`follow ${HEAD}`]],
    ['returns from another server to the head', { servers: { 1: { master: THIRD } } }, [`follow ${HEAD}`]],
    [
      'leaves a master alone while a peer does not reply',
      { peers: [RECEIVING], servers: { 1: { role: 'master' } } },
      [],
    ],
  ])('%s', (_, scene, orders) => {
    expect(ordersAfter({ ordinal: 1, record: RECEIVING, ...scene })).toEqual(orders);
  });

  it.each([
    [29_000, { linkUp: false }, []],
    [30_000, { linkUp: false }, [`follow ${HEAD}`]],
    [30_000, { linkUp: false, syncing: true }, []],
  ])('that is the head, after %i ms with %j, issues %j', (afterMs, info, orders) => {
    const scene = { record: RECEIVING, servers: { 0: info } };
    expect(ordersAfter(scene, { ...scene, afterMs })).toEqual(orders);
  });
});

describe('the ID of an active server', () => {
  const NO_ID = { phase: 'active' } as const;
  const master = (scene: Scene): Scene => ({ record: NO_ID, servers: { 0: { role: 'master' } }, ...scene });
  it.each<[string, Scene[], string[]]>([
    [
      'is copied from its master',
      [{ ordinal: 1, record: ACTIVE, peers: [{ ...ACTIVE, id: 'C' }] }],
      ['save active C old complete'],
    ],
    [
      'is not copied from another replica',
      [{ ordinal: 1, record: ACTIVE, peers: [undefined, { ...ACTIVE, id: 'C' }] }],
      [],
    ],
    ['is kept by a master', [master({ record: ACTIVE, peers: [{ ...ACTIVE, id: 'C' }] })], []],
    ['is adopted by a master without one', [master({ peers: [undefined, ACTIVE] })], ['save active A']],
    ['is created if no server has one', [master({})], ['save active B']],
    ['is not created while a peer may have one', [master({ peers: [] })], []],
    [
      'is created after 5 s without replies',
      [master({ peers: [] }), master({ peers: [], afterMs: 5000 })],
      ['save active B'],
    ],
  ])('%s', (_, scenes, orders) => {
    expect(ordersAfter(...scenes).filter((order) => order.startsWith('save'))).toEqual(orders);
  });

  it.each([
    ['is replaced before an empty master starts', WAITING, ['forget-promote', 'save active B', 'start master']],
    ['is kept if the master has data', WITH_DATA, ['forget-promote', 'start master']],
  ])('%s', (_, observed, orders) => {
    const servers = { 1: { priority: 0 }, 2: { priority: 0 } };
    const sentinel = { state: 'running', since: 0 } as const;
    const scene = {
      record: ACTIVE,
      servers,
      sentinels: [{}, {}, {}],
      observed: { ...observed, sentinel, promoteOrdered: true },
    };
    expect(ordersAfter(scene)).toEqual(orders);
  });
});
