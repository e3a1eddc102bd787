import { describe, expect, it } from 'vitest';
import type { ServerInfo } from '../../../../../src/programs/agent/decide/observed-state.js';
import {
  type ReplicaSelection,
  selectBestReplica,
} from '../../../../../src/programs/agent/decide/replica-selection.js';
import { type Mute, ORPHAN, Scene } from './scene.js';

interface Case {
  readonly s1?: Partial<ServerInfo> | Mute;
  readonly s2?: Partial<ServerInfo> | Mute;
  readonly linked?: boolean;
  readonly slow?: readonly string[];
  /** The age of the replies, in milliseconds. */
  readonly ago?: number;
}

function heirOf({ s1 = {}, s2 = {}, linked = false, slow = [], ago = 10 }: Case): ReplicaSelection {
  const scene = new Scene();
  for (const [address, what] of [
    ['s1', s1],
    ['s2', s2],
  ] as const) {
    scene.says(address, typeof what === 'string' ? what : { ...ORPHAN, ...what });
  }
  scene.says('s0', 'refused').forget();
  const since = scene.now;
  scene.askAll().advance(ago);
  return selectBestReplica(scene.observed(), { among: ['s1', 's2'], since, linked, slow });
}

describe('the failover target for a lost master', () => {
  it.each<[string, Case, string]>([
    ['has the highest offset', { s1: { offset: 999 }, s2: { offset: 1000 } }, 's2'],
    ['is the first replica if the offsets are equal', {}, 's1'],
    ['must be eligible for promotion', { s1: { priority: 0, offset: 2000 } }, 's2'],
    ['is the more responsive replica if the offsets are equal', { slow: ['s1'] }, 's2'],
    ['is the slow replica if it has a higher offset', { s1: { offset: 1001 }, slow: ['s1'] }, 's1'],
    ['must be up', { s1: 'refused' }, 's2'],
    ['must not be master', { s1: { role: 'master', offset: 2000 } }, 's2'],
    [
      'may still be linked if the master is only unresponsive',
      { s1: { linkUp: true, offset: 1001 }, linked: true },
      's1',
    ],
  ])('%s', (_, props, address) => {
    expect(heirOf(props)).toMatchObject({ kind: 'found', address });
  });

  it.each<[string, Case, string]>([
    [
      'a replica is still receiving the stream of the dead master',
      { s2: { linkUp: true } },
      's2 still replicates from the old master',
    ],
    [
      'a replica that may hold the only copy of a confirmed write does not reply',
      { s1: 'silent' },
      'no reply from s1 yet',
    ],
    ['a replica rejects the password', { s1: 'denied' }, 'no reply from s1 yet'],
    ['the certificate of a replica is not trusted', { s1: 'untrusted' }, 'no reply from s1 yet'],
    ['a replica is busy', { s1: 'busy' }, 'no reply from s1 yet'],
  ])('is undecided while %s', (_, props, why) => {
    expect(heirOf(props)).toMatchObject({ kind: 'wait', why });
  });

  it.each<[string, Case]>([
    ['no replica is eligible for promotion', { s1: { priority: 0 }, s2: { priority: 0 } }],
    ['no replica is up', { s1: 'refused', s2: 'refused' }],
  ])('does not exist if %s', (_, props) => {
    expect(heirOf(props)).toEqual({ kind: 'none' });
  });

  it.each([
    { flags: 'slave,s_down', kind: 'found' },
    { flags: 'slave,disconnected', kind: 'wait' },
  ])(
    'is chosen without an unresponsive replica only if the nearest Sentinel marks it down: $flags',
    ({ flags, kind }) => {
      const scene = new Scene().says('s1', 'silent').says('s2', ORPHAN).flag('q0', 's1', flags).forget();
      const since = scene.now;
      scene.askAll().advance(10);
      const chosen = selectBestReplica(scene.observed(), { among: ['s1', 's2'], since, linked: false, slow: [] });
      expect(chosen.kind).toBe(kind);
    },
  );

  it('is not chosen from outdated Sentinel flags of an unresponsive replica', () => {
    const scene = new Scene().says('s1', 'silent').says('s2', ORPHAN).flag('q0', 's1', 'slave,s_down').askAll();
    scene.flag('q0', 's1', 'slave').advance(10);
    const since = scene.now;
    scene.ask('info', 's2');
    scene.advance(10);
    expect(selectBestReplica(scene.observed(), { among: ['s1', 's2'], since, linked: false, slow: [] }).kind).toBe(
      'wait',
    );
  });

  it('is not chosen from replies that predate the loss of the master', () => {
    const scene = new Scene().says('s1', ORPHAN).says('s2', ORPHAN).askAll();
    scene.advance(10);
    const chosen = selectBestReplica(scene.observed(), {
      among: ['s1', 's2'],
      since: scene.now,
      linked: false,
      slow: [],
    });
    expect(chosen.kind).toBe('wait');
  });

  it('is not chosen from replies older than 2 s', () => {
    expect(heirOf({ ago: 1900 })).toMatchObject({ kind: 'found' });
    expect(heirOf({ ago: 2100 })).toMatchObject({ kind: 'wait' });
  });

  it.each([
    { ago: 390, slow: [] },
    { ago: 410, slow: ['s1'] },
  ])('is chosen with a record of the replicas that take more than 0.4 s: after $ago ms $slow', ({ ago, slow }) => {
    expect(heirOf({ s1: 'silent', ago })).toMatchObject({ kind: 'wait', slow });
  });
});
