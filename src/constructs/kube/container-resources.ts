import type { Size } from 'cdk8s';
import { bytes } from '../schema/quantities.js';
import type { Violation } from '../schema/violation.js';
import type { ContainerResources } from './container.js';

/** An amount of CPU from cdk8s-plus, such as `Cpu.millis(500)`. */
export interface CpuAmount {
  /** The amount as a Kubernetes quantity, such as `500m`. */
  readonly amount: string;
}

/** Amounts of CPU and memory. */
export interface ResourceAmounts {
  /**
   * An amount of CPU, such as `100m` or `1`. In TypeScript, a cdk8s-plus `Cpu` also works.
   * @default - see `requests` and `limits`
   */
  readonly cpu?: string | CpuAmount;
  /** An amount of memory. @default - see `requests` and `limits` */
  readonly memory?: Size;
}

/** The resource requests and limits of a container. */
export interface ContainerResourceOptions extends ResourceAmounts {
  /** The CPU request. Shorthand for `requests.cpu`. @default - the container's default */
  readonly cpu?: string | CpuAmount;
  /** The memory request and limit, set to the same value. @default - the container's default */
  readonly memory?: Size;
  /**
   * The container's resource requests.
   * @default - the container's defaults. If you set a memory limit, the memory request equals it
   */
  readonly requests?: ResourceAmounts;
  /**
   * The container's resource limits. Avoid CPU limits: a throttled Sentinel can mark a healthy master as down.
   * @default - the container's default memory, and no CPU limit
   */
  readonly limits?: ResourceAmounts;
  /**
   * The request and limit of the container's ephemeral storage. The pod is evicted if it exceeds the sum of its
   * containers' limits.
   * @default - none. One container gets the size of any disk-backed `emptyDir` volumes, plus 50Mi per container
   */
  readonly ephemeralStorage?: Size;
}

export function resolveContainer(
  { cpu, memory, requests = {}, limits = {}, ephemeralStorage }: ContainerResourceOptions = {},
  byDefault: { readonly cpu: string; readonly memory: Size; readonly memoryRequest?: Size },
): ContainerResources {
  const cpuLimit = cpuText(limits.cpu);
  // A request above the default limit raises the limit.
  const limit = limits.memory ?? memory ?? larger(byDefault.memory, requests.memory);
  const defaultRequest = (limits.memory ?? memory) ? limit : (byDefault.memoryRequest ?? limit);
  const defaultCpu =
    cpuLimit !== undefined && millicores(cpuLimit) < millicores(byDefault.cpu) ? cpuLimit : byDefault.cpu;
  return {
    requests: { cpu: cpuText(requests.cpu) ?? cpuText(cpu) ?? defaultCpu, memory: requests.memory ?? defaultRequest },
    limits: { cpu: cpuLimit, memory: limit },
    ephemeralStorage,
  };
}

export function cpuText(cpu: string | CpuAmount | undefined): string | undefined {
  return typeof cpu === 'object' ? cpu.amount : cpu?.toString();
}

function larger(one: Size, other: Size | undefined): Size {
  return other !== undefined && bytes(other) > bytes(one) ? other : one;
}

/** Converts a CPU quantity to millicores. Returns NaN if it is invalid. */
export function millicores(cpu: string): number {
  if (!/^([1-9]\d*m|\d+(\.\d{1,3})?)$/.test(cpu)) return Number.NaN;
  return cpu.endsWith('m') ? Number.parseInt(cpu, 10) : Number(cpu) * 1000;
}

/** @param path The prop that holds `configured`, such as `['resources', 'agent']`. */
export function* containerRules(
  path: readonly string[],
  { requests, limits }: ContainerResources,
  configured: ContainerResourceOptions = {},
): Generator<Violation> {
  for (const [where, amount] of [
    [configured.cpu === undefined ? ['requests', 'cpu'] : ['cpu'], requests.cpu],
    [['limits', 'cpu'], limits.cpu],
  ] as const) {
    if (amount === undefined || millicores(amount) > 0) continue;
    yield {
      path: [...path, ...where],
      message: `'cpu' must be a CPU quantity above 0, got '${amount}'. Use a value such as 100m or 0.5, or remove it to use the default.`,
    };
  }
  for (const [short, long] of [
    ['cpu', configured.requests?.cpu],
    ['memory', configured.limits?.memory],
    ['memory', configured.requests?.memory],
  ] as const) {
    if (configured[short] === undefined || long === undefined) continue;
    yield {
      path: [...path, short],
      message: `'${path.join('.')}.${short}' must not be combined with a ${short} value in 'requests' or 'limits'. Remove the shorthand '${short}'.`,
    };
  }
  if (limits.cpu !== undefined && millicores(requests.cpu) > millicores(limits.cpu)) {
    yield requestAboveLimit([...path, 'limits', 'cpu'], requests.cpu, limits.cpu);
  }
  if (bytes(requests.memory) > bytes(limits.memory)) {
    yield requestAboveLimit([...path, 'requests', 'memory'], requests.memory.asString(), limits.memory.asString());
  }
}

function requestAboveLimit(path: string[], request: string, limit: string): Violation {
  return {
    path,
    message: `'requests' must not exceed 'limits', got ${request} and ${limit}. Increase the limit, or reduce the request.`,
  };
}
