// The environment variables that configure the cluster tests:
//   KUBECONFIG     The cluster, as for kubectl.
//   KUBECTL        The kubectl executable (default: from PATH).
//   HELM           The Helm executable (default: from PATH).
//   FAULTS         A command with the subcommands `crash N`, `start N`, `isolate N` and `heal N`, where N is the
//                  number at the end of a node's name. Without it, tests with node faults are skipped.
//   IMAGES         A command `IMAGES KIND NAME` that gives the nodes a stand-in for the image NAME, if they cannot
//                  pull images. The kinds for the default images are `redis-newest`, `valkey-newest` and `node`.
//                  The others are `redis`, `valkey`, their `-alpine` and shell-less `-bare` variants,
//                  `node-bare`, `haproxy`, `exporter` and `rclone`. Without it, the tests of `-bare` images are skipped.
//   GITOPS         A command with the subcommands `up TOOL`, `down TOOL` and `repo NAME`, where TOOL is `argocd` or
//                  `flux`. `repo` creates a Git repository and prints where to push. Argo CD must be able to run Helm.
//                  Without it, the tests with Argo CD and Flux are skipped.
//   GITOPS_URL     Those tools read a repository at GITOPS_URL/NAME.git.
//   BASE_IMAGE     A Node.js image from which Buildah builds the programs' image.
//   LOAD_IMAGE     A command that imports an OCI archive on every node. Without it, BASE_IMAGE or Buildah, the test of
//                  that image is skipped.
//   CLUSTER_NETWORK  The path of a network namespace that can reach pods and Services. Without it, the client snippets
//                  are skipped.
//   SEED           The seed of the order in which any-order.test.ts applies the objects.
//   MANIFESTS      The folder of the synthesized topologies (default: dist/).
//   CLUSTER_SLACK  A factor for the limits on startup times and outages, for a slow or busy machine (default: 1).
//                  It does not relax the limits on lost writes.
//   CLUSTER_LONG   `yes` enables the long tests, and measures each outage three times.
//   RESULTS        The folder for histories, logs and measurements (default: a temporary folder).
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';

export const root = join(import.meta.dirname, '../../../..');

/** The folder of the manifests under test. */
export const manifests = resolve(root, process.env.MANIFESTS ?? 'dist');

/** Whether the tests can crash and isolate nodes. */
export const canControlNodes = Boolean(process.env.FAULTS);

/** Whether the long tests are enabled. */
export const hasTime = process.env.CLUSTER_LONG === 'yes';

/** Returns the folder for measurements and logs. Worker processes inherit it through RESULTS. */
export function resultsFolder(): string {
  process.env.RESULTS ??= mkdtempSync(join(tmpdir(), 'redis-sentinel-cluster-'));
  mkdirSync(process.env.RESULTS, { recursive: true });
  return process.env.RESULTS;
}

/** The factor for the limits on startup times and outages on a slow cluster. */
const SLACK = Number(process.env.CLUSTER_SLACK ?? 1);
if (!(SLACK >= 1)) throw new Error(`CLUSTER_SLACK must be a number of at least 1, got '${process.env.CLUSTER_SLACK}'`);

/** Scales a guaranteed duration by CLUSTER_SLACK. */
export const within = (promised: number): number => promised * SLACK;

/** Returns the ID that this run's namespaces share. */
export function runId(): string {
  process.env.CLUSTER_RUN ??= Date.now().toString(36).slice(-5);
  return process.env.CLUSTER_RUN;
}

export const namespaceOf = (purpose: string): string => `sentinel-${runId()}-${purpose}`;

/** Splits the command in an environment variable into words. Returns undefined if it is not set. */
export function commandOf(variable: 'FAULTS' | 'IMAGES' | 'GITOPS'): readonly [string, ...string[]] | undefined {
  const [program, ...args] = (process.env[variable] ?? '').split(' ').filter((word) => word !== '');
  return program ? [program, ...args] : undefined;
}

export const execute = promisify(execFile);

/** The Helm executable. */
export const HELM = process.env.HELM ?? 'helm';
/** Whether Helm is installed. */
export const hasHelm = await execute(HELM, ['version']).then(
  () => true,
  () => false,
);

/** Runs the FAULTS command for a node. */
export async function nodeFault(verb: 'crash' | 'start' | 'isolate' | 'heal', node: string): Promise<void> {
  const number = /\d+$/.exec(node)?.[0];
  const command = commandOf('FAULTS');
  if (!command) throw new Error('FAULTS is not set: no command that could crash a node');
  if (!number) throw new Error(`a node's name must end in a number for FAULTS, got '${node}'`);
  const [program, ...args] = command;
  await execute(program, [...args, verb, number]);
}
