// The key and channels that agents use on the servers. The agent's ACL user is granted exactly these.

/**
 * The key in which the master's agent records the replication position. It is needed to compare the servers'
 * append-only files (AOFs), which contain no replication offset.
 *
 * In every second that had writes, the agent writes the epoch and offset to this key. Such a write is called a mark.
 * Marks are replicated like all other writes, so the AOF with the newest mark has the most data. If several AOFs have
 * that mark, the one with the most bytes after it wins.
 */
export const MARK_KEY = 'redis-sentinel:agent:mark';

/**
 * The channel on which an agent publishes a message before it sends `WAIT`. The reply to `WAIT` is then the number of
 * replicas that have received that message from the master.
 */
export const CONFIRM_CHANNEL = 'agent:confirm';

/**
 * The channel on which the replicas are notified each time the master's lease (its permission to accept writes) is
 * renewed. The message is the master's address.
 */
export const LEASE_CHANNEL = 'agent:lease';
