import type { ServerInfo } from '../../src/programs/agent/state/observed-state.js';
import { Random } from './random.js';
import type { SentinelWorld } from './sentinel-state.js';
import { ForeignServer, publish, type ServerWorld, type SimulatedServer } from './server.js';
import type { ServerState } from './server-state.js';
import { SimulatedVolume } from './volume.js';

const HELLO_BYTES = 200;
const EPOCHS_AHEAD = 100;

/** A malicious client with permission to publish and replicate. It tries to mislead Sentinels and agents. */
export class HostileClient {
  readonly server: SimulatedServer;
  private readonly announcedTo = new Set<ServerState>();

  constructor(private readonly world: ServerWorld & SentinelWorld) {
    this.server = new ForeignServer(world, 'intruder', new Random(world.setting.seed, 'intruder'));
  }

  /**
   * Publishes a forged Sentinel hello message on `target`. The message names the attacker's server as master, in a
   * later epoch.
   * @param isListening whether the attacker's server accepts connections
   */
  forgeHello(target: SimulatedServer, isListening: boolean): void {
    const { world, server } = this;
    if (isListening && !server.alive) server.start(new SimulatedVolume(), { priority: 0 });
    const epoch = Math.max(...world.sentinels.map(({ currentEpoch }) => currentEpoch)) + EPOCHS_AHEAD;
    const hello = { master: server, currentEpoch: epoch, configEpoch: epoch };
    const deliver = () => publish(target, HELLO_BYTES, () => world.spreadHello(target, undefined, hello));
    world.network.send(server.host, target.host, () => target.receive(deliver));
  }

  /** Connects to `target` as a replica with a fake address. Returns a function that closes the connection. */
  announceReplica(target: SimulatedServer): () => void {
    this.announcedTo.add(target);
    return () => this.announcedTo.delete(target);
  }

  /**
   * Returns the fake replica that this client adds to a server's INFO, if any. That replica never finishes its full
   * sync.
   */
  replicasOf(server: ServerState): ServerInfo['replicas'] {
    return this.announcedTo.has(server) ? [{ address: 'false-replica', offset: 0, lagMs: 0, online: false }] : [];
  }
}
