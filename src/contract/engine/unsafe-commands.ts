// The commands with which some versions of Redis lose acknowledged data. Applications may not send them by default.
// docs/guarantees.md lists the bugs, and test/integration/engines/every-write.test.ts finds them.

import { isAtLeast } from '../versions/version.js';
import type { Engine } from './engine.js';

/**
 * A command that can lose data on some versions of Redis.
 * @useDeclaredType
 */
export type UnsafeCommand = (typeof UNSAFE_COMMANDS)[number];

export const UNSAFE_COMMANDS = ['vadd', 'xdel', 'xdelex', 'xackdel'] as const;

/** Returns the commands, apart from `FIELD_TTL_COMMANDS`, that can lose data on this engine. */
export function unsafeCommandsOf(engine: Engine): UnsafeCommand[] {
  if (engine.kind !== 'redis') return [];
  // An update of an element is neither replicated nor logged, and the option CAS crashes a server that loads its files.
  const vectors: UnsafeCommand[] = engine.isAtLeast('8.0') ? ['vadd'] : [];
  // A later trim can leave a node with only deleted entries, which these versions save but cannot load (redis#15815).
  const canLeaveEmptyNode = engine.isAtLeast('8.8') && !engine.isAtLeast('8.12');
  return canLeaveEmptyNode ? [...vectors, 'xdel', 'xdelex', 'xackdel'] : vectors;
}

/** The commands that can give a hash field a TTL, each with the first version of Redis that has it. */
export const FIELD_TTL_COMMANDS: Readonly<Record<string, string>> = {
  hexpire: '7.4.0',
  hexpireat: '7.4.0',
  hpexpire: '7.4.0',
  hpexpireat: '7.4.0',
  hsetex: '8.0.0',
  hgetex: '8.0.0',
};

/**
 * Removes the rules that deny one of `FIELD_TTL_COMMANDS` if this version lacks that command, because the server would
 * refuse to start. Pass the server's actual version.
 * @param userLine a `user` directive
 */
export function withoutUnknownDenials(userLine: string, version: string): string {
  return userLine.replace(/ -(h[a-z]+)(?= |$)/g, (rule, command: string) =>
    isAtLeast(version, FIELD_TTL_COMMANDS[command] ?? version) ? rule : '',
  );
}
