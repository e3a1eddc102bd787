// The key and channels that agents use on the servers. The agent's ACL user is granted exactly these.

/**
 * The key in which the master's agent records the replication position, because an append-only file (AOF) has no
 * replication offset.
 *
 * In every second that had writes, the agent writes the epoch and offset to this key. Such a write is called a mark.
 * Replication puts each mark at the same place in every server's AOF, followed by the same bytes. The AOF with the
 * newest mark, and the most bytes after that mark, therefore has the most data.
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
