// The key and channels that agents use on the servers. The agent's ACL user is granted exactly these.

/**
 * The key through which a master records its position. An append-only file has no replication offset, so the master's agent
 * writes its epoch and offset to this key in every second that had writes. The mark reaches every server's file at the same
 * place, and the bytes after it are identical. The newest mark and the number of bytes after it show which file has the most data.
 */
export const MARK_KEY = 'redis-sentinel:agent:mark';

/** An agent publishes here before WAIT, to find out how many replicas acknowledge. */
export const CONFIRM_CHANNEL = 'agent:confirm';

/** A master announces each renewal of its lease to its replicas here. The message is its address. */
export const LEASE_CHANNEL = 'agent:lease';
