import type { ClusterSize } from '../../../../simulator/scenarios/placement.js';
import { type Shape, shapeOf } from '../../../../simulator/scenarios/shape.js';
import { Topology } from '../../../../src/constructs/topology/settings.js';
import { parseTopology } from '../../../../src/topology-file/load.js';

/** Returns the simulated settings for the YAML of a topology file. */
export function shape(text: string, room: ClusterSize = {}): Shape {
  const { settings } = Topology.resolve(parseTopology('cache.yaml', text).props);
  if (!settings) throw new Error(`unhealthy: ${text}`);
  return shapeOf(settings, room);
}

export const CONFIRMED = { rate: 200, confirmed: true };
export const UNCONFIRMED = { rate: 200, confirmed: false };
