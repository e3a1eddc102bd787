import type { MoverEvent } from '../../contract/mover.js';
import type { Endpoint } from '../../redis/endpoint.js';
import type { Position } from '../replication/replication.js';
import type { Logger } from '../runtime/log.js';
import type { Following } from './follower.js';
import { closing, type Hold, watching, whyNotClosable } from './hold.js';
import { BECOME_INDEPENDENT, MARKER, markerText } from './marker.js';
import { unlessWithheld } from './refusal.js';
import { sendAwayWriters } from './send-away.js';
import { once, Server, type Side } from './side.js';
import { isClosed, reopen } from './write-access.js';

export interface CutChoices {
  /** A person has stopped all that writes; that is verified, and nothing is paused. @default false */
  readonly areWritersStopped?: boolean;
}

export interface Cut extends CutChoices {
  /** Who takes writes until now. */
  readonly from: Side;
  /** Who does afterwards. */
  readonly to: Side;
  /** What keeps `to` in step. */
  readonly follower: Following;
  /** Told each step as it is done. */
  readonly log: Logger<MoverEvent>;
}

/** For what was written until the pause, ms. */
const CATCH_UP_MS = 1500;
/** The same where no pause runs out, ms. */
export const UNHURRIED_MS = 15_000;
/** For a replica to confirm a marker, ms. */
const CONFIRM_MS = 500;
/** More than that is not caught up with in a moment, bytes. */
const MAX_BEHIND = 8 * 1024 * 1024;

/** It did not come to the cut, and all is as it was before. */
export class NotYet extends Error {}

/** What speaks against it now; nothing is changed. */
export async function obstacles({ from, to, follower, areWritersStopped }: Omit<Cut, 'log'>): Promise<string[]> {
  const found: string[] = [];
  const { phase, keys, written, keysBehind } = follower.progress;
  if (phase !== 'following' || !written) found.push(`the data are still being copied (${keys} keys so far)`);
  await from.onMaster(async (old) => {
    const behind = Number((await old.info('replication')).get('master_repl_offset')) - (written?.offset ?? 0);
    if (written && keysBehind === undefined && behind > MAX_BEHIND) found.push(`${to.name} is ${behind} bytes behind`);
    const why = areWritersStopped ? undefined : await whyNotClosable(old);
    if (why === undefined) return;
    found.push(
      `${from.name} cannot be closed to writes, as ${why}: stop all that writes there, and add --writers-stopped`,
    );
  });
  const info = await to.onMaster((heir) => heir.info('replication'));
  if (to.hasSentinels && Number(info.get('connected_slaves')) === 0) found.push(`${to.name} has no replica in step`);
  return found;
}

/**
 * Moves the place at which is written from one side to the other, and loses nothing. Until `from` is closed and `to` has all
 * of its writes, a failure undoes the cut. After that it is completed, also without `from`.
 *
 * @returns whether `from` has noted that it follows from now on
 * @throws NotYet - and the old side goes on
 */
export async function cutOver(cut: Cut): Promise<boolean> {
  const { from, to, log } = cut;
  const writer = await writerOf(to);
  const servers = await from.servers();
  const [old] = servers as [Server];
  const heir = Server.at(writer);
  const hold = cut.areWritersStopped ? watching(old) : closing(from, servers);
  try {
    const { began, place } = await prepare(cut, hold, old, heir).catch(async (error: Error) => {
      await hold.undo();
      throw new NotYet(`${error.message}; ${from.name} takes writes as before`);
    });
    // No undoing from here on: a marker whose answer is lost may be there all the same.
    const failure = await mark(hold, place, servers.length > 1).catch((error: Error) => error);
    await leave(to, writer);
    // Goes on by itself.
    void sendAwayWriters(from).catch(() => {});
    const pausedMs = Math.round(performance.now() - began);
    const message = `${heir.address} takes writes: nobody could write for ${pausedMs} ms`;
    log({ event: 'writes-moved', master: heir.address, pausedMs, message });
    // The replicas last, as one that is away is waited for.
    await open(to).catch(() => {});
    if (failure) {
      log({
        event: 'progress',
        message: `${from.name} has failed meanwhile, and will follow when it is back: ${failure.message}`,
      });
      return false;
    }
    log({
      event: 'progress',
      message: await counted(old, cut).catch((error: Error) => `the keys were not counted: ${error.message}`),
    });
    // Where there are only snapshots, the marker is in none yet; a server that is started again must not forget it.
    await old.ask('BGSAVE').catch(() => {});
    return true;
  } finally {
    for (const server of [...servers, heir]) server.close();
  }
}

/** All that can be undone. @returns since when nobody writes, and where in its own history the heir has all */
async function prepare({ to, follower, areWritersStopped, log }: Cut, hold: Hold, old: Server, heir: Server) {
  const began = await hold.begin(() => caughtUp(old, follower, areWritersStopped ? UNHURRIED_MS : CATCH_UP_MS), log);
  const { written } = follower.progress;
  follower.stop();
  if (!written) throw new NotYet('it has ended');
  // In one go, so that what follows begins in the database that the marker is in.
  const [, info] = await Promise.all([
    heir.ask('SET', MARKER, markerText({ ...written, isOpening: true })),
    heir.info('replication'),
  ]);
  // Else a failover there would lose what the old side's replicas had confirmed.
  if (to.hasSentinels && (await heir.ask('WAIT', '1', String(CONFIRM_MS))) === 0) {
    throw new NotYet(`no replica of ${to.name} had all within ${CONFIRM_MS} ms`);
  }
  const offset = Number(info.get('master_repl_offset') ?? 0);
  return { began, place: { history: String(info.get('master_replid')), offset, database: 0 } };
}

/** Notes on the side that is left that it follows from that place on. */
async function mark(hold: Hold, place: Position, hasReplicas: boolean): Promise<void> {
  await hold.release();
  const owner = Server.at(hold.writer);
  try {
    await owner.ask('SET', MARKER, markerText(place));
    if (hasReplicas) await owner.ask('WAIT', '1', String(CONFIRM_MS)).catch(unlessWithheld);
  } finally {
    owner.close();
  }
}

/**
 * That side follows nobody any more, and whoever was allowed to may write at its master.
 * @param writer as who it is written to until then
 */
export async function leave(side: Side, writer: Endpoint): Promise<void> {
  await once(writer, ...(side.isSuccessor ? BECOME_INDEPENDENT : ['DEL', MARKER]));
  await side.onMaster(reopen);
}

/** Where the side that follows is written to: as its owner, where it is closed to all others. */
export async function writerOf(side: Side): Promise<Endpoint> {
  const master = await side.master();
  const isForOwner = await isClosed(master).catch(() => false);
  master.close();
  return isForOwner ? side.asOwner(master.endpoint) : master.endpoint;
}

/** Who was allowed to write there may again. */
export function open(side: Side): Promise<void> {
  return side.onServers(reopen);
}

/** @throws NotYet - where not all that this master has taken comes over in time */
export async function caughtUp(master: Server, follower: Following, withinMs: number): Promise<void> {
  const timeUp = new Promise<'late'>((resolve) => setTimeout(() => resolve('late'), withinMs).unref());
  const reached = await Promise.race([follower.caughtUp(master), timeUp]);
  if (reached === 'late') throw new NotYet(`not all was there within ${withinMs} ms`);
  if (!reached) throw new NotYet((await follower.over).message);
}

/** Keys that expire are left out: each side removes them by itself. */
async function counted(old: Server, { from, to }: Cut): Promise<string> {
  // The marker is none of them.
  const before = (await lastingKeys(old)) - 1;
  const after = await to.onMaster(lastingKeys);
  if (before === after) return `both sides have ${after} keys without a time to live`;
  return `${from.name} has ${before} keys without a time to live, ${to.name} ${after}: written meanwhile, or something is missing`;
}

async function lastingKeys(server: Server): Promise<number> {
  let count = 0;
  for (const [name, value] of await server.info('keyspace')) {
    const [, keys = 0, expiring = 0] = /^keys=(\d+),expires=(\d+)/.exec(value) ?? [];
    if (name.startsWith('db')) count += Number(keys) - Number(expiring);
  }
  return count;
}
