import { Size } from 'cdk8s';
import { proxyMaxClients } from '../../access/proxies.js';
import { MIN_GATEWAY_MEMORY } from '../../gateway/connection-limits.js';
import type { ContainerResources } from '../../kube/resources.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { cpu, size, sizeText } from '../../schema/quantities.js';
import { MIN_SENTINEL_MEMORY, sentinelClientCapacity } from '../../sentinel/sentinel-memory.js';
import { describeBudget, MIN_MEMORY, memoryBudget } from '../../server/memory-budget.js';
import { bytes } from '../units.js';
import type { Violation } from '../violation.js';
import type { BacklogProps } from './backlog.js';
import { type DataSizeProps, dataSizeKeys, memoryOfDataSize } from './data-size.js';
import type { TlsProps } from './tls.js';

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
   * @default - the container's defaults, but if you set a memory limit, the memory request equals it
   */
  readonly requests?: ResourceAmounts;
  /**
   * The container's resource limits. Avoid CPU limits: a throttled Sentinel can mark a healthy master as down.
   * @default - the container's default memory, and no CPU limit
   */
  readonly limits?: ResourceAmounts;
  /**
   * The request and limit of the container's ephemeral storage. The pod is evicted if it uses more than the sum of its
   * containers' limits.
   * @default - none, except for a container whose data is on the node's disk: that volume's size plus 50Mi per
   * container
   */
  readonly ephemeralStorage?: Size;
}

/** The resources of each kind of container. */
export interface ResourceOptions {
  /**
   * Resources of each server's container. Set its memory with the top-level `memory`, or with `limits.memory`.
   * @default { cpu: '100m' }
   */
  readonly redis?: Omit<ContainerResourceOptions, 'memory'>;
  /**
   * Resources of each Sentinel's container. Each connected client needs 25 KiB, and all clients may connect to the same
   * Sentinel. 128Mi is enough for about 4,000 clients, and the minimum of 64Mi is enough for about 2,000.
   * @default - 50m CPU, and a memory request of 64Mi with a limit of 128Mi
   */
  readonly sentinel?: ContainerResourceOptions;
  /**
   * Resources of the agent's container in each pod.
   * @default - 50m CPU, and a memory request of 32Mi with a limit of 128Mi. During a `tls.transition`, the agent
   * forwards all connections and requests 200m and 128Mi
   */
  readonly agent?: ContainerResourceOptions;
  /**
   * Resources of the gateway's container, which exists with the `durable` profile or with `access.external`. Its memory
   * must be at least 160Mi. The memory also determines how many clients can connect to each Sentinel through the
   * gateway.
   * @default { cpu: '100m', memory: Size.mebibytes(256) }
   */
  readonly gateway?: ContainerResourceOptions;
  /** Resources of each exporter's container. @default { cpu: '10m', memory: Size.mebibytes(64) } */
  readonly exporter?: ContainerResourceOptions;
  /**
   * Resources of each proxy's container. Each client needs up to 40 KiB, so 128Mi allows 2,457 connections per proxy;
   * further clients wait. A CPU limit also sets the number of HAProxy threads, which is otherwise 2.
   * @default { cpu: '50m', memory: Size.mebibytes(128) }
   */
  readonly proxy?: ContainerResourceOptions;
  /**
   * Resources of the verification Job and of the Job that generates the password.
   * @default { cpu: '50m', memory: Size.mebibytes(128) }
   */
  readonly jobs?: ContainerResourceOptions;
  /**
   * Resources of the container that takes, tests or restores a backup.
   * @default { cpu: '100m', memory: Size.mebibytes(512) }
   */
  readonly backup?: ContainerResourceOptions;
  /**
   * Resources of the container that copies data during a migration (the mover) or between two sites (the bridge). It
   * needs enough memory for the largest Redis value, which may be copied as a whole.
   * @default { cpu: '100m', memory: Size.mebibytes(512) }
   */
  readonly mover?: ContainerResourceOptions;
}

/** The props for CPU and memory. */
export interface ResourceProps extends DataSizeProps {
  /**
   * The memory request and limit of each server's container. It must be at least 128Mi. Of this memory, `maxmemory` is
   * available for data, the replication backlog and client buffers. The rest is reserved for full syncs, copy-on-write
   * during a fork, and the process itself. If you set `dataSize`, the default is the memory that the data needs.
   * @default Size.gibibytes(1)
   */
  readonly memory?: Size;
  /**
   * CPU and memory for each kind of container.
   * @default - each container's default
   */
  readonly resources?: ResourceOptions;
  /**
   * The CPU limit of every container that has no CPU limit in `resources`. Set it if a ResourceQuota requires
   * `limits.cpu`. If a container's CPU request is higher, that request becomes its limit. Use at least 1 CPU, so that
   * Sentinels are not throttled.
   * @default - no CPU limits
   */
  readonly defaultCpuLimit?: string | CpuAmount;
}

/** The resolved requests and limits of each kind of container. */
export type ResolvedResources = Readonly<Record<keyof ResourceOptions, ContainerResources>>;

export interface ResourceSettings extends Required<Omit<ResourceProps, 'defaultCpuLimit' | 'dataSize'>> {
  /** The CPU limit of containers without a CPU limit of their own. */
  readonly defaultCpuLimit?: string;
  readonly resources: ResolvedResources;
}

const amounts = (example: string) => mapping<ResourceAmounts>({ cpu: cpu(), memory: size('512Mi') }, example);

const requestsAndLimits: EntriesOf<Omit<ContainerResourceOptions, 'memory'>> = {
  cpu: cpu(),
  requests: amounts('requests: { cpu: 100m, memory: 512Mi }'),
  limits: amounts('limits: { memory: 1Gi }'),
  ephemeralStorage: size('2Gi'),
};

const container = mapping<ContainerResourceOptions>(
  { ...requestsAndLimits, memory: size('128Mi') },
  '{ cpu: 100m, memory: 128Mi }',
);

export const resourceKeys: EntriesOf<ResourceProps> = {
  memory: size('1Gi'),
  ...dataSizeKeys,
  resources: mapping<ResourceOptions>(
    {
      redis: mapping(requestsAndLimits, 'redis: { cpu: 1 }'),
      sentinel: container,
      agent: container,
      gateway: container,
      exporter: container,
      proxy: container,
      jobs: container,
      backup: container,
      mover: container,
    },
    'resources: { redis: { cpu: 1 } }',
  ),
  defaultCpuLimit: cpu(),
};

const SIDECAR_DEFAULTS = { cpu: '50m', memory: Size.mebibytes(128) };

/**
 * A Sentinel's default resources. The memory request is enough for 2,000 clients, and the limit for 4,000
 * (sentinel-memory.ts).
 */
const SENTINEL_DEFAULTS = { ...SIDECAR_DEFAULTS, memoryRequest: Size.mebibytes(64) };

/**
 * An agent's default resources. The memory request covers the peak that `npm run bench:memory` measures. The limit also
 * covers the Node.js executable in the page cache.
 */
const AGENT_DEFAULTS = { ...SIDECAR_DEFAULTS, memoryRequest: Size.mebibytes(32) };

/**
 * An agent's default resources while TLS is being turned on or off (`tls.transition`). All traffic then passes through
 * the agent, so it requests more CPU. With the usual request, the agent stalled for a third of the time on a busy node,
 * and the master repeatedly paused its writes.
 */
const PROXYING_AGENT_DEFAULTS = { ...SIDECAR_DEFAULTS, cpu: '200m' };

/** The gateway's default resources. gateway/connection-limits.ts derives its connection limits from the memory. */
const GATEWAY_DEFAULTS = { cpu: '100m', memory: Size.mebibytes(256) };

/** The exporter's default resources. It uses 15 to 25 MiB, and needs CPU only during a scrape. */
const EXPORTER_DEFAULTS = { cpu: '10m', memory: Size.mebibytes(64) };

/**
 * The default resources for backups, migrations and the bridge between sites. The memory is enough for Node.js with a
 * heap of 256 MiB, and for the buffers of a replication stream.
 */
const DATA_COPY_DEFAULTS = { cpu: '100m', memory: Size.mebibytes(512) };

export function resolveResources(props: ResourceProps & BacklogProps & TlsProps): ResourceSettings {
  const { memory, resources = {}, tls } = props;
  const defaultMemory = memoryOfDataSize(props) ?? Size.gibibytes(1);
  const redis = resolveContainer({ ...resources.redis, memory }, { cpu: '100m', memory: defaultMemory });
  return {
    memory: redis.limits.memory,
    defaultCpuLimit: cpuText(props.defaultCpuLimit),
    resources: {
      redis,
      sentinel: resolveContainer(resources.sentinel, SENTINEL_DEFAULTS),
      agent: resolveContainer(resources.agent, tls?.transition ? PROXYING_AGENT_DEFAULTS : AGENT_DEFAULTS),
      gateway: resolveContainer(resources.gateway, GATEWAY_DEFAULTS),
      exporter: resolveContainer(resources.exporter, EXPORTER_DEFAULTS),
      proxy: resolveContainer(resources.proxy, SIDECAR_DEFAULTS),
      jobs: resolveContainer(resources.jobs, SIDECAR_DEFAULTS),
      backup: resolveContainer(resources.backup, DATA_COPY_DEFAULTS),
      mover: resolveContainer(resources.mover, DATA_COPY_DEFAULTS),
    },
  };
}

function resolveContainer(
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

function cpuText(cpu: string | CpuAmount | undefined): string | undefined {
  return typeof cpu === 'object' ? cpu.amount : cpu;
}

function larger(one: Size, other: Size | undefined): Size {
  return other !== undefined && bytes(other) > bytes(one) ? other : one;
}

/** Converts a CPU quantity to millicores. Returns NaN if it is invalid. */
function millicores(cpu: string): number {
  if (!/^([1-9]\d*m|\d+(\.\d{1,3})?)$/.test(cpu)) return Number.NaN;
  return cpu.endsWith('m') ? Number.parseInt(cpu, 10) : Number(cpu) * 1000;
}

const MIB = 2 ** 20;
/**
 * The smallest memory limit of a Node.js container, in bytes. Node.js itself uses 45 MiB. The rest is twice the heap
 * that the agent or a Job needs.
 */
const MIN_NODE_MEMORY = 96 * MIB;
const MIN_EXPORTER_MEMORY = 32 * MIB;
/** The smallest memory limit of a proxy, in bytes. It is enough for about 800 clients. */
const MIN_PROXY_MEMORY = 64 * MIB;
/** The largest memory limit of a server, in bytes. No node has this much, so the check only catches a wrong unit. */
const MAX_MEMORY = 64 * 2 ** 40;

export function* resourceRules(settings: ResourceSettings, props: ResourceProps): Generator<Violation> {
  const { resources } = settings;
  const memory = bytes(settings.memory);
  const redisLimit = props.resources?.redis?.limits?.memory;
  const path = props.memory === undefined && redisLimit ? ['resources', 'redis', 'limits', 'memory'] : ['memory'];
  if (props.memory !== undefined && redisLimit && bytes(props.memory) !== bytes(redisLimit)) {
    yield {
      path: ['resources', 'redis', 'limits', 'memory'],
      message: `'resources.redis.limits.memory' must equal 'memory', got ${redisLimit.asString()} and ${props.memory.asString()}. Remove one of them. Both set the server's memory limit.`,
    };
  }
  const budget = memoryBudget(memory);
  const left = `${Math.max(0, Math.floor(budget.data / MIB))}Mi for data`;
  yield* atLeast(
    path,
    settings.memory,
    MIN_MEMORY,
    `The server needs ${describeBudget(budget)}, which leaves ${left}.`,
  );
  if (memory > MAX_MEMORY) {
    yield {
      path,
      message: `'${path.join('.')}' must be at most ${sizeText(MAX_MEMORY)}, got ${settings.memory.asString()}. Choose a size that fits on a node.`,
    };
  }
  const clients = withThousandsSeparators(sentinelClientCapacity(bytes(resources.sentinel.limits.memory)));
  const minimums = [
    [
      'sentinel',
      MIN_SENTINEL_MEMORY,
      `Each subscribed client uses 25 KiB, so ${clients} clients would exhaust a Sentinel's memory.`,
    ],
    ['agent', MIN_NODE_MEMORY, 'The agent uses up to 64 MiB, and is OOM-killed at the limit.'],
    [
      'proxy',
      MIN_PROXY_MEMORY,
      `HAProxy uses up to 32 MiB plus 40 KiB per client, so this size allows ${proxyMaxClients(resources.proxy)} clients.`,
    ],
    ['gateway', MIN_GATEWAY_MEMORY, 'Node.js and the client buffers use up to 128 MiB.'],
    ['jobs', MIN_NODE_MEMORY, 'Node.js uses up to 64 MiB.'],
    ['backup', MIN_NODE_MEMORY, 'Node.js uses up to 64 MiB.'],
    ['mover', MIN_NODE_MEMORY, 'Node.js uses up to 64 MiB.'],
    [
      'exporter',
      MIN_EXPORTER_MEMORY,
      'The exporter uses up to 25 MiB, and its pod is not ready while it restarts after an OOM kill.',
    ],
  ] as const;
  for (const [container, min, why] of minimums) {
    const form = props.resources?.[container]?.limits?.memory ? ['limits', 'memory'] : ['memory'];
    yield* atLeast(['resources', container, ...form], resources[container].limits.memory, min, why);
  }
  if (settings.defaultCpuLimit !== undefined && !(millicores(settings.defaultCpuLimit) > 0)) {
    yield {
      path: ['defaultCpuLimit'],
      message: `'defaultCpuLimit' must be a CPU quantity above 0, got '${settings.defaultCpuLimit}'. Use a value such as 1 or 500m.`,
    };
  }
  for (const container of Object.keys(resources) as (keyof ResourceOptions)[]) {
    yield* containerRules(container, resources[container], props.resources?.[container]);
  }
}

/**
 * Formats a number with commas, such as `2,600`. It avoids `toLocaleString`, because loading Node.js' locale data takes
 * a tenth of the run time of a CLI command.
 */
function withThousandsSeparators(count: number): string {
  return String(count).replaceAll(/\B(?=(?:\d{3})+$)/g, ',');
}

function* containerRules(
  container: keyof ResourceOptions,
  { requests, limits }: ContainerResources,
  configured: ContainerResourceOptions = {},
): Generator<Violation> {
  const path = ['resources', container];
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
      message: `'resources.${container}.${short}' must not be combined with a ${short} value in 'requests' or 'limits'. Remove the shorthand '${short}'.`,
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

export function* atLeast(path: string[], configured: Size, min: number, why: string): Generator<Violation> {
  if (bytes(configured) >= min) return;
  yield {
    path,
    message: `'${path.join('.')}' must be at least ${sizeText(min)}, got ${configured.asString()}. Increase it. ${why}`,
  };
}
