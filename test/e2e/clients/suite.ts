import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { check } from '../../support/load/checker.js';
import { type Deployment, PASSWORD } from '../cluster/support/deployment.js';
import { nodeOf } from '../cluster/support/faults.js';
import { Load } from '../cluster/support/load.js';
import type { NodeAgents } from '../cluster/support/node-agents.js';
import { Pending, sleep, until } from '../cluster/support/wait.js';
import { ClientProcess } from './client-process.js';
import type { ClientInput, Counting } from './counting.js';
import type { ClientFault } from './faults.js';
import type { ClientOutcome } from './record.js';

/** How long after the fault the second half of the processes starts. */
const LATE_MS = 1000;
/** How long the clients write before the fault. */
const BEFORE_MS = 3000;
/** How long to wait for all clients to recover. */
const TIMEOUT_MS = 40_000;
/** A client has recovered if its last success is at most this old. */
const RECENTLY_MS = 500;
/** The minimum observation time after a fault, because a client can recover and then lose its connection again. */
const MIN_WATCHED_MS = 8000;
/** The optional background load, about 2,000 writes per second. */
const LOAD = { writers: 6, pause: 1, wait: 0 };

/** Returns a command prefix that runs a local program in the cluster's network, with a pod's DNS configuration. */
export async function networkOf({ client }: Deployment): Promise<readonly string[]> {
  const network = process.env.CLUSTER_NETWORK;
  if (!network)
    throw new Error('CLUSTER_NETWORK must be the path of a network namespace that reaches pods and Services');
  const file = join(mkdtempSync(join(tmpdir(), 'client-dns-')), 'resolv.conf');
  writeFileSync(file, await client.read('/etc/resolv.conf'));
  const mount = 'mount --bind "$0" /etc/resolv.conf && exec "$@"';
  return ['nsenter', `--net=${network}`, 'unshare', '--mount', 'sh', '-c', mount, file];
}

export interface TrialProps {
  readonly deployment: Deployment;
  readonly agents: NodeAgents;
  readonly countings: ReadonlyMap<string, Counting>;
  /** The number of processes per client that run before the fault. The same number starts during it. */
  readonly processes: number;
  readonly within: readonly string[];
  /**
   * Whether background load runs during the trial.
   * @default false
   */
  readonly isLoaded?: boolean;
}

/** Injects a fault while the clients write, and measures their outages. */
export async function tryFault(fault: ClientFault, props: TrialProps): Promise<ClientOutcome[]> {
  const { deployment, agents, countings, processes, within } = props;
  await agents.ready();
  const before = await deployment.healthy(120);
  const pods = await deployment.pods();
  const master = await deployment.pod(before.master);
  const victim = fault.strikes === 'replica' ? pods.find(({ metadata }) => metadata.name !== before.master) : master;
  if (!victim) throw new Error('there is no replica');
  // The observing pod must not be on the node that fails.
  if (fault.isOfNode) await deployment.client.start(nodeOf(victim));
  const all = [...countings].flatMap(([client, counting]) =>
    Array.from({ length: 2 * processes }, (_, index) => ({
      client,
      isLate: index >= processes,
      process: new ClientProcess(counting, clientInputOf(deployment, index), within),
    })),
  );
  const load = props.isLoaded ? await Load.start(deployment.client, 'beside', LOAD) : undefined;
  const scene = { deployment, agents, master, victim };
  try {
    await until('the clients are loaded', 120, async () => {
      const loading = all.filter(({ process }) => !process.isLoaded);
      return loading.length === 0 ? true : new Pending([...new Set(loading.map(({ client }) => client))].join(', '));
    });
    const running = all.filter(({ isLate }) => !isLate);
    for (const { process } of running) process.begin();
    await until('the clients write', 60, async () => {
      const idle = running.find(({ process }) => process.successes.length === 0);
      return idle ? new Pending(`${idle.client}: ${idle.process.failures.at(-1)?.text}`) : true;
    });
    await sleep(BEFORE_MS);
    const since = performance.now();
    const injected = fault.inject(scene);
    await sleep(LATE_MS);
    for (const { isLate, process } of all) if (isLate) process.begin();
    await injected;
    // A rolling restart can outlast the timeout, and its last switchover must still be observed.
    const deadline = Math.max(since + TIMEOUT_MS, performance.now() + MIN_WATCHED_MS);
    const isBack = () => all.every(({ process }) => process.isBack(performance.now() - RECENTLY_MS));
    while (performance.now() < since + MIN_WATCHED_MS || (!isBack() && performance.now() < deadline)) {
      await sleep(100);
    }
    for (const { client, isLate, process } of all) {
      if (process.isBack(performance.now() - 2 * RECENTLY_MS)) continue;
      const output = process.failures.filter(({ at }) => at > since).map(({ text }) => text.trim().slice(0, 300));
      console.log(
        `${client}, ${isLate ? 'started later' : 'running'}, is not back: ${[...new Set(output)].slice(-8).join(' | ')}`,
      );
    }
    return [...countings.keys()].map((client) => {
      const own = all.filter((one) => one.client === client);
      const gaps = (isLate: boolean) =>
        own.filter((one) => one.isLate === isLate).map(({ process }) => Math.round(process.longestGap(since)));
      const lost = own.filter(({ process }) => !process.isBack(performance.now() - 2 * RECENTLY_MS)).length;
      return { client, fault: fault.name, running: gaps(false), starting: gaps(true), lost };
    });
  } finally {
    for (const { process } of all) process.end();
    await fault.undo?.(scene);
    if (load) {
      const { acknowledged, lost } = check(await load.stop(), []);
      console.log(`beside them: ${acknowledged} writes acknowledged, ${lost.length} lost`);
    }
  }
}

/**
 * Returns the connection settings for one process. The Sentinel list is rotated by `index`, so that each Sentinel is
 * the first for some process.
 */
function clientInputOf({ manifest, kubectl }: Deployment, index: number): ClientInput {
  const sentinels = manifest.serverNames.map((name) => `${name}.${kubectl.namespace}.svc.cluster.local:26379`);
  const first = index % sentinels.length;
  return {
    sentinels: [...sentinels.slice(first), ...sentinels.slice(0, first)],
    masterName: manifest.setting('MASTER_NAME'),
    password: PASSWORD,
  };
}
