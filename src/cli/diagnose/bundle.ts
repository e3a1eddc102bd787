import { inParallel } from '../shared/in-parallel.js';
import type { Kubectl, RunOptions } from '../shared/kubectl.js';
import { containersOf } from '../shared/kubernetes.js';
import type { Observation } from '../status/observation.js';

const LOG_LINES = 2000;
const CONCURRENT_PODS = 4;
/** Matches a Sentinel's events, such as `+sdown`. The event `+set` can have a password as its argument. */
const SENTINEL_EVENT = /^\d+:X [\w :.]+ [*#] [+-](?!set )[a-z-]+( |$)/;

/**
 * Returns the pods' part of a support bundle. It copies only fields that cannot contain a password or a stored value.
 * That excludes environment variables, annotations and the servers' logs, which quote commands after an error.
 */
export function podReports({ objects, pods }: Observation, kubectl: Kubectl, options: RunOptions) {
  return inParallel(objects?.pods ?? [], CONCURRENT_PODS, async ({ metadata: { name }, spec, status }) => {
    const containers = containersOf(spec).map(({ name, image, resources }) => ({ name, image, resources }));
    const logOf = async (container: string) => {
      if (!containers.some((one) => one.name === container)) return undefined;
      const { code, stdout } = await kubectl.attempt(['logs', name, '-c', container, `--tail=${LOG_LINES}`], options);
      return code === 0 ? stdout.trimEnd().split('\n') : undefined;
    };
    const statuses = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
    return {
      name,
      node: spec.nodeName,
      conditions: status?.conditions,
      containers: containers.map((container) => {
        const { ready, restartCount, lastState } = statuses.find((one) => one.name === container.name) ?? {};
        // A termination message can be the end of the container's log.
        const lastExit = lastState?.terminated && { ...lastState.terminated, message: undefined };
        return { ...container, ready, restartCount, lastExit };
      }),
      agent: pods.find((pod) => pod.name === name)?.agent,
      agentLog: await logOf('agent'),
      sentinelEvents: (await logOf('sentinel'))?.filter((line) => SENTINEL_EVENT.test(line)),
    };
  });
}
