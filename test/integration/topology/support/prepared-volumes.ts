// Runs real topologies once, and saves their volumes at several points, so that many cases can start from copies.

import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import { temporary } from '../../../support/agent/engine.js';
import { headOf, RECEIVING, sendOrder, untilPhase } from '../../../support/feeder-client.js';
import type { PlainServer } from '../../mover/support/plain-server.js';
import { crashAll } from './all-stopped.js';
import { addKeys, setKeys } from './data.js';
import { attachOrder, startFeeder, untilStored } from './receiving.js';
import { rehearsed } from './rehearsed.js';
import { appendOnlyFile, onVolume } from './volume.js';

export const KINDS = {
  active: { backup: { schedule: '0 3 * * *', to: 's3:bucket' } },
  standby: { standbyOf: { server: 'other.example.com' } },
  target: RECEIVING,
} satisfies Record<string, RedisSentinelProps>;
export type TopologyKind = keyof typeof KINDS;

/**
 * The number of keys that can at least be read from a volume in each state. The discarded data is the largest and has the
 * highest offset, so that only its identity can rank it last.
 */
export const KEYS = { current: 2000, torn: 2000, damaged: 1967, stale: 1000, discarded: 2500, foreign: 300, empty: 0 };
export type PreparedState = keyof typeof KEYS;

const SOURCE = 'the-source';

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
  copyTo(rehearsal: Rehearsal, pod: string, kind: TopologyKind, state: PreparedState): void {
    if (state === 'empty') return;
    const saved = state === 'torn' || state === 'damaged' ? 'current' : state;
    cpSync(join(this.folder, kind, saved, pod), onVolume(rehearsal, pod), { recursive: true });
    const file = appendOnlyFile(rehearsal, pod, 'incr');
    if (state === 'torn') appendFileSync(file, '*3\r\n$3\r\nSE');
    if (state === 'damaged') writeFileSync(file, readFileSync(file).fill(0, 40_960, 45_056));
  }

  private async prepareOwn(kind: TopologyKind): Promise<void> {
    const history = await History.start(kind);
    await this.growAndSave(history, 'discarded');
    await history.replaceData();
    await this.growAndSave(history, 'stale');
    await this.growAndSave(history, 'current');
    await crashAll(history.rehearsal);
  }

  private async prepareForeign(kind: TopologyKind): Promise<void> {
    const history = await History.start(kind);
    await this.growAndSave(history, 'foreign');
    await crashAll(history.rehearsal);
  }

  private async growAndSave(history: History, state: PreparedState): Promise<void> {
    const { rehearsal, kind } = history;
    await history.growTo(KEYS[state], state);
    await sleep(2500); // Wait for a mark, or for the note about received data.
    for (const pod of rehearsal.servers) {
      rehearsal.freeze(pod);
      cpSync(onVolume(rehearsal, pod), join(this.folder, kind, state, pod), { recursive: true });
      rehearsal.thaw(pod);
    }
  }
}

/** A running topology. A plain server acts as its bridge, its mover or its restore Job. */
class History {
  private feeder?: PlainServer;
  private keys = 0;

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

  async growTo(keys: number, prefix: string): Promise<void> {
    const { rehearsal, feeder } = this;
    const count = keys - this.keys;
    if (this.kind === 'active') {
      const master = await rehearsal.healthy();
      await untilStored(rehearsal, this.keys);
      await addKeys(rehearsal, master, prefix, count);
    } else if (feeder) await setKeys(feeder.endpoint, prefix, count);
    this.keys = keys;
    await untilStored(rehearsal, keys);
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
    this.keys = 1;
    await untilStored(this.rehearsal, 1);
    if (this.kind !== 'standby') await this.order({ order: 'record', load: { source: SOURCE, state: 'complete' } });
  }

  private async order(order: object, pod?: string): Promise<void> {
    const reply = await sendOrder(this.rehearsal, order, { pod: pod ?? (await headOf(this.rehearsal)) });
    expect(reply.code, reply.refusal).toBe(200);
  }
}
