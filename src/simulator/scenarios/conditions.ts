import { pickPolicy } from '../../contract/policy.js';
import { Random } from '../model/random.js';
import type { Setting } from '../model/setting.js';
import type { Shape } from './shape.js';

/** The clients' write load. */
export interface Load {
  /** The total number of writes per second. */
  readonly rate: number;
  /** Whether every write is followed by `WAIT`. Otherwise, half of them are. */
  readonly confirmed: boolean;
}

const WRITERS = 4;

/**
 * Returns the simulation parameters for a topology and a write load. The seed determines the network, disk and process
 * timings, within the normal range of a small cluster.
 */
export function settingOf(shape: Shape, seed: number, load: Load): Setting {
  const random = new Random(seed, 'conditions');
  const { servers, separateSentinels } = shape;
  return {
    seed,
    profile: shape.profile,
    // A scenario may inject any number of faults. It measures their effects instead of checking the guarantees.
    severity: 'beyond',
    servers,
    separateSentinels,
    engine: {
      minReplicas: shape.minReplicas,
      maxLag: shape.maxLag,
      fsync: shape.fsync,
      backlogBytes: 64 * 2 ** 20,
      replTimeout: 20_000,
      shutdownTimeout: 20_000,
      quorum: shape.quorum,
      downAfter: shape.downAfter,
      failoverTimeout: shape.failoverTimeout,
      tiltPeriod: shape.tiltPeriod,
      infoPeriod: shape.infoPeriod,
      askPeriod: shape.askPeriod,
      pingPeriod: shape.pingPeriod,
    },
    policy: pickPolicy(shape),
    latency: {
      typical: random.between(0.1, 0.6),
      late: random.between(5, 40),
      lateShare: random.between(0, 0.001),
    },
    queryMs: 0,
    // These ranges were observed on the cluster, for servers with no data and with 4 MB.
    copyMs: random.between(5, 60),
    loadMs: random.between(1, 50),
    rewriteMs: random.between(20, 60),
    fsyncMs: random.between(0.3, 3),
    launchMs: random.between(20, 120),
    writers: WRITERS,
    writeEveryMs: (1000 * WRITERS) / load.rate,
    waitShare: load.confirmed ? 1 : 0.5,
  };
}
