import { DEFRAGMENTATION_SINCE } from '../../contract/engine/directives.js';
import { isAtLeast } from '../../contract/versions/version.js';
import { nearest } from '../schema/nearest.js';
import { canonicalDirective, knownDirectives, whyManaged } from '../server/managed-directives.js';
import { expressionOf } from './props/backup.js';
import { resolveProfile } from './props/profile.js';
import { SINGLE_SERVER_WARNING } from './props/single-server.js';
import type { RedisSentinelProps } from './props.js';

/** Returns a message for each combination of props that is valid, but is unlikely to work as intended. */
export function topologyWarnings(props: RedisSentinelProps): string[] {
  const rules = [singleServer, unknownDirectives, unsafeDefragmentation, evictedWrites, crowdedSchedules];
  return rules.flatMap((rule) => [...rule(props)]);
}

function* singleServer({ servers }: RedisSentinelProps): Generator<string> {
  if (servers === 1) yield SINGLE_SERVER_WARNING;
}

/** Matches the directives of modules: `NAME.option`, or a prefix of the modules that Redis 8 includes. */
const MODULE_DIRECTIVE = /\.|^(search|ts|bf|cf|vset)-/;

function* unknownDirectives({ redisConfig = {}, engine }: RedisSentinelProps): Generator<string> {
  const kind = engine?.kind ?? 'redis';
  const known = knownDirectives(kind);
  for (const name of Object.keys(redisConfig)) {
    if (known.includes(canonicalDirective(name)) || whyManaged(name) || MODULE_DIRECTIVE.test(name)) continue;
    const suggestion = nearest(name, known);
    const fix = suggestion ? `Did you mean ${suggestion}?` : 'Check it with `cdkrs rehearse`.';
    yield `redisConfig.${name} is not a known directive of ${kind}. ${fix} A server does not start with an unknown directive.`;
  }
}

function* unsafeDefragmentation({ redisConfig = {}, engine, ioThreads = 1 }: RedisSentinelProps): Generator<string> {
  if (!['true', 'yes'].includes(String(redisConfig.activedefrag))) return;
  const { kind = 'redis', version } = engine ?? {};
  const since = DEFRAGMENTATION_SINCE[kind];
  const fix = 'Remove it, because the agent turns defragmentation on if that is safe.';
  if (version !== undefined && !isAtLeast(version, since))
    yield `redisConfig.activedefrag can crash ${kind} before ${since}. ${fix}`;
  else if (kind === 'redis' && ioThreads > 1) yield `redisConfig.activedefrag can crash redis with ioThreads. ${fix}`;
}

function* evictedWrites(props: RedisSentinelProps): Generator<string> {
  const { maxmemoryPolicy = 'noeviction' } = props;
  const { name, isDurable } = resolveProfile(props).profile.values;
  if (maxmemoryPolicy === 'noeviction' || !isDurable) return;
  yield `With \`maxmemoryPolicy: ${maxmemoryPolicy}\`, a full server deletes keys whose writes \`profile: ${name}\` has confirmed. Remove maxmemoryPolicy, or keep data that may be evicted in a separate topology with \`profile: cache\`.`;
}

/** Matches a cron expression whose minute field was probably meant to be 0, such as `* 3 * * *`. */
const REPEATS_WITHIN_HOUR = /^((\*|\*\/1|0-59) |\*\/\d+ \d+ )/;

function* crowdedSchedules({ backup }: RedisSentinelProps): Generator<string> {
  for (const key of ['schedule', 'restoreTest'] as const) {
    const schedule = expressionOf(backup?.[key] ?? '');
    if (!REPEATS_WITHIN_HOUR.test(schedule)) continue;
    yield `backup.${key} '${schedule}' runs many times within an hour, because its first field is the minute. For one run, write '${schedule.replace(/^\S+/, '0')}'.`;
  }
}

/** The current UTC date as YYYY-MM-DD. `SOURCE_DATE_EPOCH` overrides it, for reproducible builds. */
export function today({ SOURCE_DATE_EPOCH: epoch } = process.env): string {
  return new Date(epoch ? Number(epoch) * 1000 : Date.now()).toISOString().slice(0, 10);
}
