import { setTimeout as sleep } from 'node:timers/promises';
import type { MoverEvent } from '../../contract/mover.js';
import type { Endpoint } from '../../redis/endpoint.js';
import type { Logger } from '../runtime/log.js';
import { isWithheld } from './refusal.js';
import type { Server, Side } from './side.js';
import { OWN_USER, prepareClosing, reopen } from './write-access.js';

/** How the side that is left is kept from taking writes during a cut. */
export interface Hold {
  /** Whom to ask, and as who, for the one write that is still wanted there. */
  readonly writer: Endpoint;
  /**
   * Ends the writes for good.
   * @param caughtUp resolves when all that was written has come over
   * @returns since when nobody writes, by `performance.now()`
   */
  begin(caughtUp: () => Promise<void>, log: Logger<MoverEvent>): Promise<number>;
  /** Lets the `writer` write. */
  release(): Promise<void>;
  /** All may write again. It never fails. */
  undo(): Promise<void>;
}

/** Writes wait for so long at most, ms; then the old master takes them by itself, whatever has become of this program. */
const PAUSE_MS = 3000;
/** What must be left of the pause to close the servers, ms. */
const CLOSING_MS = 500;
/** For so long nothing must be written where a person says that the writers are stopped, ms. */
const QUIET_MS = 1000;

/** Pauses writes, and takes the right to write from all users. @param servers the master first */
export function closing(side: Side, servers: readonly Server[]): Hold {
  const [master] = servers as [Server];
  return {
    writer: side.asOwner(master.endpoint),
    async begin(caughtUp, log) {
      const closings = await Promise.all(servers.map((server) => prepareClosing(server, side.ownPassword)));
      const began = performance.now();
      await master.ask('CLIENT', 'PAUSE', String(PAUSE_MS), 'WRITE');
      log({ event: 'progress', message: `writes wait at ${master.address}` });
      await caughtUp();
      if (performance.now() - began > PAUSE_MS - CLOSING_MS) throw new Error('the pause is nearly over');
      await Promise.all(servers.flatMap((server, index) => closings[index]?.map((command) => server.ask(...command))));
      // What slipped in before the last user was closed.
      await caughtUp();
      return began;
    },
    async release() {
      // Clients look for the master again. Not before now: a copy that is made key by key is one of them.
      for (const server of servers) server.ask('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes').catch(() => {});
      await master.ask('CLIENT', 'UNPAUSE');
    },
    async undo() {
      // Each by itself: one that is gone has forgotten it anyway.
      await Promise.allSettled(servers.map(reopen));
      await master.ask('CLIENT', 'UNPAUSE').catch(() => {});
    },
  };
}

/** Where a person has stopped the writers: it changes nothing, and verifies that nothing is written. */
export function watching(master: Server): Hold {
  return {
    writer: master.endpoint,
    async begin(caughtUp, log) {
      const began = performance.now();
      const before = await changesAt(master);
      await sleep(QUIET_MS);
      await caughtUp();
      if ((await changesAt(master)) !== before) {
        throw new Error(
          `${master.address} is still written to, or has just saved: stop all that writes there, and try again`,
        );
      }
      log({ event: 'progress', message: `nothing was written at ${master.address} for ${QUIET_MS} ms` });
      return began;
    },
    release: async () => {},
    undo: async () => {},
  };
}

/** Commands that change nothing, and are withheld where those of `closing()` are. */
const PROBES = [
  ['ACL', 'LIST'],
  ['ACL', 'SETUSER', OWN_USER, 'no-such-rule'],
  ['CLIENT', 'PAUSE', 'no-time', 'WRITE'],
  ['CLIENT', 'KILL', 'ID', 'no-id'],
] as const;

/** @returns why `closing()` cannot work there, or nothing */
export async function whyNotClosable(master: Server): Promise<string | undefined> {
  const version = (await master.info('server')).get('redis_version') ?? '';
  if (Number.parseFloat(version) < 6.2) return `it is Redis ${version}, and writes can be paused from 6.2 on`;
  for (const command of PROBES) {
    if (await master.ask(...command).then(() => false, isWithheld)) return `it refuses ${command[0]} ${command[1]}`;
  }
  return undefined;
}

/** It changes with each write. Unlike the replication offset it does not when a key expires, or a replica is pinged. */
async function changesAt(master: Server): Promise<string> {
  const info = await master.info('persistence');
  const changes = info.get('rdb_changes_since_last_save');
  if (changes === undefined) throw new Error(`${master.address} does not tell in INFO whether it is written to`);
  return `${changes} since ${info.get('rdb_last_save_time')}`;
}
