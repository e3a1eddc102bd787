import { describe, expect, it } from 'vitest';
import { CATALOGUE } from '../../e2e/faults/catalogue.js';
import type { Guarantees } from '../../e2e/faults/fault.js';
import { type Outcome, outcomeOf } from '../../e2e/faults/outcome.js';
import { pagesOf } from '../../e2e/faults/pages.js';
import { plot } from '../../e2e/faults/plot.js';
import { daysOf, filled, table } from '../../e2e/faults/report.js';
import { NO_POSITIONS, NO_SWITCHOVER, sabotaged } from '../../e2e/faults/sabotage.js';
import { randomOrder } from '../../e2e/faults/selection.js';
import { factsOf, topologyOf } from '../../e2e/faults/topologies.js';
import { brokenGuarantees } from '../../e2e/faults/verdict.js';
import type { LostWrite } from './checker.js';
import { evaluateFault, type FaultEvaluation } from './evaluate.js';
import type { FaultEntry, HistoryEntry, WriteEntry } from './history.js';

const promises: Guarantees = { lost: 'none', lostConfirmed: 'none', outage: 1000, twoMasters: 'never', healthy: 60 };
const measure = { writers: 5, maxLag: 2000 };

const kept: FaultEvaluation = {
  fault: 'kill',
  window: { from: 0, healed: 100, to: 9000 },
  operations: 10,
  acknowledged: 10,
  confirmed: 10,
  unknown: 0,
  lost: [],
  lostConfirmed: [],
  writeOutage: { from: 0, to: 900, ms: 900 },
  clientsIdle: 20,
  readOutage: { from: 0, to: 900, ms: 900 },
  twoMasters: { ms: 0, writes: 0 },
  staleReads: [],
  pinnedStaleReads: [],
  reigns: [],
  healthyAfter: { fault: 9000, healed: 8900 },
};
const reign = (server: string) => ({ server, from: 0, to: 1, acknowledged: 1 });
const lost = (...times: number[]): LostWrite[] =>
  times.map((acknowledgedAt, seq) => ({ writer: 0, seq, acknowledgedAt, master: 'a', found: null }));

describe('the verdict on a run', () => {
  it('reports nothing if all guarantees hold', () => {
    expect(brokenGuarantees(kept, promises, measure)).toEqual([]);
  });

  it.each<[string, Partial<FaultEvaluation>, Partial<Guarantees>, string]>([
    ['a lost write', { lost: lost(1) }, {}, '1 acknowledged writes lost: w0:0 of a'],
    ['a lost confirmed write', { lostConfirmed: lost(1) }, { lost: 'any' }, '1 confirmed writes lost'],
    ['more lost writes than were in flight', { lost: lost(1, 2, 3, 4, 5) }, { lost: 'in-flight' }, 'at most 4'],
    ['lost writes that span more than max-lag + 2 s', { lost: lost(1, 4100) }, { lost: 'cut-off' }, 'of 4099 ms lost'],
    ['a long write outage', { writeOutage: { from: 0, to: 1, ms: 1001 } }, {}, '1001 ms without an answered write'],
    ['a long read outage', { readOutage: { from: 0, to: 1, ms: 1001 } }, {}, '1001 ms without an answered read'],
    ['two masters', { twoMasters: { ms: 0, writes: 1 } }, {}, 'two servers accepted writes'],
    [
      'an unnecessary failover',
      { reigns: [reign('a'), reign('b')] },
      { master: 'stays' },
      'the master had no fault, and was replaced: a, b were master',
    ],
    [
      'a client that stayed connected to the old master',
      { clingingDisconnected: false },
      { clingingClients: 'disconnected' },
      'never disconnected',
    ],
    [
      'a stale read from the old master',
      { pinnedStaleReads: [{ reader: 100, invoked: 9, writer: 0, value: '1', expected: 2, ms: 5 }] },
      { staleReads: 'never' },
      '1 stale reads',
    ],
    ['a topology that did not recover', { healthyAfter: undefined }, {}, 'not healthy again'],
    [
      'a topology that recovered too late',
      { healthyAfter: { fault: 1, healed: 60_001 } },
      {},
      'healthy again after 60001 ms',
    ],
    ['a run without acknowledged writes', { acknowledged: 0 }, {}, 'the run proves nothing'],
    ['a run without confirmed writes', { confirmed: 0 }, { lost: 'any' }, 'proves nothing about those'],
  ])('reports %s', (_, found, promised, sentence) => {
    const broken = brokenGuarantees({ ...kept, ...found }, { ...promises, ...promised }, measure);
    expect(broken).toEqual([expect.stringContaining(sentence)]);
  });

  it.each<[string, Partial<FaultEvaluation>, Partial<Guarantees>]>([
    ['losing the writes in flight at a crash', { lost: lost(1, 2, 3, 4) }, { lost: 'in-flight' }],
    ['losing the writes of a partitioned master', { lost: lost(1, 4000) }, { lost: 'cut-off' }],
    ['two masters', { twoMasters: { ms: 5000, writes: 9 } }, { twoMasters: 'while-cut-off' }],
    ['a change of master', { reigns: [reign('a'), reign('b')] }, {}],
    ['a master that paused', { reigns: [reign('a'), reign('a')] }, { master: 'stays' }],
  ])('allows %s if the guarantees permit it', (_, found, promised) => {
    expect(brokenGuarantees({ ...kept, ...found }, { ...promises, ...promised }, measure)).toEqual([]);
  });

  it('applies slack only to durations', () => {
    const slow = {
      writeOutage: { from: 0, to: 1, ms: 1900 },
      healthyAfter: { fault: 1, healed: 110_000 },
      lost: lost(1),
    };
    const broken = brokenGuarantees({ ...kept, ...slow }, promises, { ...measure, slack: 2 });
    expect(broken).toEqual([expect.stringContaining('1 acknowledged writes lost')]);
  });
});

describe('the fault catalogue', () => {
  it('has unique fault names', () => {
    const names = CATALOGUE.map((fault) => fault.name);
    expect(new Set(names).size).toBe(names.length);
  });

  it('applies to the durable profile', () => {
    const facts = factsOf(topologyOf('durable', 'redis'), 'durable');
    const leftOut = CATALOGUE.filter((fault) => !fault.promises(facts)).map(({ name }) => name);
    expect(leftOut).toEqual([]);
  });

  it.each(['async', 'cache'] as const)('guarantees in the %s profile that confirmed writes survive', (profile) => {
    const facts = factsOf(topologyOf(profile, 'valkey'), profile);
    for (const fault of CATALOGUE) expect(fault.promises(facts)?.lostConfirmed ?? 'none').toBe('none');
  });

  it('guarantees in the durable profile that no fault loses a write or causes a stale read', () => {
    const facts = factsOf(topologyOf('durable', 'redis'), 'durable');
    for (const promises of CATALOGUE.flatMap((fault) => fault.promises(facts) ?? [])) {
      expect(promises).toMatchObject({ lost: 'none', twoMasters: 'never', staleReads: 'never' });
    }
  });

  it('tests the durable profile with its fast detection of lost nodes', () => {
    expect(topologyOf('durable', 'redis').setting('DETECT_NODE_LOSS')).toBe('yes');
  });

  it('is shuffled by the seed, with each fault equally often', () => {
    const order = randomOrder(CATALOGUE, 2 * CATALOGUE.length, 3);
    expect(order).toEqual(randomOrder(CATALOGUE, 2 * CATALOGUE.length, 3));
    expect(order).not.toEqual(randomOrder(CATALOGUE, 2 * CATALOGUE.length, 4));
    for (const fault of CATALOGUE) expect(order.filter((other) => other === fault)).toHaveLength(2);
  });
});

describe('a sabotage', () => {
  it.each([NO_POSITIONS, NO_SWITCHOVER])('disables $name in the manifest', async (sabotage) => {
    const manifest = topologyOf('async', 'redis');
    const before = JSON.stringify(manifest.objects);
    expect(JSON.stringify((await sabotaged(manifest, sabotage)).objects)).not.toBe(before);
    expect(JSON.stringify(manifest.objects)).toBe(before);
  });

  it("fails if the agent's source lacks the text to replace", async () => {
    const changed = { ...NO_POSITIONS, to: { source: 'engine/decide/start.ts', from: 'no such line', to: '' } };
    const refusal = /the comparison of positions cannot be switched off/;
    await expect(sabotaged(topologyOf('async', 'redis'), changed)).rejects.toThrow(refusal);
  });
});

/** A history with a failover at 1 s and a write outage of 1.5 s. */
const history = (): HistoryEntry[] => {
  const at = (master: string, from: number, to: number): WriteEntry[] =>
    Array.from({ length: (to - from) / 10 }, (_, i) => from + i * 10).map((time) => ({
      kind: 'write',
      writer: 0,
      seq: time / 10,
      invoked: time - 4,
      completed: time,
      outcome: 'ok',
      master,
      waited: 1,
    }));
  const writes = [...at('10.0.0.1', 0, 1000), ...at('10.0.0.2', 2500, 8000)];
  const fault: FaultEntry = {
    kind: 'fault',
    name: 'master killed',
    from: 1000,
    healed: 1100,
    to: 6000,
    healthy: true,
    pinned: [],
    servers: { '10.0.0.1': 'cache-0', '10.0.0.2': 'cache-1' },
  };
  return [
    ...writes,
    ...writes.map(({ writer, seq }) => ({ kind: 'read-back' as const, writer, seq, value: String(seq) })),
    fault,
  ];
};

const outcome = (props: Partial<Outcome> = {}): Outcome => ({
  ...outcomeOf(evaluateFault(history()), {
    topology: { profile: 'durable', engine: 'redis', version: '8.2.2' },
    commit: '0123abcd',
    promises,
    broken: [],
    history: 'h.jsonl',
  }),
  ...props,
});

describe('the report', () => {
  it('has a row for each fault of each topology, and a total', () => {
    const text = table([
      outcome(),
      outcome({ writeOutage: 2510, clientsIdle: 333, lost: 1, broken: ['1 acknowledged writes lost'] }),
      outcome({ fault: 'node crash' }),
    ]);
    const cells = (text.split('\n').find((line) => line.startsWith('| master killed')) ?? '').split(/ *\| */);
    expect(cells).toEqual(expect.arrayContaining(['2', '2010', '2510', '333', 'in 1 of 2']));
    expect(text).toContain('**durable, redis 8.2.2**');
    expect(text).toContain(
      '3 trials of commit 0123abcd: 1,950 writes acknowledged, 1,950 of them confirmed by WAIT; 1 lost',
    );
  });

  it('shows runs with a different load separately', () => {
    const text = table([outcome(), outcome({ pause: 1 }), outcome({ pause: 1 })]);
    expect(text.match(/^\*\*.*$/gm)).toEqual([
      '**durable, redis 8.2.2**',
      '**durable, redis 8.2.2, writers that pause 1 ms**',
    ]);
  });

  it('derives the measurement dates from the history file names', () => {
    const on = (day: string) => outcome({ history: `durable-redis-kill-${Date.parse(day).toString(36)}.jsonl` });
    expect(daysOf([on('2026-11-26T23:00Z'), on('2026-11-25T01:00Z')])).toBe('2026-11-25 to 2026-11-26');
    expect(daysOf([on('2026-11-25T23:00Z'), on('2026-11-25T01:00Z')])).toBe('2026-11-25');
  });

  it('replaces the text between its markers idempotently', () => {
    const text = 'a\n<!-- faults:begin -->\nold\n<!-- faults:end -->\nb\n';
    const once = filled(text, 'faults', 'new\n');
    expect(once).toBe('a\n<!-- faults:begin -->\n\nnew\n\n<!-- faults:end -->\nb\n');
    expect(filled(once, 'faults', 'new\n')).toBe(once);
    expect(() => filled('a', 'cluster', 'b')).toThrow('<!-- cluster:begin -->');
  });
});

describe('the report pages', () => {
  const marked = (part: string) => `<!-- ${part}:begin -->\n<!-- ${part}:end -->\n`;
  const read = () => ['faults', 'ordinary', 'slow', 'cluster', 'clients', 'power-loss'].map(marked).join('');
  const pages = pagesOf(
    {
      outcomes: [
        outcome({ acknowledged: 1200 }),
        outcome({ pause: 1, twoMasters: { ms: 9, writes: 3 }, healthyAfter: undefined }),
        outcome({
          topology: { profile: 'cache', engine: 'valkey', version: '9' },
          history: `h-${Date.parse('2026-11-25').toString(36)}.jsonl`,
        }),
      ],
      figures: [],
      clients: [],
      powerLoss: [],
    },
    read,
  );

  it('include one page per profile, with a table for each engine and load', () => {
    expect([...pages.keys()]).toEqual([
      'README.md',
      'bench/records/clients.md',
      'docs/evidence.md',
      'bench/records/benchmarks.md',
      'bench/records/durability.md',
      'bench/records/faults/durable.md',
      'bench/records/faults/cache.md',
    ]);
    expect(pages.get('bench/records/faults/durable.md')?.match(/^## .*$/gm)).toEqual([
      '## redis 8.2.2',
      '## redis 8.2.2, writers that pause 1 ms',
    ]);
  });

  const pagesWith = (...outcomes: Outcome[]) => pagesOf({ outcomes, figures: [], clients: [], powerLoss: [] }, read);
  const readmeOf = (...outcomes: Outcome[]) => pagesWith(...outcomes).get('README.md');

  it('name each violated guarantee with its fault', () => {
    const failed = outcome({ fault: 'master hangs', broken: ['7 writes lost'] });
    expect(pagesWith(outcome(), failed).get('docs/evidence.md')).toContain('"master hangs": 7 writes lost.');
    expect(pagesWith(outcome()).get('docs/evidence.md')).toContain('No trial violated a guarantee.');
  });

  it("show each profile's lost acknowledged writes in the README", () => {
    const cache = outcome({ topology: { profile: 'cache', engine: 'redis', version: '8' }, lost: 5, acknowledged: 50 });
    const readme = readmeOf(...[0, 30].map((lost) => outcome({ lost, acknowledged: 1000 })), cache);
    expect(readme).toContain('**`durable` lost 30 of 2,000 acknowledged writes**. `cache` lost 5 of 50.');
  });

  it('count the writes that a failed trial lost in the README', () => {
    const readme = readmeOf(outcome(), outcome({ lost: 7, broken: ['7 writes lost'] }));
    expect(readme).toContain('`durable` lost 7 of');
  });

  it('have an overview row for each table', () => {
    const rows = pages
      .get('docs/evidence.md')
      ?.split('\n')
      .map((line) => line.split(/ *\| */));
    expect(rows).toContainEqual(expect.arrayContaining(['redis 8.2.2', '1,200', 'never', 'always']));
    expect(rows).toContainEqual(expect.arrayContaining(['valkey 9', '2026-11-25', '650']));
    expect(rows).toContainEqual(expect.arrayContaining(['redis 8.2.2, writers that pause 1 ms']));
  });
});

describe('the plot of a failover', () => {
  it('shows the gap, and both servers by name', () => {
    const svg = plot(history());
    expect(svg).toContain('1510 ms');
    expect(svg).toContain('cache-0');
    expect(svg).toContain('cache-1');
    expect(svg).not.toContain('NaN');
  });
});
