import { setTimeout as sleep } from 'node:timers/promises';
import { DATA_DIR } from '../../contract/paths.js';
import { isRestoring, type KeptDump } from '../../contract/receiving.js';
import { newDumpName } from '../../contract/replacement.js';
import { query, queryInfo } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { totalKeys } from '../../redis/info.js';
import { retry } from '../runtime/retry.js';
import type { ReceivingTopology } from './receiving-topology.js';

export interface ReplaceOptions {
  /** The number of keys in the data that will replace the topology's. */
  readonly keys: number;
  readonly skipDump?: boolean;
  report(message: string): void;
}

const DUMP_POLL_MS = 100;
/** How long `BGSAVE` is retried. A server refuses it while another background save or AOF rewrite is running. */
const DUMP_START_TIMEOUT_MS = 60_000;

/**
 * Prepares a read-only topology for the replacement of its data. `restore`, `follow` and `cutover --discard` all call
 * this function before they start a full sync. It needs only the head, which a majority of the servers has elected as
 * the most up-to-date one. It changes no data, so it is safe to interrupt and to repeat.
 * @returns a sentence with the location of the dump, or undefined if no dump was needed
 * @throws Error - if the head's agent refuses to replace data with nothing, or the dump cannot be written
 */
export async function prepareReplacement(
  topology: ReceivingTopology,
  { keys, skipDump, report }: ReplaceOptions,
): Promise<string | undefined> {
  const status = await topology.findHead();
  const server = topology.headOrdinal;
  const send = async (file?: string) =>
    topology.order(server, await topology.status(), { order: 'replace', keys, file });
  await send();
  // After an interrupted restore, the head may already hold a part of the new data.
  const earlier = isRestoring(status) ? status.load?.replaces?.dump : undefined;
  if (earlier) return reportDump(earlier, report);
  const oldKeys = totalKeys(await queryInfo(topology.head()));
  if (skipDump || oldKeys === 0) return undefined;
  report(`Saving a dump of the ${oldKeys} keys on server ${server}.`);
  if (!(await saveDump(topology.head())))
    throw new Error(`Server ${server} could not write a dump, so its data was not replaced. Free space on its volume.`);
  const file = newDumpName(new Date().toISOString());
  await send(file);
  return reportDump({ server, file }, report);
}

function reportDump({ server, file }: KeptDump, report: ReplaceOptions['report']): string {
  const location = `Server ${server} keeps a dump of the replaced data in ${DATA_DIR}/redis/${file}.`;
  report(location);
  return location;
}

/** Makes the server write `dump.rdb`, and returns whether it has succeeded. */
async function saveDump(server: Endpoint): Promise<boolean> {
  const before = await queryInfo(server);
  await retry(() => query(server, 'BGSAVE'), { delayMs: DUMP_POLL_MS, timeoutMs: DUMP_START_TIMEOUT_MS });
  let info = await queryInfo(server);
  for (; info.get('rdb_bgsave_in_progress') === '1'; info = await queryInfo(server)) await sleep(DUMP_POLL_MS);
  return info.get('rdb_last_bgsave_status') === 'ok' && info.get('run_id') === before.get('run_id');
}
