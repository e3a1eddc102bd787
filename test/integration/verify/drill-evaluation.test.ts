// Tests the drill's measurements and verdict with fixed histories.
import { describe, expect, test } from 'vitest';
import {
  type DrillTimeline,
  evaluateDrill,
  describe as line,
  measure,
} from '../../../src/programs/verify/drill-evaluation.js';
import type { DrillAck, DrillHistory } from '../../../src/programs/verify/load.js';

const STORY: DrillTimeline = {
  from: 'a:1',
  to: 'b:1',
  began: 1000,
  orderedAt: 2000,
  pausedMs: 90.4,
  healthyAt: 4500,
  ended: 5000,
};
const SWITCHOVER = { mode: 'switchover', limitSeconds: 60, writers: 2 } as const;
const OBSERVE = { ...SWITCHOVER, mode: 'observe' } as const;

const ack = (at: number, confirmed = true): DrillAck => ({ key: `k${at}`, value: `${at}`, at, confirmed });
/** The acknowledgements are out of order, as with several writers. The longest gap is 600 ms. */
const ACKS = [
  ack(1500),
  ack(1100),
  ack(2010),
  ack(2000),
  ack(2610),
  ack(3300, false),
  ack(3000),
  ack(3700),
  ack(4300),
  ack(4900),
];
const history = (acks: readonly DrillAck[] = ACKS): DrillHistory => ({ acks, refused: 3, unanswered: 1 });

function found(changes: Record<string, string | null> = {}): Map<string, string | null> {
  return new Map([...ACKS.map(({ key, value }): [string, string | null] => [key, value]), ...Object.entries(changes)]);
}

describe("the drill's measurements", () => {
  test('include the longest gap between acknowledgements and the outcome of every write', () => {
    expect(measure(STORY, history(), found(), 2)).toEqual({
      from: 'a:1',
      to: 'b:1',
      outageMs: 600,
      healthyMs: 2500,
      pausedMs: 90,
      writers: 2,
      acknowledged: 10,
      lost: 0,
      confirmed: 9,
      lostConfirmed: 0,
      refused: 3,
      unanswered: 1,
    });
  });

  test('count a missing or changed value as a lost write', () => {
    const figures = measure(STORY, history(), found({ k1500: null, k3300: 'other' }), 2);
    expect(figures).toMatchObject({ lost: 2, lostConfirmed: 1 });
    expect(line(figures)).toBe(
      'from a:1 to b:1, no write acknowledged for 600 ms, healthy after 2.5 s, 10 writes acknowledged, 2 lost, 9 confirmed by WAIT, 1 of them lost',
    );
  });

  test('count a write as lost if it was not read back', () => {
    expect(measure(STORY, history(), new Map(), 2).lost).toBe(10);
  });

  test('include outages at the start and at the end of the load', () => {
    expect(measure({ ...STORY, ended: 9000 }, history(), found(), 2).outageMs).toBe(4100);
    expect(measure({ ...STORY, began: 0 }, history(), found(), 2).outageMs).toBe(1100);
    expect(measure(STORY, history([]), found(), 2).outageMs).toBe(4000);
  });

  test('measure the recovery time from the start of the outage if no switchover was ordered', () => {
    expect(measure({ ...STORY, orderedAt: undefined }, history(), found(), 2).healthyMs).toBe(4500 - 2010);
    expect(
      measure({ ...STORY, healthyAt: undefined, to: undefined, pausedMs: undefined }, history(), found(), 2),
    ).toMatchObject({
      to: null,
      healthyMs: null,
      pausedMs: null,
    });
  });
});

describe("the drill's verdict", () => {
  const faults = (story: DrillTimeline, drill: typeof SWITCHOVER | typeof OBSERVE, changes = {}, acks = ACKS) =>
    evaluateDrill(story, history(acks), found(changes), drill).map((fault) => fault.found);

  test('is healthy if no write is lost', () => {
    expect(faults(STORY, SWITCHOVER)).toEqual([]);
    expect(faults(STORY, OBSERVE)).toEqual([]);
  });

  test('is unhealthy for a lost unconfirmed write only in a switchover', () => {
    expect(faults(STORY, SWITCHOVER, { k3300: null })).toEqual([
      '1 acknowledged writes lost, 0 of them confirmed by WAIT',
    ]);
    expect(faults(STORY, OBSERVE, { k3300: null })).toEqual([]);
  });

  test('is always unhealthy for a lost confirmed write', () => {
    const lost = ['1 acknowledged writes lost, 1 of them confirmed by WAIT'];
    expect(faults(STORY, SWITCHOVER, { k1500: null })).toEqual(lost);
    expect(faults(STORY, OBSERVE, { k1500: null })).toEqual(lost);
  });

  test('is unhealthy if the outage lasts until the end', () => {
    const story = { ...STORY, to: undefined, healthyAt: undefined, ended: 9000 };
    expect(faults(story, OBSERVE)).toEqual(['no write acknowledged in the last 4.1 s']);
    expect(faults({ ...STORY, ended: 6000 }, OBSERVE, {}, [])).toEqual(['no write acknowledged in the last 5.0 s']);
  });

  test('is unhealthy if the master has moved but the topology has not recovered', () => {
    expect(faults({ ...STORY, healthyAt: undefined }, OBSERVE)).toEqual(['the topology did not recover within 60 s']);
    expect(faults({ ...STORY, healthyAt: undefined, to: undefined }, OBSERVE)).toEqual([]);
  });
});
