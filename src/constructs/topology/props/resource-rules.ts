import { proxyMaxClients } from '../../access/proxies.js';
import { MIN_SENTINEL_MEMORY, sentinelClientCapacity } from '../../agent/sentinel-memory.js';
import { MIN_GATEWAY_MEMORY } from '../../gateway/gateway-container.js';
import { containerRules, millicores } from '../../kube/container-resources.js';
import { bytes, MIB, sizeText } from '../../schema/quantities.js';
import { atLeast, type Violation } from '../../schema/violation.js';
import { describeBudget, MIN_MEMORY, memoryBudget } from '../../server/memory-budget.js';
import type { ResourceOptions, ResourceProps, ResourceSettings } from './resources.js';

/**
 * The smallest memory limit of a Node.js container, in bytes. It covers 45 MiB for Node.js itself, plus twice the heap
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
    yield* containerRules(['resources', container], resources[container], props.resources?.[container]);
  }
}

/**
 * Formats a number with commas, such as `2,600`. It avoids `toLocaleString`, because loading Node.js' locale data takes
 * a tenth of the run time of a CLI command.
 */
function withThousandsSeparators(count: number): string {
  return String(count).replaceAll(/\B(?=(?:\d{3})+$)/g, ',');
}
