import { describe, expect, it } from 'vitest';
import { CATALOGUE, findFault } from '../../../../simulator/scenarios/catalogue.js';
import { explainRun } from '../../../../simulator/scenarios/explain.js';
import { rerun } from '../../../../simulator/scenarios/job.js';
import { type FaultResult, measure } from '../../../../simulator/scenarios/scenario-run.js';
import { CATALOGUE as ON_CLUSTER } from '../../../e2e/faults/catalogue.js';
import { CONFIRMED, shape, UNCONFIRMED } from './support.js';

const strict = shape('profile: strict');
const byDefault = shape('profile: default');
const cache = shape('profile: cache');

const seeds = (of: typeof strict, fault: string, load = UNCONFIRMED): FaultResult[] =>
  [1, 2, 3].map((seed) => measure({ shape: of, fault, load }, seed));

it('gives the same result and the same events for the same seed', () => {
  const once = rerun({ shape: strict, fault: 'master killed', load: CONFIRMED }, 7);
  const again = rerun({ shape: strict, fault: 'master killed', load: CONFIRMED }, 7);
  expect(once.notes.length).toBeGreaterThan(30);
  expect(again).toEqual(once);
});

it.each(CATALOGUE.map(({ name }) => name))(
  '%s loses no confirmed write in strict, and the topology recovers',
  (fault) => {
    const { lostConfirmed, healthy, gap } = measure({ shape: strict, fault, load: CONFIRMED }, 1);
    expect({ lostConfirmed, healthy: Number.isFinite(healthy), writes: Number.isFinite(gap) }).toEqual({
      lostConfirmed: 0,
      healthy: true,
      writes: true,
    });
  },
);

describe('a master that is isolated together with a client', () => {
  const fault = 'node of the master isolated';

  it('in default loses the writes that it accepts until maxLag expires', () => {
    for (const { lost } of seeds(byDefault, fault)) {
      expect(lost).toBeGreaterThan(50);
      expect(lost).toBeLessThan(300);
    }
  });

  it('in strict loses fewer writes, because its agent pauses them', () => {
    const [inDefault, inStrict] = [byDefault, strict].map((of) => seeds(of, fault).map(({ lost }) => lost));
    expect(Math.max(...(inStrict as number[]))).toBeLessThan(Math.min(...(inDefault as number[])));
  });

  it('in cache loses all writes until the partition heals', () => {
    for (const { lost } of seeds(cache, fault)) expect(lost).toBeGreaterThan(1000);
  });

  it('loses no confirmed write in any profile', () => {
    for (const of of [strict, byDefault, cache]) {
      for (const { lostConfirmed } of seeds(of, fault, CONFIRMED)) expect(lostConfirmed).toBe(0);
    }
  });
});

describe('the loss of a zone', () => {
  it('causes only a short outage with three zones', () => {
    for (const { gap } of seeds(byDefault, 'zone of the master lost')) expect(gap).toBeLessThan(6000);
  });

  it('causes a long outage with two zones, because the majority is lost', () => {
    const two = shape('profile: default', { zones: 2 });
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

describe('the explanation of a result', () => {
  const told = (of: typeof strict, fault: string) => {
    const { result, notes } = rerun({ shape: of, fault, load: UNCONFIRMED }, 1);
    return explainRun(of, result, notes);
  };

  it.each([
    [
      strict,
      'master killed',
      /^agent-0 detected that its server had exited, and started an election\. redis-\d was promoted \d+ ms after the fault\.$/,
    ],
    [shape('failover: { detectNodeLoss: true }'), 'node lost', /^The master's node did not respond, .* 1\.\d+ s after/],
    [strict, 'node pauses', /^There was no failover\. Writes stalled/],
    [strict, 'master hangs', /^agent-0 killed its server, which had not replied for 2\.\d+ s\. The election followed/],
    [strict, 'pod of the master deleted', /^agent-0 switched over to redis-\d: writes were paused for \d+ ms\.$/],
    [
      strict,
      'node of the master isolated',
      /only after downAfter \(3 s\).* the isolated master accepted writes until its agent paused them\.$/,
    ],
    [
      byDefault,
      'node of the master isolated',
      /accepted writes until its replicas' last acknowledgement was 3 s old \(maxLag\)\.$/,
    ],
    [
      cache,
      'node of the master isolated',
      /kept accepting writes, because it is not configured to require a replica\.$/,
    ],
    [byDefault, 'replica killed', /^There was no failover, and the fault did not interrupt writes\.$/],
    [
      byDefault,
      'all pods deleted at once',
      /^No replica was promoted\. redis-\d came back as master [\d.]+ s after the fault\.$/,
    ],
  ] as const)('matches the expected sentence in case %#', (of, fault, sentence) => {
    expect(told(of, fault)).toMatch(sentence);
  });
});
