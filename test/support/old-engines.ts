import { spawnSync } from 'node:child_process';
import { type EngineKind, OLDEST_DURABLE_VERSION, OLDEST_VERSION } from '../../src/contract/engine/engine.js';
import { isAtLeast, versionIn } from '../../src/contract/versions/version.js';

/** The first version with `SENTINEL DEBUG`. It is not supported, but rehearsals work with it, and Debian 12 has it. */
const OLDEST_WORKING_REDIS = '7.0';

/** Returns the version of a server program, or undefined if it is not installed. */
export function versionOf(program: string): string | undefined {
  return versionIn(spawnSync(program, ['--version'], { encoding: 'utf8' }).stdout ?? '');
}

/**
 * Returns what a version lacks for a test, or undefined if the test can run.
 * @param usesRelay whether the test uses the `durable` profile or its relay
 */
export function limitOf(kind: EngineKind, version: string, usesRelay = false): string | undefined {
  const name = `${kind}-server ${version}`;
  if (kind === 'valkey') {
    if (isAtLeast(version, OLDEST_VERSION.valkey)) return undefined;
    return `${name} is not supported, and its WAITAOF hangs after SPUBLISH. Tests of Valkey need ${OLDEST_VERSION.valkey}.`;
  }
  if (!isAtLeast(version, OLDEST_WORKING_REDIS)) {
    return `${name} lacks SENTINEL DEBUG and multi-part AOF. Tests with real servers need ${OLDEST_WORKING_REDIS}.`;
  }
  // Redis 7.0 has no WAITAOF, which rehearsals and tests emulate.
  const hangs = isAtLeast(version, '7.2') && !isAtLeast(version, OLDEST_DURABLE_VERSION.redis);
  if (!usesRelay || !hangs) return undefined;
  return `In ${name}, WAITAOF hangs after SPUBLISH. Tests of the durable profile need ${OLDEST_DURABLE_VERSION.redis}.`;
}

/** Returns a sentence for each engine on the PATH that is too old for some tests. */
export function installedLimits(): string[] {
  return (['redis', 'valkey'] as const).flatMap((kind) => {
    const version = versionOf(`${kind}-server`);
    return (version && limitOf(kind, version, true)) ?? [];
  });
}
