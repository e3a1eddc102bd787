// The bridge of the active site writes a heartbeat (a timestamp) into the data every second. Heartbeats show whether a
// site has merely restarted, or was restored from old files. Replication IDs cannot show that, because they change in
// both cases.
import { HEARTBEAT_HEADER, HEARTBEAT_LIBRARY, lastSecond, type SiteHeartbeat } from '../../contract/site.js';
import { infoIn } from '../replication/query.js';
import type { PolledConnection } from './polled-connection.js';

/**
 * The number of replication IDs whose last heartbeat (a timestamp in the data) is kept. Each failover or restart of the
 * master creates a new ID. If a disconnected standby misses more IDs than this, a user must decide whether it may
 * replicate again.
 */
const MAX_STREAMS = 16;
const STREAM_ID_LENGTH = 8;

export async function readHeartbeats(server: PolledConnection): Promise<SiteHeartbeat[]> {
  const library = await server.ask('FUNCTION', 'LIST', 'LIBRARYNAME', HEARTBEAT_LIBRARY, 'WITHCODE');
  return [...library.matchAll(/^-- (\w+) (\d+)$/gm)].map(([, stream = '', second]) => [stream, Number(second)]);
}

/**
 * Writes the current time into the master's data as a heartbeat, and keeps the earlier heartbeats. They are read and
 * written over one connection, so that a master that restarts in between with older data is not given the newer
 * heartbeats.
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
