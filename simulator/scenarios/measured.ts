import record from './measured.json' with { type: 'json' };
import type { Shape } from './shape.js';

/**
 * The results of one fault and profile on a real cluster, for Redis and Valkey together. Durations are in milliseconds.
 */
export interface Measured {
  readonly runs: number;
  readonly gap: number;
  /**
   * The part of the write outage (`gap`) that the topology caused. The longest stall of the test machine is subtracted,
   * because the clients sent no requests during that stall.
   */
  readonly ofTopology: number;
  readonly maxGap: number;
  readonly lost: number;
  /** The number of writes that were lost although replicas had confirmed them, summed over all runs. */
  readonly lostConfirmed: number;
  /** The time from the end of the fault until the topology was healthy. */
  readonly healthy: number;
}

type Profile = Shape['profile'];
export type Medians = Readonly<Record<string, Readonly<Partial<Record<Profile, Measured>>>>>;

/** The cluster measurements that are bundled with the simulator. `npm run docs` generates them. */
const BUNDLED = record as unknown as Medians;

/**
 * The topologies that were measured on the cluster: three servers with each profile's defaults. A test checks that
 * these values still match the profiles.
 */
export const MEASURED_TOPOLOGIES: Readonly<Record<Profile, Partial<Shape>>> = {
  durable: { servers: 3, separateSentinels: 0, downAfter: 3000, minReplicas: 1, maxLag: 2000, fsync: 'always' },
  async: { servers: 3, separateSentinels: 0, downAfter: 3000, minReplicas: 1, maxLag: 3000, fsync: 'everysec' },
  cache: { servers: 3, separateSentinels: 0, downAfter: 1000, minReplicas: 0, maxLag: 0, fsync: 'none' },
};

/** Returns the cluster measurement for this topology and fault, if a comparable one exists. */
export function measuredOf(shape: Shape, fault: string, medians: Medians = BUNDLED): Measured | undefined {
  const tried = Object.entries(MEASURED_TOPOLOGIES[shape.profile]) as [keyof Shape, unknown][];
  const hasDefaultDetection = shape.detectNodeLoss === (shape.profile === 'durable');
  if (!hasDefaultDetection || tried.some(([key, value]) => shape[key] !== value)) return undefined;
  return medians[fault]?.[shape.profile];
}

/**
 * The fraction by which a simulated write outage may differ from the measured one. A difference of up to
 * `ABSOLUTE_TOLERANCE_MS` is always allowed.
 */
const RELATIVE_TOLERANCE = 0.25;
const ABSOLUTE_TOLERANCE_MS = 300;

/**
 * Whether a simulated write outage, in milliseconds, is close enough to the outage measured on a cluster. The measured
 * value excludes the time in which the test clients had stalled.
 */
export function agrees(simulated: number, { ofTopology }: Measured): boolean {
  return Math.abs(simulated - ofTopology) <= Math.max(ABSOLUTE_TOLERANCE_MS, RELATIVE_TOLERANCE * ofTopology);
}
