// @module-tag slow
// Checks the model of the failover protocol with Spin. One search with every kind of fault would be too large, so each
// configuration combines a few.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { expectSafe, flagsOf, hasSpin, search, TIMEOUT_MS } from './spin.js';

const MODEL = 'failover.pml';

/** The model's header explains these bounds. */
const TWO_ELECTIONS = {
  SERVERS: 3,
  SIZE: 3,
  NEW_SIZE: 3,
  BALLOTS: 2,
  RIVALS: 0,
  SERVING_EPOCHS: 2,
  RELAY_FSYNC: 0,
  CLEAN_READS: 0,
  WRITES: 1,
  READS: 0,
  STAMPS: 0,
  CRASHES: 0,
  CUT_SYNCS: 0,
  LOST_VOLUMES: 0,
  SHORTENED_FILES: 0,
  PLANNED_STOPS: 0,
};
type Bounds = typeof TWO_ELECTIONS;
const ONE_ELECTION = { ...TWO_ELECTIONS, BALLOTS: 1, SERVING_EPOCHS: 1 };

const CONFIGURATIONS = {
  'two elections and two writes': { ...TWO_ELECTIONS, WRITES: 2 },
  'two elections and a crash': { ...TWO_ELECTIONS, CRASHES: 1 },
  'two elections and a lost volume': { ...TWO_ELECTIONS, LOST_VOLUMES: 1 },
  'three crashes and an interrupted full sync': { ...ONE_ELECTION, WRITES: 2, STAMPS: 1, CRASHES: 3, CUT_SYNCS: 1 },
  'a lost volume and a crash': { ...ONE_ELECTION, STAMPS: 1, CRASHES: 1, LOST_VOLUMES: 1 },
  'a shortened file and two crashes': { ...ONE_ELECTION, WRITES: 2, STAMPS: 1, CRASHES: 2, SHORTENED_FILES: 1 },
  'a planned stop and a crash': { ...ONE_ELECTION, STAMPS: 1, CRASHES: 1, PLANNED_STOPS: 1 },
  'two elections and a planned stop': { ...TWO_ELECTIONS, PLANNED_STOPS: 1 },
  'rival coordinators and a lost volume': { ...ONE_ELECTION, BALLOTS: 2, RIVALS: 1, LOST_VOLUMES: 1 },
  'a read and a crash': { ...ONE_ELECTION, SERVING_EPOCHS: 2, READS: 1, CRASHES: 1 },
  'a read, a stamp and two crashes': { ...ONE_ELECTION, READS: 1, STAMPS: 1, CRASHES: 2 },
  'unflushed writes and two power cuts': { ...ONE_ELECTION, RELAY_FSYNC: 1, WRITES: 2, STAMPS: 1, CRASHES: 2 },
  'an unflushed write, two elections and a power cut': { ...TWO_ELECTIONS, RELAY_FSYNC: 1, CRASHES: 1 },
  'a clean read and a power cut': {
    ...ONE_ELECTION,
    SERVING_EPOCHS: 2,
    RELAY_FSYNC: 1,
    CLEAN_READS: 1,
    READS: 1,
    CRASHES: 1,
  },
  'scaling from three to five servers': { ...ONE_ELECTION, SERVERS: 5, NEW_SIZE: 5 },
  'scaling from five to three servers': { ...ONE_ELECTION, SERVERS: 5, SIZE: 5 },
  // One and three are the smallest sizes with disjoint majorities. They keep a second election affordable.
  'two elections while scaling up': { ...TWO_ELECTIONS, SIZE: 1 },
  'two elections while scaling down': { ...TWO_ELECTIONS, NEW_SIZE: 1 },
} satisfies Record<string, Bounds>;

/** The number of a rule in docs/protocol.md, a flag that weakens the rule, and a configuration that must then fail. */
const VARIANTS: [number, string, keyof typeof CONFIGURATIONS][] = [
  [1, 'WITHOUT_ROLE_ACL', 'two elections and two writes'],
  [2, 'WITHOUT_SEAL', 'two elections and two writes'],
  [2, 'WITHOUT_STORED_PROMISE', 'a lost volume and a crash'],
  [3, 'WITHOUT_COVERING', 'two elections and two writes'],
  [3, 'WITHOUT_STILL_HOLDS', 'three crashes and an interrupted full sync'],
  [4, 'WITHOUT_RECORDED_TERM', 'two elections and a crash'],
  [4, 'WITHOUT_START_OFFSET', 'two elections and two writes'],
  [4, 'WITHOUT_RESUMED_START_OFFSET', 'two elections and a planned stop'],
  [5, 'WITHOUT_EPOCH_LOGIN', 'two elections and a crash'],
  [6, 'WITHOUT_FSYNC', 'three crashes and an interrupted full sync'],
  [6, 'WITHOUT_READ_CONFIRMATION', 'a read and a crash'],
  [6, 'WITHOUT_UNCHANGED_FILE', 'a read, a stamp and two crashes'],
  [6, 'WITHOUT_MASTER_FSYNC', 'unflushed writes and two power cuts'],
  [7, 'WITHOUT_RECOVERY', 'two elections and a lost volume'],
  [7, 'WITHOUT_ALL_REPORTS', 'rival coordinators and a lost volume'],
  [7, 'WITHOUT_COORDINATOR_PROMISE', 'rival coordinators and a lost volume'],
  [8, 'WITHOUT_JOINT_MAJORITY', 'scaling from three to five servers'],
  [9, 'WITHOUT_RECORDED_REPAIR', 'a shortened file and two crashes'],
  [9, 'WITHOUT_ALL_FILES', 'a shortened file and two crashes'],
  [9, 'WITHOUT_LONGEST_FILE', 'a shortened file and two crashes'],
  [10, 'WITHOUT_DISCARDED_SNAPSHOT', 'a planned stop and a crash'],
  [11, 'WITHOUT_CLEAN_KEYS', 'a clean read and a power cut'],
  [11, 'WITHOUT_WITNESSES', 'a clean read and a power cut'],
];

describe.skipIf(!hasSpin)('the model of the failover protocol (needs spin and gcc)', { timeout: TIMEOUT_MS }, () => {
  it.for(Object.entries(CONFIGURATIONS))('is safe with %s', { tags: 'long' }, async ([, bounds], { annotate }) => {
    await annotate(`${await expectSafe(MODEL, bounds)} states`);
  });

  it.each(VARIANTS)('needs rule %i: %s fails with %s', async (_, flag, configuration) => {
    // Spin also reports an invalid array index as a violated assertion, so the pattern names the three properties.
    expect(await search(MODEL, CONFIGURATIONS[configuration], flag)).toMatch(
      /assertion violated .*(acknowledged|\.master)/,
    );
  });
});

it('every documented rule and every flag of the model has a variant', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../docs/protocol.md'), 'utf8');
  const rules = [...page.matchAll(/^(\d+)\. \*\*/gm)].map(([, number]) => Number(number));
  expect([...new Set(VARIANTS.map(([rule]) => rule))]).toEqual(rules);
  expect(VARIANTS.map(([, flag]) => flag).sort()).toEqual(flagsOf(MODEL).sort());
});
