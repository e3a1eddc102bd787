// The bridge of the active site writes a heartbeat (a timestamp) into the data every second. Heartbeats show whether a
// site has merely restarted, or was restored from old files. Replication IDs cannot show that, because they change in
// both cases.
import { HEARTBEAT_HEADER, HEARTBEAT_LIBRARY, lastSecond, type SiteHeartbeat } from '../../contract/site.js';
import { infoIn } from '../replication/query.js';
import type { PolledConnection } from './polled-connection.js';

/**
 * How many heartbeats (timestamps in the data) are kept. There is one for each replication ID, and each failover or
 * restart of the master creates a new ID. If more IDs than this are created while the standby is disconnected, a user
 * must decide whether the standby may replicate again.
 */
const MAX_STREAMS = 16;
const STREAM_ID_LENGTH = 8;

export async function readHeartbeats(server: PolledConnection): Promise<SiteHeartbeat[]> {
  const library = await server.ask('FUNCTION', 'LIST', 'LIBRARYNAME', HEARTBEAT_LIBRARY, 'WITHCODE');
  return [...library.matchAll(/^-- (\w+) (\d+)$/gm)].map(([, stream = '', second]) => [stream, Number(second)]);
}

/**
 * Writes the current time into the master's data as a heartbeat, and keeps the earlier heartbeats. The earlier
 * heartbeats are read and written back over the same connection. Otherwise, a master that restarted with older data
 * between the two steps would receive heartbeats that are newer than its data.
 */
export async function writeHeartbeat(master: PolledConnection): Promise<void> {
  const stream = infoIn(await master.ask('INFO', 'replication'))
    .get('master_replid')
    ?.slice(0, STREAM_ID_LENGTH);
  const before = await readHeartbeats(master);
  // Heartbeats must keep increasing even if the clock is set back.
  const second = Math.max(Math.floor(Date.now() / 1000), lastSecond(before) + 1);
  const heartbeats = [...before.filter(([id]) => id !== stream), [stream, second]].slice(-MAX_STREAMS);
  const comments = heartbeats.map((heartbeat) => `-- ${heartbeat.join(' ')}\n`).join('');
  // A library must register a function.
  const code = `${HEARTBEAT_HEADER}${comments}redis.register_function('${HEARTBEAT_LIBRARY}', function() end)`;
  await master.ask('FUNCTION', 'LOAD', 'REPLACE', code);
}
