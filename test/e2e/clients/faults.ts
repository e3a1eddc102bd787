import type { Deployment } from '../cluster/support/deployment.js';
import { nodeFault } from '../cluster/support/environment.js';
import { nodeOf } from '../cluster/support/faults.js';
import type { NodeAgents } from '../cluster/support/node-agents.js';
import type { Pod } from '../cluster/support/objects.js';

/** What a fault is done with. */
export interface Scene {
  readonly deployment: Deployment;
  readonly agents: NodeAgents;
  readonly master: Pod;
  /** The pod that the fault strikes. */
  readonly victim: Pod;
}

/** Something that clients have to live through. */
export interface ClientFault {
  readonly name: string;
  /** @default master */
  readonly strikes?: 'replica';
  /** Needs power over nodes (FAULTS), and so a moment's patience. */
  readonly isOfNode?: boolean;
  /** Within how many ms each client must be back in the short form. @default - not part of it */
  readonly bound?: (downAfter: number) => number;
  inject(scene: Scene): Promise<unknown>;
  undo?(scene: Scene): Promise<unknown>;
}

/** Of a pod, by container: the programs that make it up. A Sentinel is the engine's server too. */
const programsOf = ({ manifest }: Deployment) => {
  const server = `${manifest.setting('ENGINE')}-server`;
  return [
    ['redis', server],
    ['sentinel', server],
    ['agent', 'node'],
  ] as const;
};

const signalAll = ({ agents, deployment, victim }: Scene, signal: 'STOP' | 'CONT') =>
  Promise.all(programsOf(deployment).map(([container, program]) => agents.signal(victim, container, program, signal)));

/** As when a proxy on the way, or the server itself, closes what is idle: every client must connect again. */
const closeConnections = ({ deployment, master }: Scene) =>
  deployment.script(master.metadata.name, 'redis', 'cli CLIENT KILL TYPE normal\n', []);

const server = (signal: 'KILL' | 'STOP' | 'CONT') => (scene: Scene) => {
  const [[container, program]] = programsOf(scene.deployment);
  return scene.agents.signal(scene.victim, container, program, signal);
};

/** In the order of the table. */
export const FAULTS: readonly ClientFault[] = [
  { name: 'server killed', bound: () => 1000, inject: server('KILL') },
  {
    name: 'pod deleted',
    inject: ({ deployment, victim }) => deployment.kubectl.run(['delete', 'pod', victim.metadata.name, '--wait=false']),
  },
  {
    name: 'rolling restart',
    // Until its last pod is back: the master's may be that one, and the next fault would strike in the midst of it.
    inject: async ({ deployment: { kubectl, manifest } }) => {
      await kubectl.run(['rollout', 'restart', `statefulset/${manifest.name}`]);
      await kubectl.run(['rollout', 'status', `statefulset/${manifest.name}`, '--timeout=180s'], { timeout: 190_000 });
    },
  },
  { name: 'all come back at once', inject: closeConnections },
  // What hangs for long is ended by its agent; then there is nothing to be undone.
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
];
