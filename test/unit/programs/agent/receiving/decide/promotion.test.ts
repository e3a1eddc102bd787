import { describe, expect, it } from 'vitest';
import { promoted } from '../../../../../../src/contract/writer.js';
import { ADDRESSES, observedState } from '../../../../../support/agent/observed-state.js';
import {
  ACTIVE,
  COMPLETE,
  EPOCH,
  HEAD,
  OFFSET,
  ordersAfter,
  PROMOTING,
  RECEIVING,
  type Scene,
  SECOND,
} from './scene.js';

const ATTACH = { order: 'attach', host: 'feeder', port: 1, source: 'old' } as const;
const PROMOTE = { order: 'promote', offset: OFFSET } as const;
const RECORD_COMPLETE = { order: 'record', load: COMPLETE.load } as const;
const MIGRATION = { order: 'writer', writer: { version: 1, role: 'active', term: 0, isPending: true } } as const;
const LOADING = { ...RECEIVING, load: { source: 'old', state: 'loading' } } as const;
const DETACHED = { 0: { master: HEAD, linkUp: false } };
const DETACH = 'detach';
const PLAN = { ...observedState().observed.plan, ordinal: 0, me: HEAD, nearest: HEAD };

describe('a command from the feeder', () => {
  it.each<[string, Scene, string]>([
    ['to an active topology', { record: ACTIVE, order: { ...ATTACH, discard: true } }, 'The topology is active'],
    [
      'during the promotion',
      { record: PROMOTING, peers: [COMPLETE, COMPLETE], order: ATTACH },
      'The topology is promoting',
    ],
    ['to a server other than the head', { ordinal: 1, order: ATTACH }, 'Only the agent of the head'],
    ['while a peer is active', { peers: [{ phase: 'active' }], order: ATTACH }, `The member at ${SECOND} is active`],
    ['to a former head', { head: 1, order: ATTACH }, 'Only the agent of the head'],
    [
      'to replace data that a peer records as complete',
      { record: LOADING, peers: [LOADING, COMPLETE], order: ATTACH },
      'server 2 has not recorded',
    ],
    [
      'to record a new load while a peer does not reply',
      { record: LOADING, peers: [LOADING], order: { order: 'record', load: LOADING.load } },
      'server 2 has not recorded',
    ],
    [
      'to record a new load that only a minority has recorded',
      { record: LOADING, peers: [], order: { order: 'record', load: LOADING.load }, servers: { 0: { replicas: [] } } },
      'server 1 has not recorded',
    ],
    ['while a majority may have been promoted', { peers: [], order: ATTACH }, 'may already have been promoted'],
    ['for another incarnation', { order: { ...ATTACH, id: 'Z' } }, 'another data set'],
    ['with a stale nonce', { order: PROMOTE, hasCurrentNonce: false }, 'The nonce is stale'],
    [
      'with a stale nonce and a migration record',
      { record: ACTIVE, order: MIGRATION, hasCurrentNonce: false },
      'stale',
    ],
    ['that would replace a complete copy', { order: { ...ATTACH, source: 'other' } }, 'a complete copy of old'],
    [
      'to attach a server that is loading',
      { order: ATTACH, servers: { 0: { loading: true } } },
      'is loading its files',
    ],
    [
      'to record a complete load without a link',
      { record: LOADING, order: RECORD_COMPLETE, servers: DETACHED },
      'no link',
    ],
    ['to promote an incomplete load', { record: LOADING, order: PROMOTE }, 'The load is not complete'],
    ['to promote a head that has restarted', { order: { ...PROMOTE, offset: 0 }, servers: DETACHED }, 'no link'],
    ['to promote a head that is behind', { order: { ...PROMOTE, offset: OFFSET + 1 } }, 'The head has not reached'],
    [
      'to promote while a replica is behind',
      { order: PROMOTE, servers: { 2: { offset: 1 } } },
      'Server 2 is not in sync',
    ],
    [
      'to promote while a replica has no link',
      { order: PROMOTE, servers: { 1: { linkUp: false } } },
      'Server 1 is not',
    ],
    [
      'to promote while a replica cannot be elected',
      { order: PROMOTE, servers: { 1: { priority: 0 } } },
      'Server 1 is not',
    ],
    [
      'to promote replicas that the head has dropped',
      { order: PROMOTE, servers: { 0: { replicas: [] } } },
      'Server 1 is not',
    ],
    [
      'to promote again at another offset',
      { record: ACTIVE, order: { ...PROMOTE, offset: 1 } },
      'The topology is active',
    ],
  ])('is rejected %s', (_, scene, refusal) => {
    const orders = ordersAfter({ record: COMPLETE, afterMs: 2000, ...scene });
    expect(orders).toEqual([expect.stringContaining(refusal)]);
  });

  it.each<[string, Scene, string[]]>([
    ['attach first records the load', { record: RECEIVING, order: ATTACH }, ['save receiving A old loading']],
    ['attach then follows the feeder', { record: LOADING, order: ATTACH }, ['attach']],
    [
      'attach does not wait for a pod that is down',
      { record: LOADING, peers: [LOADING], order: ATTACH, servers: { 0: { replicas: [] } } },
      ['attach'],
    ],
    [
      'attach works while the pods of a server and of a separate Sentinel are down',
      { peers: [COMPLETE], order: ATTACH, observed: { plan: { ...PLAN, sentinels: ['10.0.0.9'] } } },
      ['attach'],
    ],
    ['attach keeps a complete copy of the same source', { order: ATTACH }, ['attach']],
    [
      'attach discards on request',
      { order: { ...ATTACH, source: 'x', discard: true } },
      ['save receiving A x loading'],
    ],
    ['record writes the load', { record: LOADING, order: RECORD_COMPLETE }, ['save receiving A old complete']],
    ['record is not confirmed before it is durable', { order: RECORD_COMPLETE, isSaving: true }, []],
    ['record is confirmed once it is durable, however late', { order: RECORD_COMPLETE, afterMs: 9000 }, ['accepted']],
    ['promote waits for a replica to catch up', { order: PROMOTE, servers: { 2: { offset: 1 } } }, []],
    ['promote first detaches the head', { order: PROMOTE }, [DETACH]],
    [
      'promote is not confirmed before it is final',
      { record: PROMOTING, peers: [COMPLETE, COMPLETE], order: PROMOTE },
      [],
    ],
  ])('%s', (_, scene, orders) => {
    expect(ordersAfter({ record: COMPLETE, ...scene })).toEqual(orders);
  });

  it.each<[string, Scene, string]>([
    ['a repeated promote', { order: PROMOTE, hasCurrentNonce: false, afterMs: 4000 }, 'accepted'],
    ['a migration record', { order: MIGRATION }, 'save active A old complete'],
  ])('an active server accepts %s', (_, scene, order) => {
    expect(ordersAfter({ record: ACTIVE, ordinal: 1, ...scene })).toContain(order);
  });

  it.each<[string, Scene['servers'], string]>([
    ['records the promotion', DETACHED, 'save promoting A old complete'],
    [
      'refuses if a full sync came first',
      { 0: { ...DETACHED[0], offset: 1 } },
      `The head has not reached offset ${OFFSET}.`,
    ],
  ])('promote, once the head is detached, %s', (_, servers, order) => {
    const scene = { record: COMPLETE, order: PROMOTE };
    expect(ordersAfter(scene, { ...scene, servers, afterMs: 5 })).toEqual([order]);
  });
});

it.each<[string, Scene, string[]]>([
  ['waits until a peer has recorded it too', { peers: [COMPLETE, COMPLETE] }, []],
  ['is active once a peer is', { peers: [ACTIVE] }, ['save active A old complete']],
  [
    'drops it if another head was elected',
    { head: 1, epoch: EPOCH + 1, peers: [COMPLETE, COMPLETE] },
    ['save receiving A old complete'],
  ],
])('a head that has recorded the promotion %s', (_, scene, orders) => {
  expect(ordersAfter({ record: PROMOTING, servers: DETACHED, ...scene })).toEqual(orders);
});

it.each<[string, Scene, string[]]>([
  [
    'the second server only records it',
    { record: COMPLETE, peers: [PROMOTING, COMPLETE] },
    ['save promoting A old complete'],
  ],
  ['two servers wait', { record: PROMOTING, peers: [PROMOTING, COMPLETE] }, []],
  [
    'the third server makes it final',
    { record: COMPLETE, peers: [PROMOTING, PROMOTING] },
    ['save active A old complete'],
  ],
  ['three servers become active', { record: PROMOTING, peers: [PROMOTING, PROMOTING] }, ['save active A old complete']],
])('in the promotion of five servers, %s', (_, scene, orders) => {
  const plan = { ...observedState().observed.plan, servers: [...ADDRESSES, '10.0.0.4', '10.0.0.5'] };
  expect(ordersAfter({ ordinal: 1, observed: { plan }, ...scene })).toEqual(orders);
});

it.each<[string, Scene, string[]]>([
  ['promotes a detached head', { servers: DETACHED }, ['save promoting A old complete']],
  ['first detaches from a feeder that is gone', { servers: { 0: { linkUp: false } } }, [DETACH]],
  ['is dropped while a feeder is connected', { servers: { 0: { syncing: true } } }, ['forget-promote']],
  ['is dropped on a replica of the head', { ordinal: 1 }, ['forget-promote']],
  ['is dropped when the receiving phase ends', { record: PROMOTING, servers: DETACHED }, ['forget-promote']],
])('a manual promotion %s', (_, scene, orders) => {
  expect(ordersAfter({ record: COMPLETE, observed: { promoteOrdered: true }, ...scene })).toEqual(orders);
});

describe('an in-place restore', () => {
  const load = { source: 'backup', state: 'loading', replaces: { id: 'A', epoch: EPOCH - 1 } } as const;
  const RESTORING = { phase: 'receiving', id: 'R', load } as const;

  it('of the head is joined by a server whose incarnation is outdated', () => {
    const record = { phase: 'active', id: 'older' } as const;
    expect(ordersAfter({ ordinal: 1, record, peers: [RESTORING, record] })).toContain(
      'save receiving R backup loading',
    );
  });

  it('leaves the term of an active topology, and an interrupted cutover, as they are', () => {
    expect(promoted(MIGRATION.writer)).toEqual({ ...MIGRATION.writer, version: 2 });
  });
});
