import { execFileSync } from 'node:child_process';
import type { Deployment } from '../cluster/support/deployment.js';
import { nodeFault } from '../cluster/support/environment.js';
import { nodeOf } from '../cluster/support/faults.js';
import type { NodeAgents } from '../cluster/support/node-agents.js';
import type { Pod } from '../cluster/support/objects.js';

/** The topology and pods that a fault acts on. */
export interface Scene {
  readonly deployment: Deployment;
  readonly agents: NodeAgents;
  readonly master: Pod;
  /** The pod that the fault targets. */
  readonly victim: Pod;
}

/** A fault that clients must recover from. */
export interface ClientFault {
  readonly name: string;
  /**
   * The role of the targeted pod.
   * @default master
   */
  readonly strikes?: 'replica';
  /** Whether the fault affects a whole node, which requires FAULTS. */
  readonly isOfNode?: boolean;
  /**
   * The longest outage that the regular cluster tests accept, in milliseconds.
   * @default - those tests skip this fault
   */
  readonly bound?: (downAfter: number) => number;
  inject(scene: Scene): Promise<unknown>;
  undo?(scene: Scene): Promise<unknown>;
}

/** Returns the containers of a server pod, each with the name of its process. */
const programsOf = ({ manifest }: Deployment) => {
  const server = `${manifest.setting('ENGINE')}-server`;
  return [
    ['redis', server],
    ['sentinel', server],
    ['agent', 'node'],
    ['gateway', 'node'],
  ] as const;
};

const signalAll = ({ agents, deployment, victim }: Scene, signal: 'STOP' | 'CONT') =>
  Promise.all(programsOf(deployment).map(([container, program]) => agents.signal(victim, container, program, signal)));

/** Closes all normal client connections on the master, so that all clients reconnect at once. */
const closeConnections = ({ deployment, master }: Scene) =>
  deployment.script(master.metadata.name, 'redis', 'cli CLIENT KILL TYPE normal\n', []);

const server = (signal: 'KILL' | 'STOP' | 'CONT') => (scene: Scene) => {
  const [[container, program]] = programsOf(scene.deployment);
  return scene.agents.signal(scene.victim, container, program, signal);
};

const nft = (...commands: string[]) =>
  execFileSync('nsenter', [`--net=${process.env.CLUSTER_NETWORK}`, 'nft', commands.join('\n')]);

/**
 * Crashes the master's node so that clients receive nothing more from it. The clients run outside the pod network, where
 * `nodeFault` still lets the killed server's FIN packets reach them. A node that loses power sends none.
 */
export const NODE_LOST: ClientFault = {
  name: "master's node lost",
  isOfNode: true,
  inject: ({ victim }) => {
    nft(
      'add table ip lost-node',
      'add chain ip lost-node input { type filter hook input priority -200; }',
      `add rule ip lost-node input ip saddr ${victim.status.podIP} drop`,
    );
    return nodeFault('crash', nodeOf(victim));
  },
  undo: ({ victim }) => {
    nft('add table ip lost-node', 'delete table ip lost-node');
    return nodeFault('start', nodeOf(victim));
  },
};

/** The faults that clients are tested with. */
export const FAULTS: readonly ClientFault[] = [
  { name: 'server killed', bound: () => 1000, inject: server('KILL') },
  {
    name: 'pod deleted',
    inject: ({ deployment, victim }) => deployment.kubectl.run(['delete', 'pod', victim.metadata.name, '--wait=false']),
  },
  {
    name: 'rolling restart',
    // Wait for the last pod, which may be the master's. Otherwise the next fault could overlap with the restart.
    inject: async ({ deployment: { kubectl, manifest } }) => {
      await kubectl.run(['rollout', 'restart', `statefulset/${manifest.name}`]);
      await kubectl.run(['rollout', 'status', `statefulset/${manifest.name}`, '--timeout=180s'], { timeout: 190_000 });
    },
  },
  { name: 'all come back at once', inject: closeConnections },
  // The agent may have killed the hung server, so `undo` can fail.
  {
    name: 'server hangs',
    bound: (downAfter) => downAfter + 3000,
    inject: server('STOP'),
    undo: (scene) => server('CONT')(scene).catch(() => undefined),
  },
  {
    name: 'pod frozen',
    inject: (scene) => signalAll(scene, 'STOP'),
    undo: (scene) => signalAll(scene, 'CONT').catch(() => undefined),
  },
  {
    name: "master's node silent",
    isOfNode: true,
    bound: (downAfter) => downAfter + 3000,
    inject: ({ victim }) => nodeFault('crash', nodeOf(victim)),
    undo: ({ victim }) => nodeFault('start', nodeOf(victim)),
  },
  {
    name: "replica's node silent, then a new connection",
    strikes: 'replica',
    isOfNode: true,
    bound: () => 3000,
    inject: async (scene) => {
      await nodeFault('crash', nodeOf(scene.victim));
      await closeConnections(scene);
    },
    undo: ({ victim }) => nodeFault('start', nodeOf(victim)),
  },
  {
    name: "master's node cut off",
    isOfNode: true,
    inject: ({ victim }) => nodeFault('isolate', nodeOf(victim)),
    undo: ({ victim }) => nodeFault('heal', nodeOf(victim)),
  },
  NODE_LOST,
];
