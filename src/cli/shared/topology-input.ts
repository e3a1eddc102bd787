import { stringify } from 'yaml';
import type { ClientFacts } from '../../constructs/access/client-facts.js';
import { clientFacts } from '../../constructs/topology/client-settings.js';
import type { TopologySettings } from '../../constructs/topology/settings.js';
import { loadTopology, parseTopology, standaloneText } from '../../topology-file/load.js';
import { fileOfTopology, isName } from './charts.js';
import type { KubectlProps } from './kubectl.js';
import type { KubeObject } from './kubernetes.js';
import { serverSetAt } from './manifest-input.js';
import { readSummary, runningObjects } from './summary.js';
import { targetOf } from './target.js';

/** A topology from a topology file, from manifests or from a cluster. */
export interface TopologyInput {
  /**
   * The topology's settings. If they come from manifests or a cluster, only the settings for failover and for the proxy
   * sidecar are known. All other settings then have their default values.
   */
  readonly settings: TopologySettings;
  readonly client: ClientFacts;
  /** Returns the YAML text of a topology file that produces `settings`. */
  text(): string;
}

/**
 * Loads a topology from a command-line argument: a topology file, a name in charts/, or generated manifests.
 * @param cluster if set, the settings are read from the running topology in this cluster instead
 * @throws TopologyFileError, UsageError, or kubectl's error
 */
export async function resolveTopology(operand: string, cluster?: KubectlProps): Promise<TopologyInput> {
  const serverSet = cluster ? (await runningObjects(targetOf(operand, cluster))).serverSet : serverSetAt(operand);
  if (serverSet) return summarized(serverSet);
  const file = isName(operand) ? fileOfTopology(operand) : operand;
  const { settings } = loadTopology(file);
  return { settings, client: clientFacts(settings), text: () => standaloneText(file) };
}

/**
 * Rebuilds a topology's settings from the summary annotation on its servers' StatefulSet.
 * @throws TopologyFileError if the settings are invalid in this release
 */
export function summarized(serverSet: KubeObject): TopologyInput {
  const { topology, client } = readSummary(serverSet);
  const text = stringify(topology, { lineWidth: 0 });
  const { settings } = parseTopology(`<summary of ${serverSet.metadata.name}>`, text, { named: false });
  return { settings, client, text: () => text };
}
