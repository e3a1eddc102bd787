const namesIn = (...lines: readonly string[]) => lines.flatMap((line) => line.split(' '));

/** The commands that the agent, the relay, the Sentinels and the Jobs send or must recognize. */
const SENT_COMMANDS = namesIn(
  'acl auth bgsave client command config debug del dump echo eval exec failover function get hello info latency memory',
  'mget multi pexpiretime pfcount ping psync publish replconf replicaof role scan script select set shutdown slaveof',
  'spublish subscribe sync time ttl wait waitaof',
);

/**
 * The commands that a server writes to its AOF and its replicas instead of others, such as `PEXPIREAT` for `EXPIRE`. It
 * uses their original names, so neither a replica nor a restarted server could run them after a renaming.
 */
const PROPAGATED_COMMANDS = namesIn(
  'hdel hpexpireat hset hsetex lmove lpop persist pexpireat rpop rpoplpush srem unlink xclaim xgroup',
  'zadd zpopmax zpopmin',
);

/** Returns the command that a `rename-command` value would rename, or undefined if a topology works without it. */
export function neededCommand(renamed: string): string | undefined {
  const [command = ''] = wordsOf(renamed);
  return [...SENT_COMMANDS, ...PROPAGATED_COMMANDS].includes(command) ? command.toUpperCase() : undefined;
}

/** Whether a `rename-command` value keeps `SWAPDB` under another name, which would hide it from the relay. */
export function hidesSwap(renamed: string): boolean {
  const [command, newName] = wordsOf(renamed);
  return command === 'swapdb' && !!newName;
}

function wordsOf(renamed: string): string[] {
  // Any part of a word in redis.conf can be quoted, and can then contain escapes.
  return renamed
    .trim()
    .replace(/\\x([0-9a-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))
    .replace(/["'\\]/g, '')
    .toLowerCase()
    .split(/\s+/);
}
