// node bench/run.ts test/e2e/durability [--profile durable] [--engine redis] [--faults 'master killed,isolated'] [--times 1] [--seconds 3600]
//   Runs faults of test/e2e/faults against unchanged clients that never call WAIT, inside and outside the cluster. It
//   counts lost writes and checks the history for linearizability. See bench/records/durability.md.
//   --faults   Regular expressions, separated by commas. The faults run in this order.
//   --seconds  No fault starts after this time.
//   It needs CLUSTER_NETWORK. FAULT_SECURED=yes turns on TLS and ACL users. EXTERNAL_ADDRESS is the IP address that serves
//   the node ports (default: a node that survives the fault), and FAULT_FIRST_PORT is the first of them (default: 30100).
import { loadavg } from 'node:os';
import { parseArgs } from 'node:util';
import { NODE_IMAGE } from '../../../src/constructs/kube/images.js';
import type { EngineKind } from '../../../src/contract/engine/engine.js';
import { NodeAgents } from '../cluster/support/node-agents.js';
import { CATALOGUE } from '../faults/catalogue.js';
import type { ProfileName } from '../faults/facts.js';
import { isSecured } from '../faults/secured.js';
import { possible } from '../faults/selection.js';
import { COMMIT, Stage } from '../faults/stage.js';
import { buildChecker } from './history.js';
import { commandPrograms, queuePrograms } from './programs.js';
import { runTrial, type TrialOutcome } from './trial.js';

/** The documented clients read their password only once. */
const UNSUPPORTED_FAULT = 'password changed and pods rolled';
/** The job queues only run during this fault, because their workers need a lot of CPU. */
const QUEUE_FAULT = 'node of the master isolated';

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      profile: { type: 'string', default: 'durable' },
      engine: { type: 'string', default: 'redis' },
      faults: { type: 'string', default: '' },
      times: { type: 'string', default: '1' },
      seconds: { type: 'string', default: '3600' },
    },
  });
  const [profile, engine] = [values.profile as ProfileName, values.engine as EngineKind];
  const faults = values.faults
    .split(',')
    .flatMap((pattern) => CATALOGUE.filter(({ name }) => new RegExp(pattern).test(name)))
    .filter((fault) => possible(fault) && fault.name !== UNSUPPORTED_FAULT)
    .flatMap((fault) => Array.from({ length: Number(values.times) }, () => fault));
  if (faults.length === 0) throw new Error(`No fault that can run here matches '${values.faults}'.`);
  const deadline = performance.now() + Number(values.seconds) * 1000;
  const commands = await commandPrograms(isSecured);
  const queues = isSecured ? {} : await queuePrograms();
  await buildChecker();

  const agents = new NodeAgents();
  let stage: Stage | undefined;
  let stageShape: unknown;
  let failures = 0;
  const deleteStage = async () => {
    // The next topology needs the same node ports, and a namespace is deleted only slowly.
    await stage?.deployment.kubectl.attempt(['delete', 'service', '--all']);
    await stage?.delete();
    stage = undefined;
  };
  try {
    await agents.start(NODE_IMAGE);
    for (const fault of faults) {
      if (performance.now() > deadline) {
        console.log(`skipped for lack of time: ${fault.name}`);
        continue;
      }
      if (stageShape !== fault.shape) await deleteStage();
      stageShape = fault.shape;
      stage ??= await Stage.build(profile, engine, { ...fault.shape, external: true });
      const outcome = await runTrial(stage, fault, commands, fault.name === QUEUE_FAULT ? queues : {});
      const trial = {
        profile,
        engine,
        version: stage.version,
        commit: COMMIT,
        tls: isSecured,
        fault: fault.name,
        load: Math.round(loadavg()[0] ?? 0),
        ...outcome,
      };
      console.log(JSON.stringify(trial));
      if (trial.error !== undefined || (profile === 'durable' && !isLossless(trial))) failures++;
      // A broken topology would spoil the following trials.
      if (trial.error !== undefined) await deleteStage();
    }
  } finally {
    await deleteStage();
    await agents.stop();
  }
  return Number(failures > 0);
}

function isLossless({ clients = [], linearizable }: TrialOutcome): boolean {
  return linearizable === 'yes' && clients.every(({ lost }) => lost === 0);
}
