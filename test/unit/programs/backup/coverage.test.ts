import { describe, expect, test } from 'vitest';
import {
  type BaseDump,
  flushesOf,
  missingIn,
  nameOf,
  parseSegmentName,
  planBeforeFlush,
  planFor,
  type Segment,
  windowStart,
  windowsOf,
} from '../../../../src/programs/backup/archive/segments.js';

const NOON = Date.parse('2026-12-22T12:00:00Z') / 1000;
const [A, B] = ['a'.repeat(40), 'b'.repeat(40)];

/**
 * Parses segments from the form `BEGIN-END FROM-TO ID`: seconds after noon, offsets, and one character of the
 * replication ID. A trailing `!` marks the first segment of a stream.
 */
function parts(...texts: string[]): Segment[] {
  return texts.map((text) => {
    const [, begin, end, from, to, history = '', first] = /^(\d+)-(\d+) (\d+)-(\d+) (\w)(!?)$/.exec(text) ?? [];
    return {
      begin: NOON + Number(begin),
      end: NOON + Number(end),
      from: Number(from),
      to: Number(to),
      replicationId: history.repeat(40),
      isFirst: first === '!',
    };
  });
}

const base = (replicationId: string, offset: number): BaseDump => ({ replicationId, offset });

describe('the point-in-time recovery window', () => {
  test.each<{ name: string; parts: Segment[]; bases: BaseDump[]; spans: [string, string][] }>([
    {
      name: 'starts at the end of the segment in which a dump was taken',
      parts: parts('0-5 100-200 a!', '5-10 200-300 a', '10-15 300-400 a'),
      bases: [base(A, 250)],
      spans: [['12:00:10', '12:00:14']],
    },
    {
      name: 'continues across a failover that changes the replication ID',
      parts: parts('0-5 100-200 a!', '5-10 200-300 b', '10-15 300-400 b'),
      bases: [base(A, 100)],
      spans: [['12:00:05', '12:00:14']],
    },
    {
      name: 'ends at a gap, and resumes with the next dump',
      parts: parts('0-5 100-200 a!', '5-10 200-300 a', '20-25 500-600 a!', '25-30 600-700 a', '30-35 700-800 a'),
      bases: [base(A, 600), base(A, 150)],
      spans: [
        ['12:00:05', '12:00:09'],
        ['12:00:25', '12:00:34'],
      ],
    },
    {
      name: 'does not continue into a new stream that happens to start at the same offset',
      parts: parts('0-5 100-200 a!', '5-10 200-300 a', '20-25 300-400 b!'),
      bases: [base(A, 150)],
      spans: [['12:00:05', '12:00:09']],
    },
    {
      name: 'ignores segments that a replaced pod still wrote',
      parts: parts('0-5 100-200 a!', '5-9 200-290 a', '7-12 200-310 b', '9-14 290-350 a', '12-17 310-400 b'),
      bases: [base(A, 150)],
      spans: [['12:00:05', '12:00:16']],
    },
    {
      name: 'does not exist without a dump',
      parts: parts('0-5 100-200 a!', '5-10 200-300 a'),
      bases: [base(B, 150)],
      spans: [],
    },
  ])('$name', ({ parts, bases, spans }) => {
    const expected = spans.map(([from, to]) => ({ from: `2026-12-22T${from}Z`, to: `2026-12-22T${to}Z` }));
    expect(windowsOf(parts, bases)).toEqual(expected);
  });
});

test('a point in time is restored from the latest dump before it and the following segments', () => {
  const all = parts('0-5 100-200 a!', '5-10 200-300 a', '10-15 300-400 a', '15-20 400-500 a');
  const bases = [base(A, 350), base(A, 150)];
  expect(planFor(NOON + 12, all, bases)).toEqual({ base: bases[1], parts: all.slice(0, 3) });
  expect(planFor(NOON + 15, all, bases)).toEqual({ base: bases[0], parts: all.slice(2) });
  for (const second of [4, 20]) expect(planFor(NOON + second, all, bases)).toBeUndefined();
});

test('a missing segment is reported, and later segments need a newer dump', () => {
  const all = parts('0-5 100-200 a!', '10-15 300-400 a');
  expect(missingIn(all)).toEqual([`the segment before ${nameOf(all[1] as Segment)} is missing`]);
  expect(windowStart(all[1] as Segment, all, [base(A, 150)])).toBeUndefined();
  expect(windowStart(all[1] as Segment, all, [base(A, 350)])).toBe(NOON + 15);
});

test('a segment name encodes all fields, and other file names are not parsed as segments', () => {
  for (const part of parts('0-5 100-200 a!', '7-7 200-300 b')) expect(parseSegmentName(nameOf(part))).toEqual(part);
  expect(nameOf(parts('3-8 1-2 a')[0] as Segment)).toBe(`2026-12-22T12-00-03Z_5s_1-2_${A}.aof.gz`);
  for (const name of ['2026-12-22T12-00-03Z.rdb', `2026-12-22T12-00-03Z_5s_1-2_${A}.aof.gz.tmp`]) {
    expect(parseSegmentName(name)).toBeUndefined();
  }
});

test('handles two weeks of segments', () => {
  const all = Array.from({ length: 14 * 17_280 }, (_, index): Segment => {
    const [begin, from] = [NOON + 5 * index, 100 * index];
    return { begin, end: begin + 5, from, to: from + 100, replicationId: A as string, isFirst: index === 0 };
  });
  const bases = [base(A, 24_000_050), base(A, 50)];
  expect(missingIn(all)).toEqual([]);
  expect(windowsOf(all, bases)).toEqual([{ from: '2026-12-22T12:00:05Z', to: '2027-01-05T11:59:59Z' }]);
  expect(planFor(NOON + 5 * 14 * 17_280 - 1, all, bases)?.parts).toHaveLength(1920);
});

test('a restore before a flush ignores later dumps, and stops at the end of the previous segment', () => {
  const [first, second, flushed, last] = parts('0-5 100-200 a!', '5-8 200-300 a', '8-13 300-400 a', '13-18 400-500 a');
  const all = [first, second, { ...flushed, flush: 'FLUSHALL' }, last] as Segment[];
  const bases = [base(A, 350), base(A, 150)];
  expect(flushesOf(all, bases)).toEqual([{ command: 'FLUSHALL', time: '2026-12-22T12:00:08Z' }]);
  expect(planBeforeFlush(NOON + 8, all, bases)).toEqual({ base: bases[1], parts: [first, second] });
  expect(planBeforeFlush(NOON + 9, all, bases)).toBeUndefined();
  expect(flushesOf(all, [base(A, 350)])).toEqual([]);
});
