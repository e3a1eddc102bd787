import type { Kubectl } from '../../test/e2e/cluster/support/kubectl.js';
import type { Pod } from '../../test/e2e/cluster/support/objects.js';
import { Pending, until } from '../../test/e2e/cluster/support/wait.js';
import { queryKubelets, type Usage } from '../idle/usage.js';

/** The CPU time per reply of each component, in microseconds. */
export type CpuUsage = Readonly<Record<string, number>>;

/** Measures the CPU time of groups of containers, using the kubelets' statistics. */
export class CpuMeter {
  /** @param partOf - Returns the component that a container belongs to, or undefined to ignore the container. */
  constructor(
    private readonly kubectl: Kubectl,
    private readonly pods: readonly Pod[],
    private readonly partOf: (pod: string, container: string) => string | undefined,
  ) {}

  /** Measures the CPU time used during `asking`, which returns the number of replies. */
  async while(asking: () => Promise<number>): Promise<CpuUsage> {
    const before = await this.sampleAfter(Date.now());
    const answers = await asking();
    const after = await this.sampleAfter(Date.now());
    const spent: Record<string, number> = {};
    for (const { pod, container, cpuNanoseconds } of after) {
      const part = this.partOf(pod, container);
      const earlier = before.find((other) => other.pod === pod && other.container === container);
      if (part === undefined || earlier === undefined) continue;
      spent[part] = (spent[part] ?? 0) + (cpuNanoseconds - earlier.cpuNanoseconds) / 1000 / answers;
    }
    return spent;
  }

  /** Waits until the kubelets have sampled every container after `time`, and returns the samples. */
  private sampleAfter(time: number): Promise<Usage[]> {
    const nodes = [...new Set(this.pods.map(({ spec }) => spec.nodeName as string))];
    const names = this.pods.map(({ metadata }) => metadata.name);
    return until('the kubelets have looked', 90, async () => {
      const usages = await queryKubelets(this.kubectl, nodes, names);
      const parts = usages.filter(({ pod, container }) => this.partOf(pod, container) !== undefined);
      const isLate = parts.length > 0 && parts.every(({ at }) => at >= time);
      return isLate ? parts : new Pending('they have not');
    });
  }
}
