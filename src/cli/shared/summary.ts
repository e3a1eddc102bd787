import { SUMMARY_ANNOTATION, SUMMARY_VERSION, type TopologySummary } from '../../constructs/topology/summary.js';
import { Kubectl } from './kubectl.js';
import { isServerSet, type KubeObject } from './kubernetes.js';
import { noSuchTopology, type Target } from './target.js';

/**
 * Reads the summary of a topology's settings, which is stored as a JSON annotation on the servers' StatefulSet.
 * @throws Error if the annotation is missing, or is not in this release's format
 */
export function readSummary({ metadata }: KubeObject): TopologySummary {
  let summary: TopologySummary | undefined;
  try {
    summary = JSON.parse(metadata.annotations?.[SUMMARY_ANNOTATION] ?? '');
  } catch {
    // A missing annotation and a damaged one have the same fix.
  }
  if (summary?.version === SUMMARY_VERSION) return summary;
  throw new Error(
    `The StatefulSet ${metadata.name} has no annotation ${SUMMARY_ANNOTATION} that this release can read. ` +
      'Synthesize the manifests with the same release as this command, or pass the topology file.',
  );
}

/**
 * Returns a running topology's objects of the given comma-separated kinds, and its servers' StatefulSet.
 * @throws Error if the topology is not in the namespace
 */
export async function runningObjects({ name, kubectl }: Target, kinds = 'statefulsets') {
  const objects = await new Kubectl(kubectl).listTopology(kinds, name);
  const serverSet = objects.find(isServerSet);
  if (serverSet) return { objects, serverSet };
  throw noSuchTopology(name);
}
