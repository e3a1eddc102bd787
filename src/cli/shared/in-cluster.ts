import { type Call, type Option, UsageError } from './command.js';
import type { KubectlProps } from './kubectl.js';

/** The options of all commands that access a cluster. */
export const IN_CLUSTER: readonly Option[] = [
  {
    name: '--namespace',
    short: '-n',
    value: 'NAMESPACE',
    example: 'caches',
    meaning: "default: the namespace in the topology's file, else that of the current context",
  },
  {
    name: '--context',
    value: 'CONTEXT',
    example: 'kind-kind',
    meaning: 'the kubectl context; default: the current context',
  },
];

/** The options of commands that read from the cluster only if `--cluster` is given. */
export const FROM_CLUSTER: readonly Option[] = [
  { name: '--cluster', meaning: 'read the running topology through your kubectl (or KUBECTL); nothing is changed' },
  ...IN_CLUSTER,
];

/** The help paragraph that explains the `MANIFESTS` argument. */
export const MANIFESTS_NOTE =
  'MANIFESTS is the output of a cdk8s app or of synth: a file, or a folder such as dist/. If it holds several topologies, select one with dist/:NAME or dist/:NAMESPACE/NAME.';

/**
 * Returns the kubectl context and namespace if `--cluster` is given, and undefined otherwise.
 * @throws UsageError if `--namespace` or `--context` is given without `--cluster`
 */
export function clusterOf({ has, value }: Call): KubectlProps | undefined {
  if (has('--cluster')) return { namespace: value('--namespace'), context: value('--context') };
  if (!has('--namespace') && !has('--context')) return undefined;
  throw new UsageError('--namespace and --context require --cluster. Add --cluster, or remove them.');
}

export const YES: Option = {
  name: '--yes',
  short: '-y',
  meaning: 'do not ask for confirmation; required if standard input is not a terminal',
};
