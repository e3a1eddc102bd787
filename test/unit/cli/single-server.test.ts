import { expect, test } from 'vitest';
import { compare } from '../../../src/cli/diff/compare.js';
import { updateFindings } from '../../../src/cli/status/update-findings.js';
import { topologyWarnings } from '../../../src/constructs/topology/warnings.js';
import { Profile } from '../../../src/index.js';
import { objectsOf } from './diff/topologies.js';

const ASYNC = 'profile: async\n';
const SINGLE = `${ASYNC}servers: 1\n`;
const CACHE = 'profile: cache\nservers: 1\n';

test('synthesis and status report that one server has no failover', () => {
  const findings = (text: string) => [
    ...updateFindings({ inventory: [], found: objectsOf(text), unreadable: {}, pods: [] }),
  ];
  expect(findings(SINGLE)).toMatchObject([{ kind: 'warning', message: expect.stringContaining('no failover') }]);
  expect(findings(ASYNC)).toEqual([]);
  expect(topologyWarnings({ profile: Profile.ASYNC, servers: 1 })).toEqual([expect.stringContaining('no failover')]);
});

test.each([
  [SINGLE, `${SINGLE}maxmemoryPolicy: volatile-ttl`, 'interrupted', 'Redis is down until cache-0 has restarted'],
  [CACHE, `${CACHE}maxmemoryPolicy: volatile-ttl`, 'outage', 'All data is lost, because cache-0 is the only server'],
  [SINGLE, ASYNC, 'interrupted', 'until a new server has taken over with its data'],
  [ASYNC, SINGLE, 'outage', 'Create a new topology with one server instead'],
])("diff promises no switchover for the change from '%s' to '%s'", (before, after, outcome, phrase) => {
  const result = compare({ topology: 'cache', operand: 'cache', before: objectsOf(before), after: objectsOf(after) });
  expect(result.verdict?.outcome).toBe(outcome);
  expect(JSON.stringify(result)).toContain(phrase);
});
