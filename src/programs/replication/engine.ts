import type { Info } from '../../redis/info.js';
import { TYPE } from './rdb/format.js';

export interface EngineRelease {
  /** The engine and its version for messages, for example `Redis 7.2.4`. */
  readonly name: string;
  readonly family: 'redis' | 'valkey';
  readonly version: string;
}

/** A running server's engine and version, and the modules and data formats that it supports. */
export interface RunningEngine extends EngineRelease {
  readonly modules: readonly string[];
  /** The newest RDB version that the server is known to load. */
  readonly rdbVersion: number;
  /** The highest number of an RDB value type that the server is known to load, in Redis' numbering. */
  readonly newestType: number;
  readonly hasFieldTtls: boolean;
}

/** Thrown if the target cannot hold a value, or cannot run a command. The message names the key or the module. */
export class Untranslatable extends Error {
  constructor(
    message: string,
    readonly key?: Buffer,
  ) {
    super(message);
  }
}

/**
 * The RDB versions at which Redis and Valkey diverge. Both engines use the same versions up to 11. After that, Redis
 * continues with 12, and Valkey with 80.
 */
export const RDB_VERSION = { fork: 11, valkey: 80 } as const;

/**
 * The formats of each release, newest first. The sources are `rdb.h` of 7.0, 7.2 and 7.4, and dumps from Redis 8.6.3
 * and 8.8.0. Format 13 first appeared in 8.6 (redis/redis#14819).
 */
const FORMATS = {
  redis: [
    { since: '8.8', rdbVersion: 14, newestType: TYPE.stream5, hasFieldTtls: true },
    { since: '8.6', rdbVersion: 13, newestType: TYPE.stream4, hasFieldTtls: true },
    { since: '7.4', rdbVersion: 12, newestType: TYPE.hashListpackWithTtls, hasFieldTtls: true },
    { since: '7.2', rdbVersion: 11, newestType: TYPE.stream3, hasFieldTtls: false },
    { since: '7.0', rdbVersion: 10, newestType: TYPE.stream2, hasFieldTtls: false },
  ],
  valkey: [
    { since: '9.0', rdbVersion: RDB_VERSION.valkey, newestType: TYPE.stream3, hasFieldTtls: true },
    { since: '7.2', rdbVersion: RDB_VERSION.fork, newestType: TYPE.stream3, hasFieldTtls: false },
  ],
};
/** The releases after the newest ones in which the formats have been checked. Any release can change its format. */
const UNKNOWN_SINCE = { redis: '8.9', valkey: '9.2' };
const OLDEST_FORMAT = { rdbVersion: 9, newestType: TYPE.stream, hasFieldTtls: false };

/**
 * Identifies the engine and its version from the version fields in `INFO` or in a dump. `valkeyVersion` takes
 * precedence, because Valkey also reports a Redis version for old clients.
 */
export function releaseOf(redisVersion: string, valkeyVersion?: string): EngineRelease {
  return valkeyVersion === undefined
    ? { name: `Redis ${redisVersion}`, family: 'redis', version: redisVersion }
    : { name: `Valkey ${valkeyVersion}`, family: 'valkey', version: valkeyVersion };
}

/**
 * Returns a server's engine, version, modules and supported data formats.
 * @param info the result of `queryInfo`
 */
export function engineOf(info: Info): RunningEngine {
  const release = releaseOf(info.get('redis_version') ?? '0.0', info.get('valkey_version'));
  const { rdbVersion, newestType, hasFieldTtls } = formatOf(release);
  // Valkey lists its built-in scripting engine as a module.
  const modules = (info.get('modules') ?? '').split(',').filter((name) => name !== '' && name !== 'lua');
  return { ...release, modules, rdbVersion, newestType, hasFieldTtls };
}

function formatOf(release: EngineRelease) {
  return FORMATS[release.family].find(({ since }) => isAtLeast(release, since)) ?? OLDEST_FORMAT;
}

/** Whether the release is too new for this program to know its formats. Only the engine can then judge a file. */
export function hasUnknownFormats(release: EngineRelease): boolean {
  return isAtLeast(release, UNKNOWN_SINCE[release.family]);
}

/** Returns the newest RDB version that a release is known to load. */
export function newestRdbVersion(release: EngineRelease): number {
  return formatOf(release).rdbVersion;
}

/**
 * Whether a release has at least the given version. Patch versions are ignored, because they do not change formats or
 * commands.
 */
export function isAtLeast(release: EngineRelease, version: string): boolean {
  const [major = 0, minor = 0] = release.version.split('.').map(Number);
  const [neededMajor = 0, neededMinor = 0] = version.split('.').map(Number);
  return major > neededMajor || (major === neededMajor && minor >= neededMinor);
}

/** Whether the target is the same engine as the source, in the same or a newer version. */
export function isSameOrNewer(source: EngineRelease, target: EngineRelease): boolean {
  return source.family === target.family && isAtLeast(target, source.version);
}

/** Whether the target loads dumps and DUMP payloads of this RDB version. */
export function readsRdbVersion(target: RunningEngine, version: number): boolean {
  const isForeign = target.family === 'valkey' && version > RDB_VERSION.fork && version < RDB_VERSION.valkey;
  return !isForeign && version <= target.rdbVersion;
}

/** Whether the target supports every command that the source can replicate, so that no command needs translation. */
export function sameDialect(source: EngineRelease, target: EngineRelease): boolean {
  if (source.family === target.family) return isSameOrNewer(source, target);
  return source.family === 'redis' ? !isAtLeast(source, '7.3') : !isAtLeast(source, '8.1') && isAtLeast(target, '7.2');
}
