import type {
  PodConfig,
  ReceivedSwitchover,
  SavedSentinelState,
  VolumeData,
} from '../../src/programs/agent/state/observed-state.js';
import { NO_DATA, UNKNOWN_POSITION } from '../../src/programs/agent/state/position.js';
import type { SavedMemory } from '../../src/programs/agent/state/saved-memory.js';
import { depthOf, lastStamp } from './history.js';
import type { SimulatedServer } from './server.js';
import type { SimulatedVolume } from './volume.js';

/** The pod's in-memory volume. It survives container restarts, but is deleted with the pod. */
export interface RunDir {
  /**
   * The agent's saved state (`durable`).
   *
   * `server` and `sentinel` count each container's state changes up to the save. They show whether a container has
   * restarted or exited since then.
   */
  remembered?: { readonly memory: SavedMemory; readonly server: number; readonly sentinel: number };
  handOverAsked: boolean;
  promoteOrdered: boolean;
  /** A switchover request that no agent has read yet. */
  switchover?: ReceivedSwitchover;
}

export const NO_VOLUME_DATA: VolumeData = { there: false, position: NO_DATA };
export const NO_STATE: SavedSentinelState = { configEpoch: 0, leaderEpoch: 0, currentEpoch: 0, hadData: false };

/** Describes the data on a volume, as the real agent would read it (src/programs/agent/storage/volume.ts). */
export function dataOn(volume: SimulatedVolume, plan: PodConfig, isLarge?: boolean): VolumeData {
  const { aof, snapshot } = volume;
  if (!plan.persistent || aof === undefined) return { there: false, position: NO_DATA };
  const there = volume.copied === 'written' || !volume.facts.has('incomplete');
  if (volume.damaged) return { there, position: NO_DATA, fault: 'a file is damaged' };
  if (!there) return { there, position: NO_DATA };
  const position = lastStamp(aof.written, Math.min(aof.base, depthOf(aof.written))) ?? UNKNOWN_POSITION;
  return {
    there,
    position,
    ...(volume.copied === 'outdated' && { outdated: true }),
    ...(volume.repair && { repair: volume.repair }),
    ...(isLarge && { isLarge }),
    ...(snapshot && { snapshot: { replicationId: `${snapshot.branch.id}`, offset: snapshot.offset } }),
  };
}

/**
 * Returns the Sentinel's saved state, as the real agent would read it (src/programs/agent/storage/sentinel-files.ts).
 */
export function stateOn({ sentinel, facts }: SimulatedVolume, servers: readonly SimulatedServer[]): SavedSentinelState {
  const hadData = facts.has('had-data');
  if (sentinel === undefined) return { ...NO_STATE, hadData };
  const { master, ...epochs } = sentinel;
  return { ...epochs, master: servers[master]?.address, hadData };
}
