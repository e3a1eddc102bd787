// The key and channels that agents use on the servers. The agent's ACL user is granted exactly these.

/**
 * The key in which the master's agent records the replication position, because an append-only file has no replication
 * offset.
 *
 * In every second that had writes, the agent writes the epoch and offset to this key. Such a write is called a mark. It
 * is replicated to the same place in every server's file, and the bytes after it are identical too. The file with the
 * newest mark and the most bytes after it therefore has the most data.
 */
export const MARK_KEY = 'redis-sentinel:agent:mark';

/**
 * The channel on which an agent publishes before it sends `WAIT`, to count the replicas that acknowledge the master.
 */
export const CONFIRM_CHANNEL = 'agent:confirm';

/**
 * The channel on which the replicas are notified each time the master's lease (its permission to accept writes) is
 * renewed. The message is the master's address.
 */
export const LEASE_CHANNEL = 'agent:lease';
