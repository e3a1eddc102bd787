import { appendFileSync, cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import { temporary } from '../../../support/agent/engine.js';
import { crashAll } from './all-stopped.js';
import { addKeys } from './data.js';
import { healthyRehearsal } from './rehearsed.js';
import { appendOnlyFile, damageLastWrites, onVolume } from './volume.js';

/** The number of this topology's keys that can at least be recovered from a volume in each state. */
export const KEYS_IN = { current: 2000, torn: 2000, damaged: 1967, stale: 1000, empty: 0, foreign: 0 };
export type VolumeState = keyof typeof KEYS_IN;

/** A stopped topology whose volumes can be put into any state. Server 0 was its master. */
export class VolumeStates {
  private readonly saved = temporary();

  private constructor(readonly rehearsal: Rehearsal) {}

  /** @param agent code that replaces `agent.cjs` */
  static async create(props: RedisSentinelProps, { agent = undefined as string | undefined, hasForeign = false } = {}) {
    const { rehearsal } = await healthyRehearsal(props, { agent, environment: { WHEN_ABANDONED_AFTER: '3' } });
    const states = new VolumeStates(rehearsal);
    if (hasForeign) {
      await states.writeAndSave('foreign', 300);
      await states.set(['empty', 'empty', 'empty']);
      rehearsal.start();
    }
    await states.writeAndSave('stale', 1000);
    await states.writeAndSave('current', 1000);
    return states;
  }

  /** Stops all pods, and gives each volume its state. */
  async set(states: readonly VolumeState[]): Promise<void> {
    const { rehearsal } = this;
    await crashAll(rehearsal);
    for (const [ordinal, state] of states.entries()) {
      const pod = `cache-${ordinal}`;
      rmSync(onVolume(rehearsal, pod), { recursive: true, force: true });
      if (state === 'empty') continue;
      const source = state === 'stale' || state === 'foreign' ? state : 'current';
      cpSync(join(this.saved, source, pod), onVolume(rehearsal, pod), { recursive: true });
      const file = appendOnlyFile(rehearsal, pod, 'incr');
      if (state === 'torn') appendFileSync(file, '*3\r\n$3\r\nSE');
      if (state === 'damaged') damageLastWrites(file, 'stale');
    }
  }

  private async writeAndSave(state: VolumeState, keys: number): Promise<void> {
    const { rehearsal } = this;
    const master = await rehearsal.healthy();
    const isStored = async (pod: string) =>
      (await rehearsal.view.info(pod, 'persistence')).aof_rewrite_in_progress === '0';
    for (const pod of rehearsal.servers) await rehearsal.until(() => isStored(pod), `${pod} is rewriting its files`);
    await addKeys(rehearsal, master, state, keys, rehearsal.servers);
    await sleep(2500); // Wait for a stamp.
    for (const pod of rehearsal.servers)
      cpSync(onVolume(rehearsal, pod), join(this.saved, state, pod), { recursive: true, filter: isStable });
  }
}

/** A running pod changes or removes these files while they are being copied. */
function isStable(path: string): boolean {
  return !/checksums\.json$|\.new$|sentinel\.conf\.|\/temp-/.test(path);
}
