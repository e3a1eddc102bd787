import { milliseconds } from '../../src/constructs/schema/quantities.js';
import { policyOf } from '../../src/constructs/topology/members.js';
import type { TopologySettings } from '../../src/constructs/topology/settings.js';
import type { Policy } from '../../src/contract/policy.js';
import type { ProfileName, SimulatedEngineSettings } from '../model/setting.js';
import { type ClusterSize, type Placement, placementOf } from './placement.js';

/**
 * The properties of a topology that matter to the simulator. They are plain data, so that they can be passed to worker
 * threads and in URLs. Durations are in milliseconds.
 */
export interface Shape extends Policy, Omit<SimulatedEngineSettings, 'backlogBytes'> {
  readonly name: string;
  readonly profile: ProfileName;
  readonly servers: number;
  /** The number of Sentinels in their own pods, or 0 if they run in the servers' pods. */
  readonly separateSentinels: number;
  readonly places: Placement;
}

/**
 * Extracts the properties that the simulator needs from a topology's settings.
 * @throws If the topology has `spread: required` and there are too few nodes.
 */
export function shapeOf(settings: TopologySettings, clusterSize: ClusterSize = {}): Shape {
  const { servers, profile, pollPeriods } = settings;
  const separateSentinels = settings.hasSeparateSentinels ? settings.sentinels : 0;
  const needed = Math.max(servers, separateSentinels);
  if (clusterSize.nodes !== undefined && clusterSize.nodes < needed && settings.spread.nodes === 'required') {
    throw new Error(
      `The number of nodes must be at least ${needed}, got ${clusterSize.nodes}. Raise it, or set 'spread: preferred'. With 'spread: required', the pods of a StatefulSet cannot share a node.`,
    );
  }
  return {
    ...policyOf(settings),
    name: settings.name,
    profile: profile.values.name,
    servers,
    separateSentinels,
    quorum: settings.quorum,
    fsync: settings.fsync,
    tiltPeriod: milliseconds(settings.tiltPeriod),
    infoPeriod: milliseconds(pollPeriods.info),
    askPeriod: milliseconds(pollPeriods.ask),
    pingPeriod: milliseconds(pollPeriods.ping),
    places: placementOf(servers, separateSentinels, clusterSize),
  };
}

export function describeShape(shape: Shape): string {
  const { profile, servers, separateSentinels, downAfter, minReplicas, maxLag, fsync, places } = shape;
  return [
    profile,
    `${servers} servers`,
    separateSentinels > 0 ? `${separateSentinels} separate Sentinels` : 'each with a Sentinel',
    `${places.nodes} nodes in ${places.zones} ${places.zones === 1 ? 'zone' : 'zones'}`,
    `downAfter ${downAfter / 1000} s`,
    minReplicas > 0
      ? `writes need ${minReplicas} of the replicas to lag by at most ${maxLag / 1000} s`
      : 'writes need no replica',
    fsync === 'none' ? 'no append-only file' : `fsync ${fsync}`,
  ].join(', ');
}
