import type { Size } from 'cdk8s';
import type { ContainerResources } from '../../kube/resources.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { cpu, size } from '../../schema/quantities.js';
import { type DataSizeProps, dataSizeKeys } from './data-size.js';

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
   * @default - 50m CPU, and a memory request of 32Mi with a limit of 128Mi. During a `tls.transition`, the requests are
   * 200m and 128Mi, because the agent forwards all connections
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
