import { describe, expect, it } from 'vitest';
import { MEASURED_TOPOLOGIES } from '../../../../simulator/scenarios/measured.js';
import { podsInZone, podsOnNode } from '../../../../simulator/scenarios/placement.js';
import { describeShape } from '../../../../simulator/scenarios/shape.js';
import { shape } from './support.js';

describe('the simulated settings of a topology', () => {
  it.each(['durable', 'async', 'cache'] as const)('match the profile %s as it was tested on the cluster', (profile) => {
    expect(shape(`profile: ${profile}`)).toMatchObject({ profile, ...MEASURED_TOPOLOGIES[profile] });
  });

  it('follow the file if it overrides the profile', () => {
    const text = [
      'profile: async',
      'servers: 2',
      'sentinels: { separate: { count: 3 } }',
      'failover: { downAfter: 5s }',
      'writeSafety: { minReplicasToWrite: 0 }',
      'persistence: { appendOnly: { fsync: always } }',
    ].join('\n');
    expect(shape(text)).toMatchObject({
      servers: 2,
      separateSentinels: 3,
      quorum: 2,
      downAfter: 5000,
      minReplicas: 0,
      fsync: 'always',
      whenAbandonedAfter: 120_000,
    });
  });

  it('can be described in one line', () => {
    expect(describeShape(shape('profile: durable'))).toBe(
      'durable, 3 servers, each with a Sentinel, 3 nodes in 3 zones, downAfter 3 s, writes need 1 of the replicas to lag by at most 2 s, fsync always',
    );
  });
});

describe('pod placement', () => {
  const places = shape('servers: 5').places;

  it('gives each pod its own node, and assigns the nodes to zones round-robin', () => {
    expect(places).toMatchObject({ nodes: 5, zones: 3, nodeOf: [0, 1, 2, 3, 4], zoneOf: [0, 1, 2, 0, 1] });
    expect(podsInZone(places, 0)).toEqual([0, 3]);
  });

  it('lets a server and a separate Sentinel share a node, because they are in different StatefulSets', () => {
    const text = 'profile: cache\nservers: 2\nsentinels: { separate: { count: 3 } }';
    expect(podsOnNode(shape(text).places, 0)).toEqual([0, 2]);
  });

  it('fails with too few nodes if the spread is required', () => {
    expect(() => shape('servers: 5', { nodes: 3 })).toThrow(
      "The number of nodes must be at least 5, got 3. Raise it, or set 'spread: preferred'. With 'spread: required', the pods of a StatefulSet cannot share a node.",
    );
    expect(shape('servers: 5\nspread: preferred', { nodes: 3 }).places.nodeOf).toEqual([0, 1, 2, 0, 1]);
  });
});
