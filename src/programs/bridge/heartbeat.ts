// The bridge of the active site writes a heartbeat (a timestamp) into the data every second. Heartbeats show whether a
// site has merely restarted, or was restored from old files. Replication IDs cannot show that, because they change in
// both cases.
import { HEARTBEAT_HEADER, HEARTBEAT_LIBRARY, lastSecond, type SiteHeartbeat } from '../../contract/site.js';
import type { PolledConnection } from '../../redis/client.js';
import { infoIn } from '../../redis/info.js';

/**
 * The maximum length of the heartbeat list, which holds the latest heartbeat for each replication ID. Each failover or
 * restart of the master adds an ID.
 *
 * If a standby is disconnected until its ID has left the list, a user must decide whether it may replicate again.
 */
const MAX_STREAMS = 16;
const STREAM_ID_LENGTH = 8;

export async function readHeartbeats(server: PolledConnection): Promise<SiteHeartbeat[]> {
  const library = await server.ask('FUNCTION', 'LIST', 'LIBRARYNAME', HEARTBEAT_LIBRARY, 'WITHCODE');
  return [...library.matchAll(/^-- (\w+) (\d+)$/gm)].map(([, stream = '', second]) => [stream, Number(second)]);
}

/**
 * Adds the current time to the list of heartbeats in the master's data.
 *
 * The list is read and written back over one connection, so the write fails if the master restarts in between. Writing
 * the list to a master that restarted with older data would hide its data loss.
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
