import { App, Chart, Size } from 'cdk8s';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Spread } from '../../../src/constructs/kube/pod-options.js';
import { Network } from '../../../src/constructs/network/network.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import { RedisSentinel } from '../../../src/constructs/topology/redis-sentinel.js';
import { Sentinels } from '../../../src/constructs/topology/sentinels.js';
import { Engine, type EngineKind } from '../../../src/contract/engine/engine.js';
import { EXTERNAL_HOST } from '../cluster/support/deployment.js';
import type { KubeObject, StatefulSet } from '../cluster/support/objects.js';
import { RenderedTopology } from '../cluster/support/rendered-topology.js';
import type { Facts, ProfileName } from './facts.js';
import { numbered } from './numbered.js';
import { securedProps } from './secured.js';

const PROFILES: Record<ProfileName, Profile> = {
  durable: Profile.DURABLE,
  async: Profile.ASYNC,
  cache: Profile.CACHE,
};

const EXTERNAL_ACCESS = {
  allowPlainText: true,
  access: { external: { host: EXTERNAL_HOST, firstPort: numbered('FAULT_FIRST_PORT', 30100) } },
  network: Network.clients({ from: [{ ipBlock: { cidr: '0.0.0.0/0' } }] }),
};

/** Overrides for the topology under test. */
export interface Shape {
  /**
   * The number of servers. An even number gets three separate Sentinels.
   * @default 3
   */
  readonly servers?: number;
  /**
   * How the pods are spread.
   * @default required
   */
  readonly spread?: Spread;
  /**
   * The memory of each server, in GiB.
   * @default 2
   */
  readonly memory?: number;
  /** Replaces the PVC with a small memory-backed emptyDir that a test can fill. */
  readonly volume?: 'small';
  /** Whether clients outside the cluster can connect through node ports. @default false */
  readonly external?: boolean;
}

/**
 * The size of the small volume, in MiB. It must hold a load's data, and the filler counts against the Sentinel's 128
 * MiB of memory.
 */
export const SMALL_VOLUME = 24;

/** Synthesizes the topology under test. */
export function topologyOf(profile: ProfileName, engine: EngineKind, shape: Shape = {}): RenderedTopology {
  // The fault with 1 GB of data must fit in this memory.
  const { memory = 2, servers = 3 } = shape;
  const chart = new Chart(new App(), 'faults');
  new RedisSentinel(chart, 'cache', {
    name: 'cache',
    profile: PROFILES[profile],
    servers,
    sentinels: servers % 2 === 0 ? Sentinels.separate({ count: 3 }) : undefined,
    // With two servers, the master would otherwise reject writes whenever the replica is down.
    writeSafety: servers === 2 ? { minReplicasToWrite: 0 } : undefined,
    spread: shape.spread ?? Spread.REQUIRED,
    engine: engine === 'redis' ? Engine.redis() : Engine.valkey(),
    memory: Size.mebibytes(1024 * memory),
    ...securedProps,
    ...(shape.external && EXTERNAL_ACCESS),
    persistence:
      profile === 'cache'
        ? Persistence.none()
        : Persistence.appendOnly({ size: Size.gibibytes(Math.max(8, 4 * memory)) }),
    verification: true,
  });
  const manifest = RenderedTopology.from(chart.toJson() as KubeObject[], `${profile} on ${engine}`);
  return shape.volume === 'small' ? manifest.with(onSmallVolume) : manifest;
}

/** Replaces the PVCs of a StatefulSet with volumes of `SMALL_VOLUME` MiB in memory. */
export function onSmallVolume(object: KubeObject): KubeObject {
  if (object.kind !== 'StatefulSet') return object;
  const { spec } = object as StatefulSet;
  const pod = spec.template.spec;
  const data = { name: 'data', emptyDir: { medium: 'Memory', sizeLimit: `${SMALL_VOLUME}Mi` } };
  const template = { ...spec.template, spec: { ...pod, volumes: [...(pod.volumes ?? []), data] } };
  return { ...object, spec: { ...spec, template, volumeClaimTemplates: undefined } } as KubeObject;
}

export function factsOf(manifest: RenderedTopology, profile: ProfileName): Facts {
  const minReplicas = Number(manifest.setting('MIN_REPLICAS'));
  return {
    profile,
    engine: manifest.setting('ENGINE') as EngineKind,
    image: manifest.image,
    downAfter: manifest.downAfter,
    maxLag: minReplicas > 0 ? Number(manifest.setting('MAX_LAG')) * 1000 : 0,
    persistent: manifest.setting('PERSISTENT') === 'yes',
    abandonedAfter: Number(manifest.setting('WHEN_ABANDONED_AFTER')) * 1000,
  };
}
