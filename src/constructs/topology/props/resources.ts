import { Size } from 'cdk8s';
import type { ContainerResources } from '../../kube/container.js';
import {
  type ContainerResourceOptions,
  type CpuAmount,
  cpuText,
  type ResourceAmounts,
  resolveContainer,
} from '../../kube/container-resources.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { bytes, cpu, MIB, size, sizeText } from '../../schema/quantities.js';
import { type Violation, violation } from '../../schema/violation.js';
import { type BudgetOptions, largestBacklog, memoryBudget, memoryForData } from '../../server/memory-budget.js';
import type { TlsProps } from './tls.js';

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
   * @default - 50m CPU, and a memory request of 48Mi with a limit of 128Mi. During a `tls.transition`, the requests are
   * 200m and 128Mi, because the agent forwards all connections
   */
  readonly agent?: ContainerResourceOptions;
  /**
   * Resources of the gateway's container, which exists with the `durable` profile or with `access.external`. Its memory
   * must be at least 160Mi. The memory also determines how many clients can connect through the gateway.
   * @default - 100m CPU, and a memory request of 96Mi with a limit of 384Mi. With `tls`, the limit is 768Mi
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
  dataSize: size('2Gi'),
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
 * An agent's default resources. The memory request covers the peak that `bench/durable/memory` measures. The limit is
 * higher, because cached pages of the Node.js executable also count towards it.
 */
const AGENT_DEFAULTS = { ...SIDECAR_DEFAULTS, memoryRequest: Size.mebibytes(48) };

/**
 * An agent's default resources while TLS is being turned on or off (`tls.transition`). All traffic then passes through
 * the agent, so it requests more CPU. With less, the agent can stall on a busy node, which pauses the master's writes.
 */
const PROXYING_AGENT_DEFAULTS = { ...SIDECAR_DEFAULTS, cpu: '200m' };

/**
 * The gateway's default resources. The request covers a few hundred clients, and the limit at least 4,000.
 * gateway/gateway-container.ts derives its connection limits from the limit.
 */
const GATEWAY_DEFAULTS = { cpu: '100m', memory: Size.mebibytes(384), memoryRequest: Size.mebibytes(96) };
/** The gateway's default resources with TLS, whose state it holds for each client. */
const TLS_GATEWAY_DEFAULTS = { ...GATEWAY_DEFAULTS, memory: Size.mebibytes(768) };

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
      gateway: resolveContainer(resources.gateway, tls ? TLS_GATEWAY_DEFAULTS : GATEWAY_DEFAULTS),
      exporter: resolveContainer(resources.exporter, EXPORTER_DEFAULTS),
      proxy: resolveContainer(resources.proxy, SIDECAR_DEFAULTS),
      jobs: resolveContainer(resources.jobs, SIDECAR_DEFAULTS),
      backup: resolveContainer(resources.backup, DATA_COPY_DEFAULTS),
      mover: resolveContainer(resources.mover, DATA_COPY_DEFAULTS),
    },
  };
}

/** The prop that sizes the servers by their data. */
export interface DataSizeProps {
  /**
   * The amount of data that each server must be able to hold, as `used_memory` in `INFO memory` reports it. If `memory`
   * is not set, the servers get the smallest multiple of 64Mi that holds this amount. If `memory` is set, validation
   * fails if the data does not fit.
   * @default - `memory` determines how much data fits
   */
  readonly dataSize?: Size;
}

/** Returns the memory limit that a server needs to hold `dataSize`, or undefined if `dataSize` is not set. */
function memoryOfDataSize(props: DataSizeProps & BacklogProps): Size | undefined {
  if (props.dataSize === undefined) return undefined;
  const mebibytes = memoryForData(bytes(props.dataSize), backlogBytes(props)) / MIB;
  return mebibytes % 1024 === 0 ? Size.gibibytes(mebibytes / 1024) : Size.mebibytes(mebibytes);
}

export function* dataSizeRules(
  { memory, maxmemory, replicationBacklog }: BudgetOptions & { readonly memory: Size },
  { dataSize }: DataSizeProps,
): Generator<Violation> {
  const { data } = memoryBudget(bytes(memory), { maxmemory, replicationBacklog });
  if (dataSize === undefined || bytes(dataSize) <= data) return;
  const needed = sizeText(memoryForData(bytes(dataSize), replicationBacklog));
  const fix =
    maxmemory === undefined
      ? `Set 'memory' to at least ${needed}, or remove 'memory'.`
      : "Increase 'memory' or 'maxmemory'.";
  const held = `${Math.max(0, Math.floor(data / MIB))}Mi`;
  yield violation(
    ['dataSize'],
    `'dataSize' must be at most ${held} with ${memory.asString()} of memory`,
    dataSize.asString(),
    fix,
  );
}

/** The smallest allowed backlog, in bytes. It is Redis' default for `repl-backlog-size`. */
const MIN_BACKLOG = MIB;

/** The prop that sizes the replication backlog. */
export interface BacklogProps {
  /**
   * The size of each server's replication backlog (`repl-backlog-size`). A replica or a standby that falls further
   * behind than this needs a full sync. The backlog counts towards `maxmemory`, so a larger backlog leaves less room
   * for data. The size must be at least 1Mi, and at most 45% of `maxmemory`.
   * @default - 1/32 of `memory` up to 64Mi, or 1% of `memory` if that is larger
   */
  readonly replicationBacklog?: Size;
}

export const backlogKeys: EntriesOf<BacklogProps> = { replicationBacklog: size('64Mi') };

export function backlogBytes({ replicationBacklog }: BacklogProps): number | undefined {
  return replicationBacklog && bytes(replicationBacklog);
}

export function* backlogRules(
  { memory, maxmemory }: { readonly memory: Size; readonly maxmemory?: number },
  { replicationBacklog }: BacklogProps,
): Generator<Violation> {
  if (replicationBacklog === undefined) return;
  const max = largestBacklog(memoryBudget(bytes(memory), { maxmemory }));
  const configured = bytes(replicationBacklog);
  if (configured >= MIN_BACKLOG && configured <= max) return;
  const limit = maxmemory === undefined ? 'memory' : 'maxmemory';
  yield violation(
    ['replicationBacklog'],
    `'replicationBacklog' must be 1Mi to ${Math.floor(max / MIB)}Mi with ${memory.asString()} of memory`,
    replicationBacklog.asString(),
    configured > max
      ? `Choose a smaller backlog, or increase '${limit}'. Otherwise, the backlog would leave too little room for data.`
      : 'Increase it, or remove it to use the default.',
  );
}
