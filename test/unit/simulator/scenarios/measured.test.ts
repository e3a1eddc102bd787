import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { agrees, measuredOf } from '../../../../simulator/scenarios/measured.js';
import committed from '../../../../simulator/scenarios/measured.json' with { type: 'json' };
import { extract } from '../../../../tools/docs/medians.js';
import { shape } from './support.js';

const run = (fault: string, writeOutage: number) => ({
  topology: { profile: 'durable' },
  fault,
  writeOutage,
  clientsIdle: 20,
  lost: 0,
  lostConfirmed: 0,
  healthyAfter: { healed: 1000 },
});

describe('the cluster measurements', () => {
  it('match the record of the fault suite (npm run docs)', () => {
    const report = readFileSync(new URL('../../../../bench/records/report.json', import.meta.url), 'utf8');
    expect(extract(JSON.parse(report))).toEqual(committed);
  });

  it('are the median of all runs', () => {
    const runs = [run('agent hangs', 100), run('agent hangs', 300), run('agent hangs', 200)];
    expect(extract(runs)).toMatchObject({
      'agent hangs': { durable: { runs: 3, gap: 200, ofTopology: 180, maxGap: 300, healthy: 1000 } },
    });
  });

  it('exclude runs with TLS, which is not simulated', () => {
    const runs = [run('agent hangs', 100), { ...run('agent hangs', 300), secured: true }];
    expect(extract(runs)).toMatchObject({ 'agent hangs': { durable: { runs: 1, gap: 100 } } });
  });

  it('are shown only for a topology like the one that was measured', () => {
    expect(measuredOf(shape('profile: durable'), 'master killed')?.runs).toBeGreaterThan(0);
    expect(measuredOf(shape('profile: durable'), 'master killed')?.runs).toBeGreaterThan(0);
    expect(measuredOf(shape('profile: durable\nservers: 5'), 'master killed')).toBeUndefined();
    expect(measuredOf(shape('profile: durable\nfailover: { detectNodeLoss: false }'), 'master killed')).toBeUndefined();
    expect(measuredOf(shape('failover: { downAfter: 5s }'), 'master killed')).toBeUndefined();
  });

  it.each([
    [100, 400, true],
    [100, 401, false],
    [4000, 5000, true],
    [4000, 5400, false],
    [5001, 4000, false],
  ])('%d ms simulated and %d ms measured agree: %s', (simulated, ofTopology, expected) => {
    const measured = { runs: 1, gap: 9999, ofTopology, maxGap: 9999, lost: 0, lostConfirmed: 0, healthy: 0 };
    expect(agrees(simulated, measured)).toBe(expected);
  });
});
