// Runs real topologies once, and saves their volumes at several points, so that many cases can start from copies.

import { appendFileSync, existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import { temporary } from '../../../support/agent/engine.js';
import { headOf, RECEIVING, sendOrder, untilPhase } from '../../../support/feeder-client.js';
import type { PlainServer } from '../../mover/support/plain-server.js';
import { crashAll } from './all-stopped.js';
import { switchOver } from './master-terms.js';
import { attachOrder, keyCounts, startFeeder, untilStored } from './receiving.js';
import { rehearsed } from './rehearsed.js';
import { untilServed, type Values, valuesOf, writeTo, writeValues } from './values.js';
import { appendOnlyFile, damageLastWrites, onVolume } from './volume.js';

export const KINDS = {
  active: { backup: { schedule: '0 3 * * *', to: 's3:bucket' } },
  standby: { allowPlainText: true, standbyOf: { server: 'other.example.com' } },
  target: RECEIVING,
} satisfies Record<string, RedisSentinelProps>;
export type TopologyKind = keyof typeof KINDS;

export type PreparedState = 'current' | 'torn' | 'damaged' | 'stale' | 'discarded' | 'foreign' | 'empty';

/** The writes that precede each saved state. The discarded data is the largest, so only its identity can rank it last. */
const WRITES = {
  foreign: valuesOf('foreign', 1, 300, 'first'),
  discarded: valuesOf('discarded', 1, 2500, 'first'),
  stale: valuesOf('own', 1, 1000, 'first'),
  // The current data has fewer keys than the stale data.
  current: {
    ...valuesOf('own', 1, 200, null),
    ...valuesOf('own', 401, 1000, 'second'),
    ...valuesOf('own', 1001, 1100, 'first'),
  },
};

/** The last write to each key that a volume in this state has acknowledged. */
export function writesIn(state: PreparedState): Values {
  if (state === 'empty') return {};
  return state === 'torn' || state === 'damaged' || state === 'current'
    ? { ...WRITES.stale, ...WRITES.current }
    : WRITES[state];
}

/** The most writes of 130 bytes that the damage costs. */
export const DAMAGED_WRITES = 33;

const SOURCE = 'the-source';

/**
 * Several topologies share the test's process, so volumes are copied asynchronously. On a slow disk, a synchronous copy
 * would delay another topology's request, and an agent closes a connection that is silent for 5 s.
 */
export class PreparedVolumes {
  /** With VOLUME_FOLDER, several runs share the volumes. */
  private readonly folder = process.env.VOLUME_FOLDER ?? temporary();

  static async create(kinds: readonly TopologyKind[]): Promise<PreparedVolumes> {
    const volumes = new PreparedVolumes();
    const missing = [...new Set(kinds)].filter((kind) => !existsSync(join(volumes.folder, kind, 'current')));
    await Promise.all(missing.flatMap((kind) => [volumes.prepareOwn(kind), volumes.prepareForeign(kind)]));
    return volumes;
  }

  /** Fills the volume of a pod that has not started yet. */
  async copyTo(rehearsal: Rehearsal, pod: string, kind: TopologyKind, state: PreparedState): Promise<void> {
    if (state === 'empty') return;
    const saved = state === 'torn' || state === 'damaged' ? 'current' : state;
    await cp(join(this.folder, kind, saved, pod), onVolume(rehearsal, pod), { recursive: true });
    const file = appendOnlyFile(rehearsal, pod, 'incr');
    if (state === 'torn') appendFileSync(file, '*3\r\n$3\r\nSE');
    if (state === 'damaged') damageLastWrites(file, 'own');
  }

  private async prepareOwn(kind: TopologyKind): Promise<void> {
    const history = await History.start(kind);
    await this.writeAndSave(history, 'discarded');
    await history.replaceData();
    await this.writeAndSave(history, 'stale');
    if (kind === 'active') await history.electThreeTimes();
    await this.writeAndSave(history, 'current');
    await crashAll(history.rehearsal);
  }

  private async prepareForeign(kind: TopologyKind): Promise<void> {
    const history = await History.start(kind);
    await this.writeAndSave(history, 'foreign');
    await crashAll(history.rehearsal);
  }

  private async writeAndSave(history: History, state: keyof typeof WRITES): Promise<void> {
    const { rehearsal, kind } = history;
    await history.write(WRITES[state]);
    await sleep(2500); // Wait for a stamp, or for the note about received data.
    for (const pod of rehearsal.servers) {
      rehearsal.freeze(pod);
      await cp(onVolume(rehearsal, pod), join(this.folder, kind, state, pod), { recursive: true });
      rehearsal.thaw(pod);
    }
  }
}

/** A running topology. A plain server acts as its bridge, its mover or its restore Job. */
class History {
  private feeder?: PlainServer;

  private constructor(
    readonly kind: TopologyKind,
    readonly rehearsal: Rehearsal,
  ) {}

  static async start(kind: TopologyKind): Promise<History> {
    const history = new History(kind, await rehearsed(KINDS[kind]));
    const { rehearsal } = history;
    rehearsal.start();
    if (kind === 'active') return history;
    await untilPhase(rehearsal, 'receiving');
    const pair = `pair-${rehearsal.folder.slice(-6)}`;
    const writer = { version: 1, role: 'standby', term: 1, pair, follows: SOURCE, syncedAt: Date.now() };
    if (kind === 'standby') await history.order({ order: 'writer', writer });
    await history.importOneKey();
    return history;
  }

  async write(values: Values): Promise<void> {
    const { rehearsal, feeder } = this;
    const master = this.kind === 'active' ? await rehearsal.healthy() : undefined;
    await untilStored(rehearsal, Number((await keyCounts(rehearsal))[0]));
    if (master) await writeTo(rehearsal, master, values);
    else if (feeder) await writeValues(feeder.endpoint, values);
    for (const pod of rehearsal.servers) await untilServed(rehearsal, pod, values);
  }

  /** Holds the elections that a stale volume has missed. The last master is another server than the first. */
  async electThreeTimes(): Promise<void> {
    const { rehearsal } = this;
    const first = await rehearsal.healthy();
    const [second = '', third = ''] = rehearsal.servers.filter((pod) => pod !== first);
    for (const to of [second, third, second]) await switchOver(rehearsal, await rehearsal.healthy(), to);
  }

  /** Replaces the data as `restore`, `follow` and `cutover --discard` do. */
  async replaceData(): Promise<void> {
    const { rehearsal, kind } = this;
    if (kind === 'active') await this.order({ order: 'restore', source: SOURCE, keys: 1 }, await rehearsal.healthy());
    await this.order({ order: 'replace', keys: 1 });
    await this.importOneKey();
    if (kind !== 'active') return;
    for (const pod of rehearsal.servers)
      await rehearsal.until(async () => (await rehearsal.view.info(pod)).slave_priority === '100', `${pod} lags`);
    await this.order({ order: 'promote', offset: 0 });
  }

  private async importOneKey(): Promise<void> {
    this.feeder = await startFeeder(this.rehearsal);
    await this.feeder.ask('SET', 'first', 'value');
    await this.order({ ...attachOrder(this.feeder, SOURCE), discard: true });
    await untilStored(this.rehearsal, 1);
    if (this.kind !== 'standby') await this.order({ order: 'record', load: { source: SOURCE, state: 'complete' } });
  }

  private async order(order: object, pod?: string): Promise<void> {
    const reply = await sendOrder(this.rehearsal, order, { pod: pod ?? (await headOf(this.rehearsal)) });
    expect(reply.code, reply.refusal).toBe(200);
  }
}
