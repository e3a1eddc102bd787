import type { ServerInfo } from '../../src/programs/agent/state/observed-state.js';
import type { WriteReply } from './ledger.js';
import type { SimulatedServer } from './server.js';
import { SHUTDOWN_TIMEOUT } from './setting.js';

/** The default size of a write in the replication stream and the append-only file. */
const WRITE_BYTES = 60;
/**
 * The size of a stamp. A stamp is the transaction with which an agent records the epoch and offset in the append-only
 * file: it writes both to a key, and then deletes the key.
 */
const STAMP_BYTES = 140;
/** How many bytes of a stamp come after the epoch and offset. */
const AFTER_STAMP_BYTES = 59;
const STAMP_CHANGES = 2;

/** Handles a client's write, followed by `WAIT replicas timeout` unless `replicas` is 0. */
export function handleWrite(
  server: SimulatedServer,
  client: number,
  write: number,
  replicas: number,
  timeout: number,
  reply: (reply: WriteReply) => void,
): void {
  const error = refusalOf(server);
  if (error !== undefined) {
    reply({ kind: 'error', error });
    return;
  }
  if (server.isPaused) {
    server.pauses.hold(() => handleWrite(server, client, write, replicas, timeout, reply), client);
    return;
  }
  const { writeBytes = WRITE_BYTES } = server.world.setting;
  server.offset += writeBytes;
  const index = server.branch.append(server.offset, writeBytes);
  server.count = index + 1;
  server.world.ledger.accepted(server, write, server.branch, index);
  server.world.checks.accepted(server);
  server.changed(1);
  if (replicas === 0) {
    reply({ kind: 'ok', confirmed: 0 });
    return;
  }
  server.feed.wait(server.offset, replicas, timeout, (confirmed) =>
    reply(confirmed < 0 ? { kind: 'error', error: 'UNBLOCKED' } : { kind: 'ok', confirmed }),
  );
}

/** Returns the error with which the server would refuse a write, if any. */
function refusalOf(server: SimulatedServer): 'LOADING' | 'READONLY' | 'NOREPLICAS' | 'MISCONF' | undefined {
  if (server.loading) return 'LOADING';
  if (server.role !== 'master') return 'READONLY';
  if (server.file.failing) return 'MISCONF';
  const { minReplicas, maxLag } = server.world.engineOf(server.host);
  const lacksReplicas = minReplicas > 0 && maxLag > 0 && server.feed.good < minReplicas;
  return lacksReplicas ? 'NOREPLICAS' : undefined;
}

/**
 * Handles the write with which an agent records the epoch and offset in the append-only file. The server can refuse or
 * delay this write like any other.
 */
export function stamp(server: SimulatedServer, epoch: number, offset: number, reply: (done: boolean) => void): void {
  if (refusalOf(server) !== undefined) {
    reply(false);
    return;
  }
  if (server.isPaused) {
    server.pauses.hold(() => stamp(server, epoch, offset, reply));
    return;
  }
  server.offset += STAMP_BYTES;
  server.branch.appendStamp({ epoch, offset, after: AFTER_STAMP_BYTES }, server.offset, STAMP_BYTES);
  server.count = server.branch.ends.length;
  server.changed(STAMP_CHANGES, true);
  reply(true);
}

/** Returns the server's INFO, as an agent parses it. */
export function infoOf(server: SimulatedServer): ServerInfo {
  const { link, feed } = server;
  const seconds = Math.floor(server.now / 1000);
  const isMaster = server.role === 'master';
  return {
    role: server.role,
    loading: server.loading,
    offset: isMaster ? server.offset : server.replicaOffset,
    priority: isMaster ? -1 : server.priority,
    master: link.master?.address ?? '',
    linkUp: link.state === 'up',
    syncing: link.state === 'copying' || link.state === 'loading',
    heardMs: isMaster ? 0 : link.heardMs,
    linkDownMs: link.downMs < 0 ? Number.POSITIVE_INFINITY : link.downMs,
    replicas: feed.slots
      .map((slot) => ({
        address: slot.replica.address,
        offset: slot.ack,
        lagMs: slot.state === 'online' ? 1000 * (seconds - Math.floor(slot.ackAt / 1000)) : 0,
        online: slot.state === 'online',
      }))
      .concat(server.world.hostileClient?.replicasOf(server) ?? []),
    fullSyncs: feed.fullSyncs,
    changes: server.changes,
    rewriting: server.file.rewriting,
    replicationId: `${server.branch.id}`,
    streamOffset: server.hasBacklog ? server.offset : undefined,
    previousId: server.previous && `${server.previous.replicationId}`,
    backlogStart: server.hasBacklog ? server.backlogStart + 1 : undefined,
    isOnDisk: !server.file.rewriting && !server.file.isSkipped,
    hasStoppedAof: server.file.isSkipped,
  };
}

/**
 * Handles SIGTERM. A master pauses writes and waits for its replicas to catch up. In either role, the server also waits
 * until an AOF rewrite after a full sync has finished.
 */
export function shutDown(server: SimulatedServer): void {
  const { pauses } = server;
  if (!server.alive || pauses.untilExit) return;
  pauses.untilExit = server.role === 'master' && !server.loading;
  if (pauses.untilExit) server.receive(() => server.feed.wait(server.offset, server.feed.slots.length, 0, () => {}));
  const until = server.now + SHUTDOWN_TIMEOUT;
  const { life } = server;
  const check = () => {
    const waits = pauses.untilExit && !server.feed.inSync && server.now < until;
    const { rewriting, onSnapshot } = server.file;
    if (rewriting || waits || server.stopped) server.later(20, life, check);
    else if (onSnapshot && !server.loading) server.file.saveAndExit(onSnapshot);
    else server.end();
  };
  check();
}

/** Handles a Sentinel's `SLAVEOF`, which also disconnects the server's clients. `durable` denies it. */
export function slaveof(server: SimulatedServer, master: SimulatedServer | undefined): void {
  if (!server.world.setting.policy.isDurable && server.follow(master)) server.dropClients();
}
