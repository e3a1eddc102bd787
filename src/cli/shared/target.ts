import { basename } from 'node:path';
import type { NamedProps } from '../../constructs/topology/props.js';
import { loadTopology } from '../../topology-file/load.js';
import { isName, namespaceOfTopology, outputFolderOf } from './charts.js';
import { UsageError } from './command.js';
import type { KubectlProps } from './kubectl.js';
import type { KubeObject } from './kubernetes.js';
import { serverSetAt } from './manifest-input.js';

/** The topology that a command acts on, with its kubectl context and namespace. */
export interface Target {
  readonly name: string;
  readonly kubectl: KubectlProps;
  /** The folder of the topology's manifests. @default - dist/NAME */
  readonly outputFolder?: string;
  /** The topology's settings. Undefined unless the command-line argument is the path of a topology file. */
  readonly props?: NamedProps;
  /** The servers' StatefulSet. Undefined unless the command-line argument is the path of generated manifests. */
  readonly serverSet?: KubeObject;
}

/**
 * Resolves a command-line argument to a topology's name, namespace and context.
 * @param operand the path of a topology file or of generated manifests, a topology name, or an ID (`prod/shop`)
 * @throws TopologyFileError if the file is invalid, or UsageError if the name is ambiguous or `--namespace` conflicts
 *   with the namespace in the file
 */
export function targetOf(operand: string, { namespace, context }: KubectlProps): Target {
  if (isName(operand)) {
    const name = basename(operand);
    const kubectl = { namespace: namespace ?? namespaceOfTopology(operand), context };
    return { name, kubectl, outputFolder: outputFolderOf(name, operand) };
  }
  const serverSet = serverSetAt(operand);
  const props = serverSet ? undefined : loadTopology(operand).props;
  const own = serverSet?.metadata ?? (props as NamedProps);
  if (namespace !== undefined && own.namespace !== undefined && namespace !== own.namespace) {
    throw new UsageError(`--namespace is '${namespace}', but ${operand} sets '${own.namespace}'. Remove --namespace.`);
  }
  const kubectl = { namespace: namespace ?? own.namespace, context };
  return { name: own.name, kubectl, outputFolder: outputFolderOf(own.name, operand), props, serverSet };
}

/**
 * Returns the kubectl context and namespace if `--cluster` is given, and undefined otherwise.
 * @throws UsageError if `--namespace` or `--context` is given without `--cluster`
 */
export function clusterOf({
  cluster,
  namespace,
  context,
}: KubectlProps & { cluster?: boolean }): KubectlProps | undefined {
  if (cluster) return { namespace, context };
  if (namespace === undefined && context === undefined) return undefined;
  throw new UsageError('--namespace and --context require --cluster. Add --cluster, or remove them.');
}

export function noSuchTopology(name: string): Error {
  return new Error(`There is no topology '${name}' in this namespace. Use --namespace, or list all with status -A.`);
}
