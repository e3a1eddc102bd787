// The bridge of the active site writes a heartbeat (a timestamp) into the data every second. Replication IDs do not
// survive a restart, so only the heartbeats distinguish a site that has restarted from one that was restored from old
// files.
import { HEARTBEAT_HEADER, HEARTBEAT_LIBRARY, lastSecond, type SiteHeartbeat } from '../../contract/site.js';
import { infoIn } from '../replication/query.js';
import type { PolledConnection } from './polled-connection.js';

/**
 * For how many replication IDs the last heartbeat is kept. Each failover or restart of the master creates a new ID. A
 * standby that has missed more IDs than this waits for a user to decide.
 */
const MAX_STREAMS = 16;
const STREAM_ID_LENGTH = 8;

export async function readHeartbeats(server: PolledConnection): Promise<SiteHeartbeat[]> {
  const library = await server.ask('FUNCTION', 'LIST', 'LIBRARYNAME', HEARTBEAT_LIBRARY, 'WITHCODE');
  return [...library.matchAll(/^-- (\w+) (\d+)$/gm)].map(([, stream = '', second]) => [stream, Number(second)]);
}

/**
 * Adds the current time to the heartbeats in the master's data. All commands use one connection. Otherwise, if the
 * master restarted in between with older data, it could be given the heartbeats of the data that it has lost.
 */
export async function writeHeartbeat(master: PolledConnection): Promise<void> {
  const stream = infoIn(await master.ask('INFO', 'replication'))
    .get('master_replid')
    ?.slice(0, STREAM_ID_LENGTH);
  const before = await readHeartbeats(master);
  // The time keeps rising if the clock is set back.
  const second = Math.max(Math.floor(Date.now() / 1000), lastSecond(before) + 1);
  const heartbeats = [...before.filter(([id]) => id !== stream), [stream, second]].slice(-MAX_STREAMS);
  const comments = heartbeats.map((heartbeat) => `-- ${heartbeat.join(' ')}\n`).join('');
  // A library must register a function.
  const code = `${HEARTBEAT_HEADER}${comments}redis.register_function('${HEARTBEAT_LIBRARY}', function() end)`;
  await master.ask('FUNCTION', 'LOAD', 'REPLACE', code);
}
