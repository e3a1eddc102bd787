import { expect, it } from 'vitest';
import type { WorkloadCounters } from '../../../../../src/contract/workload.js';
import { WorkloadHistory } from '../../../../../src/programs/agent/health/workload-history.js';
import { WORKLOAD } from '../../../../support/agent/workload.js';

/** Returns the history of these readings. Each starts with its time in seconds. */
function historyOf(...readings: [number, Partial<WorkloadCounters>][]): WorkloadHistory {
  const history = new WorkloadHistory();
  for (const [at, counters] of readings) {
    history.add({ ...WORKLOAD, counters: { ...WORKLOAD.counters, ...counters } }, at * 1000);
  }
  return history;
}

it('dates an increase of a counter, but not the value that the first reading finds', () => {
  const history = historyOf([0, { maxclients: 7 }], [30, { maxclients: 7, oomErrors: 1 }]);
  expect(history.status(40_000)?.secondsSince).toEqual({ oomErrors: 10 });
});

it('computes rates over at least five seconds, if it has such a reading', () => {
  const history = historyOf(
    [0, { commands: 0 }],
    [30, { commands: 30 }],
    [39, { commands: 930 }],
    [40, { commands: 1030 }],
  );
  expect(history.status(40_000)?.rates?.commands).toBe(100);
});

it("starts again after a restart of the server, and counts the new server's errors", () => {
  const history = historyOf([0, { commands: 900, oomErrors: 5 }], [30, { commands: 20, oomErrors: 1 }]);
  expect(history.status(30_000)).toMatchObject({ rates: undefined, secondsSince: { oomErrors: 0 } });
});

it('reports nothing if the last reading is old', () => {
  expect(historyOf([0, {}]).status(120_000)).toBeUndefined();
});
