import type { Kubectl } from '../../test/e2e/cluster/support/kubectl.js';

/** A kubelet's sample of one container's cumulative CPU time and current memory. */
export interface Usage {
  readonly pod: string;
  readonly container: string;
  /** When the kubelet took the sample, in milliseconds since the epoch. It samples about every ten seconds. */
  readonly at: number;
  readonly cpuNanoseconds: number;
  readonly workingSetBytes: number;
}

/** The fields that are used from the kubelet's `/stats/summary` response. */
export interface Summary {
  readonly pods: readonly {
    readonly podRef: { readonly name: string; readonly namespace: string };
    readonly containers?: readonly {
      readonly name: string;
      readonly cpu?: { readonly time: string; readonly usageCoreNanoSeconds?: number };
      readonly memory?: { readonly workingSetBytes?: number };
    }[];
  }[];
}

/** Extracts the container samples of the given pods. Containers without statistics are omitted. */
export function usagesOf(summaries: readonly Summary[], namespace: string, pods: ReadonlySet<string>): Usage[] {
  const found: Usage[] = [];
  for (const { podRef, containers = [] } of summaries.flatMap((summary) => summary.pods)) {
    if (podRef.namespace !== namespace || !pods.has(podRef.name)) continue;
    for (const { name, cpu, memory } of containers) {
      if (cpu?.usageCoreNanoSeconds === undefined || memory?.workingSetBytes === undefined) continue;
      found.push({
        pod: podRef.name,
        container: name,
        at: Date.parse(cpu.time),
        cpuNanoseconds: cpu.usageCoreNanoSeconds,
        workingSetBytes: memory.workingSetBytes,
      });
    }
  }
  return found;
}

/** Fetches the latest container samples from the kubelets through the API server. This needs no metrics-server. */
export async function queryKubelets(
  kubectl: Kubectl,
  nodes: readonly string[],
  pods: readonly string[],
): Promise<Usage[]> {
  const summaries = await Promise.all(
    nodes.map(async (node) => {
      const path = `/api/v1/nodes/${node}/proxy/stats/summary`;
      return JSON.parse(await kubectl.run(['get', '--raw', path])) as Summary;
    }),
  );
  return usagesOf(summaries, kubectl.namespace, new Set(pods));
}

/** A container's resource usage between two samples. */
export interface Cost {
  readonly pod: string;
  readonly container: string;
  /** The average CPU usage, in millicores. */
  readonly millicores: number;
  readonly workingSetBytes: number;
  /** The time between the two samples, in milliseconds. */
  readonly ms: number;
}

/** Calculates each container's usage between two samples. Throws if a container restarted or has no newer sample. */
export function costs(before: readonly Usage[], after: readonly Usage[]): Cost[] {
  return after.map(({ pod, container, at, cpuNanoseconds, workingSetBytes }) => {
    const earlier = before.find((other) => other.pod === pod && other.container === container);
    const ms = at - (earlier?.at ?? at);
    const used = cpuNanoseconds - (earlier?.cpuNanoseconds ?? 0);
    if (!earlier || ms <= 0 || used < 0) {
      throw new Error(
        `${pod}, ${container}: its kubelet must look at it twice while it runs, in a time in which it did not`,
      );
    }
    return { pod, container, millicores: used / 1e6 / (ms / 1000), workingSetBytes, ms };
  });
}
