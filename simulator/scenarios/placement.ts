/**
 * The node of each pod (`nodeOf`) and the zone of each node (`zoneOf`). Pods are indexed with the servers first, and
 * then any separate Sentinels.
 */
export interface Placement {
  readonly nodes: number;
  readonly zones: number;
  readonly nodeOf: readonly number[];
  readonly zoneOf: readonly number[];
}

export interface ClusterSize {
  /**
   * The number of nodes.
   * @default - one for each server, or for each Sentinel if there are more Sentinels
   */
  readonly nodes?: number;
  /**
   * The number of zones, at most one per node.
   * @default 3, or the number of nodes if that is less
   */
  readonly zones?: number;
}

/** Spreads the pods evenly across the nodes, and the nodes across the zones. */
export function placementOf(servers: number, separateSentinels: number, clusterSize: ClusterSize = {}): Placement {
  const nodes = clusterSize.nodes ?? Math.max(servers, separateSentinels);
  const zones = Math.min(clusterSize.zones ?? 3, nodes);
  const spread = (count: number) => Array.from({ length: count }, (_, place) => place % nodes);
  return {
    nodes,
    zones,
    nodeOf: [...spread(servers), ...spread(separateSentinels)],
    zoneOf: Array.from({ length: nodes }, (_, node) => node % zones),
  };
}

export function podsOnNode({ nodeOf }: Placement, node: number): number[] {
  return nodeOf.flatMap((one, pod) => (one === node ? [pod] : []));
}

export function podsInZone(places: Placement, zone: number): number[] {
  return places.nodeOf.flatMap((node, pod) => (places.zoneOf[node] === zone ? [pod] : []));
}

/** Returns the letter of a zone: `a` for 0, `b` for 1, and so on. */
export function zoneName(zone: number): string {
  return String.fromCharCode(97 + zone);
}
