// The key and channels that agents use on the servers. The agent's ACL user is granted exactly these.

/**
 * The prefix of every key and channel that this project uses on a server, so that one filter excludes them all. Function
 * names allow neither `-` nor `:`, so they start with `redis_sentinel_`.
 */
export const RESERVED_PREFIX = 'redis-sentinel:';

/**
 * The key in which the master's agent records the replication position. It is needed to compare the servers'
 * append-only files (AOFs), which contain no replication offset.
 *
 * While clients write, the agent stores the epoch and offset in this key once a second. Each such write (a stamp) is
 * replicated, so the AOF with the newest stamp has the most data. If AOFs tie, the bytes after that stamp decide.
 *
 * This key and the fields `mark`, `sourceMark` and `markId` are stored or sent between pods, so their names cannot change.
 */
export const STAMP_KEY = `${RESERVED_PREFIX}agent:mark`;

/** The channel of the relay's empty messages. `WAIT` after such a message counts only the replicas that have received it. */
export const CONFIRM_CHANNEL = `${RESERVED_PREFIX}agent:confirm`;
