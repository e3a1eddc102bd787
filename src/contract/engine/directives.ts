import { isAtLeast } from '../versions/version.js';
import type { EngineKind } from './engine.js';

interface Since {
  /** The only engine with the directive. @default - both engines have it */
  readonly engine?: EngineKind;
  readonly version: string;
}

/**
 * Lists the directives that only some servers support, each with the engine and minimum version that it requires. A key
 * is a directive's name, optionally followed by a value.
 *
 * A test requires that an engine which the checks install has each of them. Otherwise only users would run the directive.
 */
export const DIRECTIVES_SINCE: Readonly<Record<string, Since>> = {
  'hide-user-data-from-log': { version: '7.4.0' },
  'maxmemory-policy allkeys-lrm': { engine: 'redis', version: '8.6.0' },
  'maxmemory-policy volatile-lrm': { engine: 'redis', version: '8.6.0' },
  'repl-rdb-channel': { engine: 'redis', version: '8.0.0' },
  'replica-full-sync-buffer-limit': { engine: 'redis', version: '8.0.0' },
};

/**
 * The first versions in which the agent turns on active defragmentation. It could crash older versions of Redis during a
 * full sync, a long script or with pub/sub channels (redis#14267, #14319, #14323 and #14330), and older versions of Valkey
 * with very large values (valkey#2353).
 */
export const DEFRAGMENTATION_SINCE: Readonly<Record<EngineKind, string>> = { redis: '8.2.2', valkey: '8.1.4' };

/**
 * Returns the engine and minimum version that a directive requires, or undefined if all servers support it.
 * @param directive the directive's name, or a line with its name and value
 */
export function supportedSince(directive: string): Since | undefined {
  return DIRECTIVES_SINCE[directive];
}

/**
 * Whether this engine and version recognize the directive and can use it safely.
 * @param directive the directive's name, or a line with its name and value
 */
export function supports(directive: string, engine: EngineKind, version: string): boolean {
  const since = supportedSince(directive);
  return !since || ((since.engine ?? engine) === engine && isAtLeast(version, since.version));
}

/**
 * Removes the directives that this engine and version do not support, because the server would refuse to start. Pass
 * the server's actual version. With a custom image or in a local run, it can differ from the version in the manifests.
 */
export function withoutUnknown(configuration: string, engine: EngineKind, version: string): string {
  const lines = configuration.split('\n');
  const isSupported = (line: string) =>
    [line, line.split(' ', 1).join()].every((each) => supports(each, engine, version));
  return lines.filter(isSupported).join('\n');
}
