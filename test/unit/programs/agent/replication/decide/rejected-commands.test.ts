import { describe, expect, it } from 'vitest';
import { NO_LAG } from '../../../../../../src/programs/agent/replication/decide/lag.js';
import {
  decideRejections,
  isRepairOrdered,
  type RejectionMemory,
  rejectionHints,
  skipsRejected,
} from '../../../../../../src/programs/agent/replication/decide/rejected-commands.js';
import type { AgentReport, ServerInfo } from '../../../../../../src/programs/agent/state/observed-state.js';
import { Scene } from '../../support/scene.js';

const FOLLOWER = { kind: 'follower', epoch: 3, master: 0 } as const;
const MINUTE = 60_000;

const observe = (scene: Scene, ms = 10) => scene.advance(ms).askAll().observed();
const reportOf = (ordinal: number, fields: Partial<AgentReport> = {}) =>
  ({ ...observe(new Scene({ me: 's2' })).agents.get(ordinal)?.report, ...fields }) as AgentReport;

it.each([
  ['the same engine', 'redis 8', undefined, true],
  ['another engine', 'redis 9', 3, false],
  ['an unknown engine', undefined, undefined, false],
  ['an engine that was the same earlier in this term', undefined, 3, true],
  ['an unknown engine, after a term with the same one', undefined, 2, false],
])('whether a replica skips rejected commands of a master with %s', (_, engine, before, expected) => {
  const scene = new Scene({ me: 's1' }).says('s1', { engine: 'redis 8' }).agentSays(0, { engine });
  expect(skipsRejected(observe(scene), FOLLOWER, before)).toBe(expected);
});

it.each<[string, Partial<ServerInfo>[], AgentReport['skipped']]>([
  ['nothing', [{ rejections: 0 }], undefined],
  ['a rejection', [{ rejections: 0 }, { rejections: 1 }], 'recently'],
  ['a rejection from before the start of its agent', [{ rejections: 4 }], 'recently'],
  ['a rejection and CONFIG RESETSTAT', [{ rejections: 1 }, { rejections: 0 }], 'recently'],
  ['a rejection and a full sync', [{ rejections: 1 }, { loading: true }, { loading: false }], undefined],
  ['errors in its AOF', [{ rejections: 2, streamOffset: undefined }, { streamOffset: 500 }], undefined],
])('what a replica reports after %s', (_, readings, expected) => {
  const scene = new Scene({ me: 's1' });
  let memory: RejectionMemory = {};
  let info: Partial<ServerInfo> = { streamOffset: 500 };
  for (const reading of readings) {
    info = { ...info, ...reading };
    memory = decideRejections(observe(scene.says('s1', info)), memory, undefined, NO_LAG).memory;
  }
  expect(rejectionHints(observe(scene), memory).skipped).toBe(expected);
  expect(rejectionHints(observe(scene, MINUTE), memory).skipped).toBe(expected && 'earlier');
});

describe('the master orders', () => {
  const bothSkipped = (scene = new Scene()) =>
    scene.agentSays(1, { skipped: 'earlier' }).agentSays(2, { skipped: 'earlier' });
  const decide = (scene: Scene, memory: RejectionMemory = {}, afterMs?: number) =>
    decideRejections(observe(scene, afterMs), memory, reportOf(0), NO_LAG).memory;

  it('one repair at a time, at intervals that double', () => {
    const scene = new Scene();
    const orderedAfter: number[] = [];
    let memory: RejectionMemory = {};
    for (let minute = 0; minute < 80; minute++) {
      memory = decide(bothSkipped(scene), memory, MINUTE);
      const { ordinal } = memory.repair ?? {};
      if (ordinal === undefined) continue;
      orderedAfter.push(minute);
      memory = decide(scene.agentSays(ordinal, { skipped: undefined }), memory);
    }
    expect(orderedAfter).toEqual([0, 5, 15, 35, 75]);
  });

  it.each<[string, (scene: Scene) => unknown]>([
    ['the other replica is not in sync', (scene) => scene.agentSays(2, { hasCaughtUp: false })],
    ['the other replica is stopping', (scene) => scene.agentSays(2, { canServe: false })],
    ["the other replica's disk is stalled", (scene) => scene.agentSays(2, { disk: { latencyMs: 0, isStalled: true } })],
    ['the command is still being sent', (scene) => scene.agentSays(1, { skipped: 'recently' })],
  ])('no repair, and withdraws its order, if %s', (_, change) => {
    const scene = new Scene().agentSays(1, { skipped: 'earlier' });
    const ordered = decide(scene);
    change(scene);
    expect([ordered, decide(scene), decide(scene, ordered)].map(({ repair }) => repair?.ordinal)).toEqual([
      1,
      undefined,
      undefined,
    ]);
  });

  it('no repair of a replica that writes need', () => {
    expect(decide(bothSkipped(new Scene({ minReplicas: 2 }))).repair).toBeUndefined();
  });
});

it.each([
  ['its own repair', 1, 'earlier', true],
  ["another replica's repair", 2, 'earlier', false],
  ['a repair that has already happened', 1, undefined, false],
] as const)('whether a replica obeys the order for %s', (_, repairs, skipped, expected) => {
  const scene = new Scene({ me: 's1' }).agentSays(0, { repairs });
  expect(isRepairOrdered(observe(scene), reportOf(1, { skipped }))).toBe(expected);
});
