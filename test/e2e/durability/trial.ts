import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Counting } from '../clients/counting.js';
import { networkOf } from '../clients/suite.js';
import { PASSWORD } from '../cluster/support/deployment.js';
import { withDiagnostics } from '../cluster/support/diagnostics.js';
import { resultsFolder } from '../cluster/support/environment.js';
import { nodeOf } from '../cluster/support/faults.js';
import type { Secret } from '../cluster/support/objects.js';
import { sleep } from '../cluster/support/wait.js';
import type { CatalogueFault } from '../faults/fault.js';
import type { Stage } from '../faults/stage.js';
import { prepared, targetOf } from '../faults/trial.js';
import { ExternalNetwork } from './external-network.js';
import { type ClientPlan, RemoteClient } from './remote-client.js';
import { Workload, type WorkloadResult } from './workload.js';

/** A trial has either a result or an error. */
export interface TrialOutcome extends Partial<WorkloadResult> {
  readonly error?: string;
}

type Programs = Readonly<Record<string, Counting>>;

/** The clients run for this long before the fault and after the recovery. */
const MARGIN_MS = 1500;
const RECOVERY_SECONDS = 180;

/** Runs one fault against each command client inside and outside the cluster, and against each queue client inside. */
export async function runTrial(
  stage: Stage,
  fault: CatalogueFault,
  commands: Programs,
  queues: Programs,
): Promise<TrialOutcome> {
  const { deployment } = stage;
  let workload: Workload<RemoteClient> | undefined;
  const run = async () => {
    const target = await prepared(stage, fault);
    deployment.client = stage.clients.on(nodeOf(target.bystander));
    const external = await ExternalNetwork.through(deployment, nodeOf(target.bystander));
    const { manifest, kubectl } = deployment;
    const login = { masterName: manifest.setting('MASTER_NAME'), password: PASSWORD, authorities: await caOf(stage) };
    const sentinels = deployment.client.props.sentinels.map((one) =>
      one.replace(':', `.${kubectl.namespace}.svc.cluster.local:`),
    );
    const inside = { told: { ...login, sentinels }, within: await networkOf(deployment) };
    const outside = { told: { ...login, sentinels: external.sentinels }, within: external.command };
    workload = new Workload(
      [...clients(commands, inside, ''), ...clients(commands, outside, ' outside')],
      clients(queues, inside, ''),
    );
    await workload.start();
    await sleep(MARGIN_MS);
    try {
      await fault.inject(target);
    } finally {
      await fault.heal?.(target);
    }
    await deployment.healthy(RECOVERY_SECONDS);
    await sleep(MARGIN_MS);
    const result = await workload.finish();
    await external.checkConnections(workload.commandClients.filter(({ plan }) => plan.within === outside.within));
    await fault.tidy?.(await targetOf(stage));
    return result;
  };
  try {
    return await withDiagnostics([deployment], run);
  } catch (error) {
    return { error: (error as Error).message.split('\n')[0] };
  } finally {
    workload?.close();
    writeFileSync(join(resultsFolder(), `registers-${Date.now()}.json`), JSON.stringify(workload?.history ?? []));
  }
}

function clients(programs: Programs, place: Pick<ClientPlan, 'told' | 'within'>, suffix: string): RemoteClient[] {
  return Object.entries(programs).map(
    ([name, program]) =>
      new RemoteClient({
        ...place,
        name: name + suffix,
        program,
        resendsCommands: name === 'ioredis',
      }),
  );
}

async function caOf({ deployment: { manifest, kubectl } }: Stage): Promise<string | undefined> {
  if (manifest.tls === undefined) return undefined;
  const { data } = await kubectl.get<Secret>('secret', manifest.tls);
  return Buffer.from(data['ca.crt'] ?? '', 'base64').toString();
}
