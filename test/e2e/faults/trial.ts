import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { REDIS_PORT } from '../../../src/contract/ports.js';
import { evaluateFault } from '../../support/load/evaluate.js';
import { type FaultEntry, formatEntry, parseHistory } from '../../support/load/history.js';
import { auditProblems } from '../cluster/support/audit.js';
import { resultsFolder } from '../cluster/support/environment.js';
import { nodeOf } from '../cluster/support/faults.js';
import { Load } from '../cluster/support/load.js';
import { sleep } from '../cluster/support/wait.js';
import { ClusterTarget } from './cluster-target.js';
import type { CatalogueFault, Guarantees } from './fault.js';
import { type Outcome, outcomeOf } from './outcome.js';
import { isSecured } from './secured.js';
import { pause, slack, writers } from './selection.js';
import { COMMIT, type Stage } from './stage.js';
import { brokenGuarantees } from './verdict.js';

/** The number of the writer that is pinned to the old master. */
const PINNED = 100;
const READERS = 2;
/** How long the load runs before the fault and after the recovery, in milliseconds. */
const LEAD = 1000;
/** How long to keep waiting for recovery beyond the guaranteed time, in seconds. */
const TIMEOUT_MS = 60;

/** Injects a fault under load, saves the history, checks it against the guarantees, and audits the copies. */
export async function tryFault(stage: Stage, fault: CatalogueFault, order?: Outcome['order']): Promise<Outcome> {
  const { deployment, facts } = stage;
  const promises = fault.promises(facts);
  if (!promises) throw new Error(`'${fault.name}' is not promised anything about in the profile ${facts.profile}`);
  const target = await prepared(stage, fault);
  const slug = fault.name.replaceAll(' ', '-');
  const run = Date.now().toString(36);
  deployment.client = stage.clients.on(nodeOf(target.bystander));
  // Clients of `durable` send no WAIT. With two servers, there may be no replica, and WAIT would measure its timeout.
  const wait = facts.profile === 'durable' || stage.shape.servers === 2 ? 0 : undefined;
  const load = await Load.start(deployment.client, slug, { writers, readers: READERS, run, pause, wait });
  const pinned = fault.pinned === false ? undefined : await startPinned(stage, target, slug, run);
  await sleep(LEAD);

  const { problem, ...times } = await suffered(stage, target, fault, promises);
  const wrong = times.healthy ? await inspected(target, fault) : undefined;
  await sleep(LEAD);

  const texts = await Promise.all([load.collect(), pinned?.collect() ?? '']);
  const differences = times.healthy ? await auditProblems(deployment) : [];
  if (fault.tidy && times.healthy) await fault.tidy(await targetOf(stage));
  const window = load.clock.there(fault.name, times.from, times.to);
  const entry: FaultEntry = {
    kind: 'fault',
    ...window,
    healed: load.clock.there('', times.healed, times.healed).from,
    healthy: times.healthy,
    pinned: pinned ? [PINNED] : [],
    servers: stage.servers,
  };
  const history = `${facts.profile}-${facts.engine}-${slug}-${run}.jsonl`;
  const text = texts.join('') + formatEntry(entry);
  mkdirSync(join(resultsFolder(), 'histories'), { recursive: true });
  writeFileSync(join(resultsFolder(), 'histories', history), text);

  const found = evaluateFault(parseHistory(text));
  const measure = { writers: writers + (pinned ? 1 : 0), maxLag: facts.maxLag, slack };
  const problems = [problem, wrong, ...differences].filter((text) => text !== undefined);
  const broken = [...problems, ...brokenGuarantees(found, promises, measure)];
  const topology = { profile: facts.profile, engine: facts.engine, version: stage.version };
  const secured = isSecured ? true : undefined;
  return outcomeOf(found, { topology, commit: COMMIT, pause, secured, promises, order, broken, history });
}

async function inspected(target: ClusterTarget, fault: CatalogueFault): Promise<string | undefined> {
  try {
    await fault.inspect?.(target);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Waits for a healthy topology, and runs the fault's preparation. */
export async function prepared(stage: Stage, fault: CatalogueFault): Promise<ClusterTarget> {
  await Promise.all([stage.agents.ready(), stage.clients.ready()]);
  await withoutBackOff(stage);
  if (fault.prepare) await fault.prepare(await targetOf(stage));
  return targetOf(stage);
}

/**
 * Replaces pods whose containers have restarted at least twice, so that the kubelet's back-off does not distort the
 * next trial.
 */
async function withoutBackOff({ deployment }: Stage): Promise<void> {
  for (const pod of await deployment.pods()) {
    const statuses = [...(pod.status.containerStatuses ?? []), ...(pod.status.initContainerStatuses ?? [])];
    if (!statuses.some(({ restartCount }) => restartCount >= 2)) continue;
    await deployment.healthy(90);
    await deployment.kubectl.run(['delete', 'pod', pod.metadata.name], { timeout: 120_000 });
  }
}

export async function targetOf(stage: Stage): Promise<ClusterTarget> {
  return ClusterTarget.of(stage, (await stage.deployment.healthy(90)).master);
}

/** Starts a writer and a reader on the master's node that keep using that server. */
function startPinned(stage: Stage, { master }: ClusterTarget, slug: string, run: string): Promise<Load> {
  const address = Object.entries(stage.servers).find(([, host]) => host === master.metadata.name)?.[0];
  return Load.start(stage.clients.on(nodeOf(master)), `${slug}-pinned`, {
    run,
    pinned: `${address}:${REDIS_PORT}`,
    pinnedName: master.metadata.name,
    writers: 1,
    first: PINNED,
    wait: 0,
    readers: 1,
    watched: writers,
  });
}

interface Times {
  readonly from: number;
  readonly healed: number;
  readonly to: number;
  readonly healthy: boolean;
  /** The first error of the trial. */
  readonly problem?: string;
}

/** Injects and heals a fault, and waits for recovery. Errors are returned, so that the history is still evaluated. */
async function suffered(
  { deployment }: Stage,
  target: ClusterTarget,
  fault: CatalogueFault,
  promises: Guarantees,
): Promise<Times> {
  const from = Date.now();
  let problem: string | undefined;
  const attempt = async (step: Promise<unknown> | undefined): Promise<boolean> => {
    try {
      await step;
      return true;
    } catch (error) {
      problem ??= (error as Error).message;
      return false;
    }
  };
  await attempt(fault.inject(target));
  await attempt(fault.heal?.(target));
  const healed = Date.now();
  const healthy = await attempt(deployment.healthy(promises.healthy + TIMEOUT_MS));
  return { from, healed, to: Date.now(), healthy, problem };
}
