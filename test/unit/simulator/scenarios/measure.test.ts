import { describe, expect, it } from 'vitest';
import { CATALOGUE, findFault } from '../../../../simulator/scenarios/catalogue.js';
import { type FaultResult, measure } from '../../../../simulator/scenarios/scenario-run.js';
import { CATALOGUE as ON_CLUSTER } from '../../../e2e/faults/catalogue.js';
import { CONFIRMED, shape, UNCONFIRMED } from './support.js';

const durable = shape('profile: durable');
const lossy = shape('profile: async');
const cache = shape('profile: cache');

const seeds = (of: typeof durable, fault: string, load = UNCONFIRMED): FaultResult[] =>
  [1, 2, 3].map((seed) => measure({ shape: of, fault, load }, seed));

it('gives the same result and the same events for the same seed', () => {
  const run = () => {
    const notes: unknown[] = [];
    const result = measure({ shape: durable, fault: 'master killed', load: CONFIRMED }, 7, (...note) =>
      notes.push(note),
    );
    return { result, notes };
  };
  const [once, again] = [run(), run()];
  expect(once.notes.length).toBeGreaterThan(30);
  expect(again).toEqual(once);
});

it.each(CATALOGUE.map(({ name }) => name))(
  '%s loses no acknowledged write in durable, and the topology recovers',
  (fault) => {
    const { lost, healthy, gap } = measure({ shape: durable, fault, load: CONFIRMED }, 1);
    expect({ lost, healthy: Number.isFinite(healthy), writes: Number.isFinite(gap) }).toEqual({
      lost: 0,
      healthy: true,
      writes: true,
    });
  },
);

describe('a master that is isolated together with a client', () => {
  const fault = 'node of the master isolated';

  it('in async loses the writes that it accepts until maxLag expires', () => {
    for (const { lost } of seeds(lossy, fault)) {
      expect(lost).toBeGreaterThan(50);
      expect(lost).toBeLessThan(300);
    }
  });

  it('in durable loses no write', () => {
    for (const { lost } of seeds(durable, fault)) expect(lost).toBe(0);
  });

  it('in cache loses all writes until the partition heals', () => {
    for (const { lost } of seeds(cache, fault)) expect(lost).toBeGreaterThan(1000);
  });

  it('loses no confirmed write in any profile', () => {
    for (const of of [durable, lossy, cache]) {
      for (const { lostConfirmed } of seeds(of, fault, CONFIRMED)) expect(lostConfirmed).toBe(0);
    }
  });
});

describe('the loss of a zone', () => {
  it('causes only a short outage with three zones', () => {
    for (const { gap } of seeds(lossy, 'zone of the master lost')) expect(gap).toBeLessThan(6000);
  });

  it('causes a long outage with two zones, because the majority is lost', () => {
    const two = shape('profile: async', { zones: 2 });
    for (const { gap } of seeds(two, 'zone of the master lost')) expect(gap).toBeGreaterThan(20_000);
  });
});

describe('the names of the faults', () => {
  it('match those of the cluster fault suite, except for simulator-only faults', () => {
    const known = new Set(ON_CLUSTER.map(({ name }) => name));
    const own = CATALOGUE.map(({ name }) => name).filter((name) => !known.has(name));
    expect(own.sort()).toEqual(['slow disk', 'zone of the master lost']);
  });

  it('can also be looked up by alias', () => {
    expect(findFault('Node lost')?.name).toBe('node of the master crashes');
    expect(findFault('master cut off with a client')?.name).toBe('node of the master isolated');
    expect(findFault('all stopped and started')?.name).toBe('all pods deleted at once');
    expect(findFault('meteor')).toBeUndefined();
  });
});
