import { isAtLeast } from '../versions/version.js';
import type { EngineKind } from './engine.js';

interface Since {
  readonly engine: EngineKind;
  readonly version: string;
}

/**
 * Directives of redis.conf, or values of one, that only some servers know, or are safe with: since which version of which
 * engine.
 */
const SINCE: Readonly<Record<string, Since>> = {
  'maxmemory-policy allkeys-lrm': { engine: 'redis', version: '8.6.0' },
  'maxmemory-policy volatile-lrm': { engine: 'redis', version: '8.6.0' },
  'repl-rdb-channel': { engine: 'redis', version: '8.0.0' },
  'replica-full-sync-buffer-limit': { engine: 'redis', version: '8.0.0' },
  // Valkey knows it since 8.0, but there the second connection of a replica announces the pod's own address and not the
  // Service's, and Sentinel takes it for one more replica, which it may promote (valkey#2338; seen with 8.1.1). Fixed in 9.1.0;
  // there a full copy with a hash whose fields expire never ends (valkey#4103), which is fixed in 9.1.1.
  'dual-channel-replication-enabled': { engine: 'valkey', version: '9.1.1' },
};

/** Which servers take the directive; undefined: all do. @param directive its name, or the line that gives it a value */
export function takenSince(directive: string): Since | undefined {
  return SINCE[directive];
}

/** Whether that server takes the directive, and is healthy with it. @param directive its name, or the line that gives it a value */
export function takes(directive: string, engine: EngineKind, version: string): boolean {
  const since = takenSince(directive);
  return !since || (since.engine === engine && isAtLeast(version, since.version));
}

/**
 * The configuration without the directives that this server does not take. The version in a manifest is what the image is
 * said to be; this is for who asks the server itself (an own image, another engine in a rehearsal): it would refuse to start.
 */
export function withoutUnknown(configuration: string, engine: EngineKind, version: string): string {
  const lines = configuration.split('\n');
  const isTaken = (line: string) => [line, line.split(' ', 1).join()].every((each) => takes(each, engine, version));
  return lines.filter(isTaken).join('\n');
}
