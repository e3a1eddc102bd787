import { isMapping } from '../../constructs/schema/value-kind.js';
import { canonicalDirective, neededCommand, whyManaged } from '../../constructs/server/managed-directives.js';
import type { TopologyDraft } from './draft.js';
import { type ConversionRule, count, milliseconds, plainText, sets, wholeNumber } from './rules.js';

type Directive = readonly [name: string, value: string];

/**
 * Converts redis.conf directives or the equivalent command-line flags. If the topology file has a dedicated key for a
 * directive, that key is set. Directives that this library manages are reported as not converted. All others go to
 * `redisConfig`.
 */
export const redisConf: ConversionRule = (draft, value, key) => {
  const directives = directivesIn(value);
  if (directives === undefined)
    return "the value contains a template; set it by hand, as in 'redisConfig: { directive: value }'";
  for (const [name, text] of directives) {
    const sourceKey = isMapping(value) ? `${key}.${name}` : `${key} (${name})`;
    const reason = (ruleIn(SPECIAL_DIRECTIVES, canonicalDirective(name)) ?? passThrough(name))(draft, text, sourceKey);
    if (reason !== undefined) draft.refuse(sourceKey, reason);
  }
  return undefined;
};

/** Looks up a rule by name. Ignores inherited properties, because the user's file can contain `__proto__`. */
function ruleIn(rules: Readonly<Record<string, ConversionRule>>, name: string): ConversionRule | undefined {
  return Object.hasOwn(rules, name) ? rules[name] : undefined;
}

/** Parses directives from a mapping, a list or a multi-line string. Returns undefined if a line contains a template. */
function directivesIn(value: unknown): readonly Directive[] | undefined {
  if (isMapping(value)) {
    return Object.entries(value).map(([name, one]) => [name.toLowerCase(), plainText(one) ?? JSON.stringify(one)]);
  }
  const lines = (Array.isArray(value) ? value : String(value ?? '').split('\n')).map(plainText);
  if (lines.includes(undefined)) return undefined;
  return lines
    .map((line = '') => line.trim().replace(/^--/, ''))
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      const [name = '', ...rest] = line.split(/\s+/);
      return [name.toLowerCase(), rest.join(' ')];
    });
}

const REDIS_UNITS: Readonly<Record<string, number>> = {
  '': 1,
  ...{ k: 1e3, m: 1e6, g: 1e9 },
  ...{ kb: 2 ** 10, mb: 2 ** 20, gb: 2 ** 30 },
};

/** Parses a redis.conf size into bytes: `1k` is 1000 and `1kb` is 1024. Returns NaN if the size is invalid. */
function bytesInConf(text: string): number {
  const [, amount = '', unit = ''] = /^(\d+)([kmg]b?)?$/i.exec(text) ?? [];
  return amount === '' ? Number.NaN : Number(amount) * (REDIS_UNITS[unit.toLowerCase()] ?? Number.NaN);
}

const isYes = (value: unknown) => value === 'yes' || value === 'true';

const minReplicas = sets('writeSafety.minReplicasToWrite', (value) => wholeNumber(value) ?? 0);
const maxLag = sets('writeSafety.maxLag', (value) => `${wholeNumber(value) ?? 0}s`);

/** The conversion rules for special redis.conf directives. Most of them map to a dedicated topology key. */
const SPECIAL_DIRECTIVES: Readonly<Record<string, ConversionRule>> = {
  maxmemory(draft, value, key) {
    const bytes = bytesInConf(String(value));
    if (Number.isNaN(bytes)) return "the value is not a size; set 'maxmemory' to a size or a percentage of 'memory'";
    if (bytes === 0)
      return "0 (no limit) is not supported, because the server could be OOM-killed; the limit is derived from 'memory' instead";
    draft.put('$maxmemory', bytes, key);
    return undefined;
  },
  'maxmemory-policy': sets('maxmemoryPolicy', (value) => value),
  appendonly: sets('$appendOnly', isYes),
  appendfsync(draft, value, key) {
    if (value === 'no')
      return "the value 'no' is not supported; use 'everysec' to sync the append-only file every second, or 'always' to sync every write";
    draft.put('$fsync', value, key);
    return undefined;
  },
  save(draft, value, key) {
    const numbers = String(value).match(/\d+/g) ?? [];
    const pairs = numbers.flatMap((seconds, index) => (index % 2 === 0 ? [`${seconds} ${numbers[index + 1]}`] : []));
    // As in redis.conf, `save` lines accumulate, and an empty one clears the earlier ones.
    const before = pairs.length > 0 ? (draft.get<string[]>('$save') ?? []) : [];
    draft.extend('$save', [...before, ...pairs], key);
    return undefined;
  },
  'min-replicas-to-write': minReplicas,
  'min-replicas-max-lag': maxLag,
  'rename-command': (draft, value, key) => rename(draft, String(value), key),
};

/** Adds a `rename-command` line to the draft. If the command cannot be renamed, returns the reason instead. */
export function rename(draft: TopologyDraft, line: string, key: string): string | undefined {
  const needed = neededCommand(line);
  if (needed !== undefined)
    return `${needed} cannot be renamed or disabled, because the agent or the verification Job uses it`;
  const before = draft.get<string[]>('redisConfig.rename-command') ?? [];
  if (!before.includes(line)) draft.extend('redisConfig.rename-command', [...before, line], key);
  return undefined;
}

function passThrough(name: string): ConversionRule {
  return (draft, value, key) => {
    const managedReason = whyManaged(name);
    if (managedReason !== undefined) return managedReason;
    // The name becomes part of a dotted key path, so it must not contain a dot.
    if (!/^[a-z][a-z0-9_-]*$/.test(name))
      return 'The name has unexpected characters. If it is a Redis directive, add it to `redisConfig` by hand.';
    const text = String(value).replace(/^"([^"\s]+)"$/, '$1');
    if (text === '') return 'the directive has no value';
    draft.put(`redisConfig.${name}`, /^\d{1,15}$/.test(text) ? Number(text) : text, key);
    return undefined;
  };
}

/**
 * Converts sentinel.conf directives, with or without the `sentinel` prefix. Only the failover settings are supported.
 */
export const sentinelConf: ConversionRule = (draft, value, key) => {
  const directives = directivesIn(value);
  if (directives === undefined)
    return "the value contains a template; set it by hand, as in 'failover: { downAfter: 3s }'";
  for (const [first, rest] of directives) {
    const words = first === 'sentinel' ? rest.split(/\s+/) : [first, ...rest.split(/\s+/)];
    const name = words[0] ?? '';
    const sourceKey = isMapping(value) ? `${key}.${name}` : `${key} (${name})`;
    const rule = ruleIn(SENTINEL_DIRECTIVES, name);
    const reason = rule
      ? rule(draft, words.at(-1), sourceKey)
      : 'not supported: the agent generates the Sentinel configuration';
    if (reason !== undefined) draft.refuse(sourceKey, reason);
  }
  return undefined;
};

const SENTINEL_DIRECTIVES: Readonly<Record<string, ConversionRule>> = {
  'down-after-milliseconds': milliseconds('failover.downAfter'),
  'failover-timeout': milliseconds('failover.failoverTimeout'),
  'parallel-syncs': count('failover.parallelSyncs'),
};

/** Converts a list or a comma-separated string of disabled commands to `rename-command` lines. */
export const disabledCommands: ConversionRule = (draft, value, key) => {
  const commands = (Array.isArray(value) ? value : String(value).split(',')).map((one) => String(one).trim());
  for (const command of commands.filter((one) => one !== '')) {
    const reason = rename(draft, `${command} ""`, key);
    if (reason !== undefined) draft.refuse(`${key} (${command})`, reason);
  }
  return undefined;
};
