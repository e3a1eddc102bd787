import { Size } from 'cdk8s';
import type { ContainerResources } from '../../kube/resources.js';
import { bytes } from '../../schema/units.js';
import type { BacklogProps } from './backlog.js';
import { memoryOfDataSize } from './data-size.js';
import type { ContainerResourceOptions, CpuAmount, ResourceProps, ResourceSettings } from './resources.js';
import type { TlsProps } from './tls.js';

const SIDECAR_DEFAULTS = { cpu: '50m', memory: Size.mebibytes(128) };

/**
 * A Sentinel's default resources. The memory request is enough for 2,000 clients, and the limit for 4,000
 * (sentinel-memory.ts).
 */
const SENTINEL_DEFAULTS = { ...SIDECAR_DEFAULTS, memoryRequest: Size.mebibytes(64) };

/**
 * An agent's default resources. The memory request covers the peak that `node bench/run.mjs bench/memory` measures. The limit is
 * higher, because cached pages of the Node.js executable also count towards it.
 */
const AGENT_DEFAULTS = { ...SIDECAR_DEFAULTS, memoryRequest: Size.mebibytes(32) };

/**
 * An agent's default resources while TLS is being turned on or off (`tls.transition`). All traffic then passes through
 * the agent, so it requests more CPU. With less, the agent can stall on a busy node, which pauses the master's writes.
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
export function millicores(cpu: string): number {
  if (!/^([1-9]\d*m|\d+(\.\d{1,3})?)$/.test(cpu)) return Number.NaN;
  return cpu.endsWith('m') ? Number.parseInt(cpu, 10) : Number(cpu) * 1000;
}
