import type { EngineKind } from '../../../src/contract/engine/engine.js';
import { testedCommit } from '../../support/commit.js';
import { Deployment } from '../cluster/support/deployment.js';
import { NodeAgents } from '../cluster/support/node-agents.js';
import type { Service } from '../cluster/support/objects.js';
import type { RenderedTopology } from '../cluster/support/rendered-topology.js';
import { Clients } from './clients.js';
import type { Facts, ProfileName } from './facts.js';
import { factsOf, type Shape, topologyOf } from './topologies.js';

/** The timeout for a new topology to become healthy, in seconds. */
const START = 150;

/** The commit under test. It is read once, because a run takes hours and keeps the code that it has loaded. */
export const COMMIT = testedCommit();

/** A deployed topology with a client pod on every node, ready for faults. */
export class Stage {
  /** Deploys a topology, and waits until it is healthy. */
  static async build(
    profile: ProfileName,
    engine: EngineKind,
    shape: Shape = {},
    change: (manifest: RenderedTopology) => RenderedTopology | Promise<RenderedTopology> = (manifest) => manifest,
  ): Promise<Stage> {
    const manifest = await change(topologyOf(profile, engine, shape));
    const name = `${profile}-${engine}-${Date.now().toString(36).slice(-4)}`;
    const deployment = await Deployment.create(manifest, name);
    try {
      await deployment.apply();
      const clients = await Clients.start(deployment);
      deployment.client = clients.first;
      await deployment.healthy(START);
      const [servers, version] = await Promise.all([addressesOf(deployment), deployment.engineVersion()]);
      return new Stage(deployment, clients, factsOf(manifest, profile), shape, servers, version);
    } catch (error) {
      await deployment.delete();
      throw error;
    }
  }

  readonly agents = new NodeAgents();

  private constructor(
    readonly deployment: Deployment,
    readonly clients: Clients,
    readonly facts: Facts,
    readonly shape: Shape,
    /** The servers' names, by ClusterIP. */
    readonly servers: Readonly<Record<string, string>>,
    /** The engine's version, as its executable reports it. */
    readonly version: string,
  ) {}

  delete(): Promise<void> {
    return this.deployment.delete();
  }
}

async function addressesOf({ kubectl, manifest }: Deployment): Promise<Record<string, string>> {
  const services = await kubectl.list<Service>('services');
  return Object.fromEntries(
    services
      .filter((service) => manifest.serverNames.includes(service.metadata.name))
      .map((service) => [service.spec.clusterIP ?? '', service.metadata.name]),
  );
}
