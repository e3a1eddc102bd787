import { firstPlaceholder } from '../../../contract/config-template.js';
import { supportedSince, supports } from '../../../contract/engine/directives.js';
import { millicores } from '../../kube/container-resources.js';
import type { EntriesOf } from '../../schema/mappings.js';
import { nearest } from '../../schema/nearest.js';
import { bytes, size, sizeText } from '../../schema/quantities.js';
import {
  anyOf,
  choice,
  count,
  describeValue,
  isMapping,
  listOf,
  mapped,
  type ValueKind,
} from '../../schema/value-kind.js';
import { isWithin, type Violation, violation } from '../../schema/violation.js';
import {
  isBundledModule,
  MODULES,
  MODULES_SINCE,
  modulePath,
  type RedisModule,
  repeatsFixedValue,
  whyManaged,
} from '../../server/managed-directives.js';
import {
  type BudgetOptions,
  describeBudget,
  Maxmemory,
  MIN_MEMORY,
  maxmemoryBounds,
  memoryBudget,
} from '../../server/memory-budget.js';
import { hidesSwap, neededCommand } from '../../server/needed-commands.js';
import {
  type DirectiveValue,
  directiveTexts,
  MAXMEMORY_POLICIES,
  type MaxmemoryPolicy,
  type RedisDirectives,
} from '../../server/redis-config.js';
import type { EngineSettings } from './engine.js';
import type { PersistenceSettings } from './persistence.js';
import type { ProfileSettings } from './profile.js';
import { type BacklogProps, backlogBytes, backlogKeys, backlogRules, type ResourceSettings } from './resources.js';

/** The props for the Redis configuration. */
export interface RedisProps extends BacklogProps {
  /**
   * The Redis `maxmemory` limit, as a percentage of `memory` or as a size. It covers data, the replication backlog and
   * client buffers.
   * @default - 76% of `memory`, minus 28Mi
   * @example
   * Maxmemory.of(Size.mebibytes(256))
   * @see https://redis.io/docs/latest/develop/reference/eviction/
   */
  readonly maxmemory?: Maxmemory;
  /**
   * The eviction policy (`maxmemory-policy`) that applies when a server reaches `maxmemory`.
   * @default noeviction - `allkeys-lru` with the cache profile
   */
  readonly maxmemoryPolicy?: MaxmemoryPolicy;
  /**
   * The number of threads that each server uses for network I/O (`io-threads`), including its main thread. Commands still
   * run on the main thread. With more than 1, `resources.redis.cpu` must request one CPU for each thread.
   * @default 1
   */
  readonly ioThreads?: number;
  /**
   * Additional redis.conf directives. Use a list to repeat a directive. Directives that the agent or another setting
   * manages are rejected. The server does not start if it does not recognize a directive.
   * @default - none
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/config/
   */
  readonly redisConfig?: RedisDirectives;
  /**
   * The modules to load, each by its absolute path in the engine's image. The official image of Redis 8 or newer has
   * `redisbloom`, `redisearch`, `redisjson` and `redistimeseries`, which need no path. The modules' data counts towards
   * `maxmemory`, but their code uses memory beyond that limit.
   * @default - none
   */
  readonly modules?: readonly RedisModule[];
}

export interface RedisSettings extends Required<Omit<RedisProps, keyof BudgetOptions>>, BudgetOptions {}

const NAMES = Object.keys(MODULES);
/** Matches a module's name or path. A path has no characters that redis.conf would interpret, such as spaces. */
const MODULE = new RegExp(`^(${NAMES.join('|')}|(/[\\w.+@-]+)+)$`);
const ALLOWED_MODULES = anyOf([...NAMES, 'an absolute path such as /usr/lib/valkey/libjson.so']);
/** The highest `io-threads` that Redis accepts. */
const MAX_IO_THREADS = 128;
/** The connections that the agents, relays, Sentinels and replicas can need on one server. */
const MIN_MAXCLIENTS = 32;

export const redisKeys: EntriesOf<RedisProps> = {
  maxmemory: maxmemorySchema(),
  maxmemoryPolicy: choice(...MAXMEMORY_POLICIES),
  ...backlogKeys,
  ioThreads: count(4),
  redisConfig: directives('{ notify-keyspace-events: Ex, slowlog-max-len: 512 }'),
  modules: listOf(moduleSchema(), '[redisjson, redisearch]'),
};

function moduleSchema(): ValueKind<RedisModule> {
  return {
    example: 'redisjson',
    schema: () => ({ type: 'string', pattern: MODULE.source, examples: NAMES }),
    read(input, at) {
      if (typeof input === 'string' && MODULE.test(input)) return input as RedisModule;
      const suggestion = typeof input === 'string' ? nearest(input, NAMES) : undefined;
      const hint = suggestion ? `; did you mean ${suggestion}?` : '';
      return at.error(`must be ${ALLOWED_MODULES}, got ${describeValue(input)}${hint}`);
    },
  };
}

function maxmemorySchema(): ValueKind<Maxmemory> {
  const amount = mapped(size('700Mi'), Maxmemory.of);
  return {
    example: '70%',
    schema: () => ({ type: 'string', pattern: '^(\\d{1,2}%|\\d{1,9}(\\.\\d{1,3})?([kMGT]|[KMGT]i))$' }),
    read(input, at) {
      const [, percent] = /^(\d{1,3})%$/.exec(typeof input === 'string' ? input : '') ?? [];
      if (percent !== undefined) return Maxmemory.percent(Number(percent));
      if (typeof input === 'string' && /^\d.*[a-zA-Z]$/.test(input)) return amount.read(input, at);
      if (input === 0 || input === 'none') {
        return at.error(
          'must set a limit. Use a percentage or a size, such as 70% or 700Mi. Without a limit, a full server would be OOM-killed.',
        );
      }
      return at.error(`must be a percentage such as 70% or a size such as 700Mi, got ${describeValue(input)}`);
    },
  };
}

function directives(example: string): ValueKind<RedisDirectives> {
  const isPlain = (value: unknown) => ['string', 'number', 'boolean'].includes(typeof value);
  const plain = { type: ['string', 'number', 'boolean'] };
  return {
    example,
    schema: () => ({
      type: 'object',
      additionalProperties: { anyOf: [plain, { type: 'array', items: { type: ['string', 'number'] } }] },
    }),
    read(input, at) {
      if (!isMapping(input))
        return at.error(`must be a mapping of directives such as ${example}, got ${describeValue(input)}`);
      for (const [name, value] of Object.entries(input)) {
        const valid =
          isPlain(value) || (Array.isArray(value) && value.every((each) => isPlain(each) && typeof each !== 'boolean'));
        if (!valid) at.at(name).error(`must be a redis.conf value or a list of values, got ${describeValue(value)}`);
      }
      return input as RedisDirectives;
    },
  };
}

export function resolveRedis(
  props: RedisProps,
  { profile }: ProfileSettings,
  { memory }: ResourceSettings,
): RedisSettings {
  return {
    maxmemory: props.maxmemory?.bytesOf(bytes(memory)),
    maxmemoryPolicy: props.maxmemoryPolicy ?? profile.values.maxmemoryPolicy,
    replicationBacklog: backlogBytes(props),
    ioThreads: props.ioThreads ?? 1,
    redisConfig: props.redisConfig ?? {},
    modules: props.modules ?? [],
  };
}

export function* redisRules(
  settings: RedisSettings & ResourceSettings & EngineSettings & PersistenceSettings & ProfileSettings,
  props: RedisProps,
): Generator<Violation> {
  yield* budgetRules(settings, props);
  yield* policyRules(settings);
  yield* ioThreadRules(settings);
  const chosen = chosenDirectives(settings);
  for (const [name, value] of Object.entries(settings.redisConfig)) yield* directiveRules(name, value, chosen);
  yield* replicationDelayRules(settings);
  yield* moduleRules(settings);
}

const unquoted = (text: string) => text.replace(/["']/g, '').trim();

function* replicationDelayRules({ redisConfig, profile }: RedisSettings & ProfileSettings): Generator<Violation> {
  const name = 'repl-disable-tcp-nodelay';
  const isEnabled = directiveTexts(redisConfig[name] ?? false).some((text) => unquoted(text).toLowerCase() !== 'no');
  if (!isEnabled || !profile.values.isDurable) return;
  yield {
    path: ['redisConfig', name],
    message: `'redisConfig' must not enable '${name}' in the ${profile.values.name} profile. Remove it, or set 'profile: async'. It delays replication by up to 40 ms, and each reply waits for a replica.`,
  };
}

function* policyRules({ maxmemoryPolicy, engine }: RedisSettings & EngineSettings): Generator<Violation> {
  if (!MAXMEMORY_POLICIES.includes(maxmemoryPolicy)) {
    yield violation(
      ['maxmemoryPolicy'],
      `'maxmemoryPolicy' must be one of ${MAXMEMORY_POLICIES.join(', ')}`,
      maxmemoryPolicy,
      "Remove it to use the profile's policy.",
    );
  }
  const directive = `maxmemory-policy ${maxmemoryPolicy}`;
  const since = supportedSince(directive);
  if (since && !supports(directive, engine.kind, engine.version)) {
    yield {
      path: ['maxmemoryPolicy'],
      message: `'maxmemoryPolicy' must be supported by ${engine.kind} ${engine.version}, got ${maxmemoryPolicy}. Use ${maxmemoryPolicy.replace('lrm', 'lru')}, or switch to ${since.engine} ${since.version} or newer.`,
    };
  }
}

function* ioThreadRules({ ioThreads, resources }: RedisSettings & ResourceSettings): Generator<Violation> {
  const { cpu } = resources.redis.requests;
  if (!isWithin(ioThreads, 1, MAX_IO_THREADS)) {
    const problem = `'ioThreads' must be a whole number from 1 to ${MAX_IO_THREADS}`;
    yield violation(['ioThreads'], problem, ioThreads, 'Remove it to use only the main thread.');
  } else if (ioThreads > 1 && millicores(cpu) < ioThreads * 1000) {
    yield {
      path: ['ioThreads'],
      message: `'ioThreads' must not exceed the server's CPU request of ${cpu}, got ${ioThreads}. Set 'resources: { redis: { cpu: ${ioThreads} } }', or use fewer threads. Threads that wait for a CPU make the server slower than a single thread.`,
    };
  }
}

function* budgetRules(settings: RedisSettings & ResourceSettings, props: RedisProps): Generator<Violation> {
  const { maxmemory, memory } = settings;
  // If `memory` is too small, resourceRules reports that instead.
  if (bytes(memory) < MIN_MEMORY) return;
  const { min, max } = maxmemoryBounds(bytes(memory));
  if (maxmemory === undefined || (maxmemory >= min && maxmemory <= max)) {
    yield* backlogRules(settings, props);
    return;
  }
  const mebibytes = (amount: number) => `${Math.floor(amount / 2 ** 20)}Mi`;
  const why =
    maxmemory > max
      ? `With a higher value, a full server would be OOM-killed during a fork or a full sync. Besides the data, a server typically needs ${describeBudget(memoryBudget(bytes(memory)))}.`
      : 'With a lower value, the replication backlog and client buffers would leave too little room for data.';
  yield {
    path: ['maxmemory'],
    message: `'maxmemory' must be ${mebibytes(min + 2 ** 20 - 1)} to ${mebibytes(max)} with ${sizeText(bytes(memory))} of memory, got ${props.maxmemory} (${mebibytes(maxmemory)}). Remove it to use the default. ${why}`,
  };
}

/** Returns the directives that other props set, with their values. */
function chosenDirectives({ fsync, maxmemoryPolicy }: RedisSettings & PersistenceSettings): Record<string, string> {
  return {
    appendonly: fsync === 'none' ? 'no' : 'yes',
    ...(fsync !== 'none' && { appendfsync: fsync }),
    'maxmemory-policy': maxmemoryPolicy,
  };
}

function* directiveRules(
  name: string,
  value: DirectiveValue,
  chosen: Readonly<Record<string, string>>,
): Generator<Violation> {
  const path = ['redisConfig', name];
  const managedReason = whyManaged(name);
  const placeholder = firstPlaceholder(directiveTexts(value).join(' '));
  if (!/^[a-z][a-z0-9._-]*$/.test(name)) {
    yield violation(
      path,
      "'redisConfig' must contain lower-case directive names",
      name,
      'Write the name as in redis.conf.',
    );
  } else if (managedReason !== undefined) {
    if (directiveTexts(value).every((text) => repeatsFixedValue(name, text, chosen))) return;
    yield {
      path,
      message: `'redisConfig' must not set '${name}', which is managed for you. ${managedReason}`,
    };
  } else if (directiveTexts(value).some((text) => text === '' || /\p{Cc}/u.test(text))) {
    yield {
      path,
      message: `'redisConfig.${name}' must be a single, non-empty line, got ${describeValue(value)}. Write the value as in redis.conf. For an empty value, write '""'.`,
    };
  } else if (placeholder !== undefined) {
    yield {
      path,
      message: `'redisConfig.${name}' must not contain ${placeholder}, which the agent would read as a placeholder. Write '<' as \\x3c, inside double quotes.`,
    };
  } else if (name === 'maxclients' && directiveTexts(value).some((text) => Number(unquoted(text)) < MIN_MAXCLIENTS)) {
    yield {
      path,
      message: `'redisConfig.maxclients' must be at least ${MIN_MAXCLIENTS}, got ${describeValue(value)}. Raise it, or remove it. The topology's own connections count too.`,
    };
  } else if (name === 'rename-command') {
    for (const renamed of directiveTexts(value)) {
      if (hidesSwap(renamed)) {
        yield {
          path,
          message: `'redisConfig' must not give SWAPDB another name in 'rename-command', got '${renamed}'. Remove this entry, or disable the command with 'SWAPDB ""'. The relay must notice each swap.`,
        };
      }
      const needed = neededCommand(renamed);
      if (needed === undefined) continue;
      yield {
        path,
        message: `'redisConfig.rename-command' must not rename or disable ${needed}, got '${renamed}'. Remove this entry. The topology itself needs the command.`,
      };
    }
  }
}

function* moduleRules({ modules, engine, images }: RedisSettings & EngineSettings): Generator<Violation> {
  const unknown = modules.find((module) => !MODULE.test(module));
  if (unknown !== undefined) {
    const fix = "Put a module's options into 'redisConfig'.";
    yield violation(['modules'], `'modules' must contain only ${ALLOWED_MODULES}`, unknown, fix);
  }
  const bundled = modules.filter(isBundledModule);
  if (bundled.length > 0 && (engine.kind !== MODULES_SINCE.engine || !engine.isAtLeast(MODULES_SINCE.version))) {
    yield {
      path: ['modules'],
      message: `'modules' must contain only paths with ${engine.kind} ${engine.version} (${images.engine}), got ${bundled.join(', ')}. Use Redis ${MODULES_SINCE.version} or newer, or set 'images.redis' to an image with the module and list its absolute path. Older Redis images and Valkey images do not include these modules.`,
    };
  }
  if (new Set(modules.map(modulePath)).size < modules.length) {
    yield violation(['modules'], "'modules' must not contain duplicates", modules.join(', '), 'List each module once.');
  }
}
