import { setTimeout as sleep } from 'node:timers/promises';
import { queryInfo } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { type Info, keyCounts, type ReplicationPosition, totalKeys } from '../../redis/info.js';
import { dataMemory, memoryProblem } from './preflight.js';
import { LinkClosed } from './replica-link.js';

/** The data that the servers of a receiving topology must hold. */
export interface ExpectedCopy {
  /** The position in the replication stream that every server must have reached. */
  readonly position: ReplicationPosition;
  /**
   * The number of keys that each server must have at `position`, summed over all databases.
   * @default - the servers' key counts are only compared with each other
   */
  readonly keys?: number;
  /** The result of {@link errorCount} for the head, from before the data was loaded. */
  readonly errors: number;
}

export interface VerifyCopyOptions {
  /**
   * The ordinal of the server that replicates from this program.
   * @default 0
   */
  readonly head?: number;
  /**
   * Whether it is enough that a majority of the servers, including the head, has the data.
   * @default false
   */
  readonly needsOnlyMajority?: boolean;
  readonly signal?: AbortSignal;
  /** Called after each poll with the reason for waiting. */
  onWait?(reason: string): void;
}

/** Thrown if the servers have applied all commands, but their data is wrong or too large. Waiting does not fix this. */
export class InvalidCopy extends Error {}

const FIRST_POLL_MS = 2;
const MAX_POLL_MS = 100;

/**
 * Returns how many replicated commands have failed on a server. A replica never replies to its master, so this counter
 * is the only sign of such a failure.
 */
export function errorCount(info: Info): number {
  return Number(info.get('unexpected_error_replies'));
}

/**
 * Waits until all servers have applied and persisted the data, and then checks it.
 * @param servers the servers, by ordinal
 * @returns the number of keys
 * @throws InvalidCopy - if a command failed, a key count differs or the data exceeds `maxmemory`
 * @throws LinkClosed - if the head no longer replicates from this program
 */
export async function verifyCopy(
  servers: readonly Endpoint[],
  expected: ExpectedCopy,
  options: VerifyCopyOptions = {},
): Promise<number> {
  const { signal, onWait } = options;
  for (let delay = FIRST_POLL_MS; ; delay = Math.min(2 * delay, MAX_POLL_MS)) {
    const infos = await Promise.all(servers.map((server) => queryInfo(server).catch((error: Error) => error)));
    const head = infos[options.head ?? 0];
    if (!head || head instanceof Error) throw head;
    if (!isLinked(head, expected.position)) throw new LinkClosed('The receiving server has lost its replication link.');
    const reasons = infos.map((info) => (info instanceof Error ? info.message : waitReason(info, expected.position)));
    const waiting = reasons.findIndex((reason) => reason !== undefined);
    const ready = infos.map((info, ordinal) => (reasons[ordinal] === undefined ? (info as Info) : undefined));
    const hasMajority = ready.includes(head) && ready.filter(Boolean).length > servers.length / 2;
    if (waiting < 0 || (options.needsOnlyMajority && hasMajority)) return checkCopy(head, ready, expected);
    onWait?.(`Waiting for server ${waiting}: ${reasons[waiting]}`);
    await sleep(delay, undefined, { signal });
  }
}

function isLinked(info: Info, { replicationId }: ReplicationPosition): boolean {
  return info.get('master_link_status') === 'up' && info.get('master_replid') === replicationId;
}

function waitReason(info: Info, position: ReplicationPosition): string | undefined {
  if (!isLinked(info, position)) return 'the full sync has not finished';
  if (!(Number(info.get('slave_repl_offset')) >= position.offset)) return 'it has not applied all commands';
  // After a full sync, a server has no append-only file until the rewrite has finished.
  if (info.get('aof_enabled') !== '1') return undefined;
  if (info.get('aof_last_bgrewrite_status') !== 'ok' || info.get('aof_last_write_status') !== 'ok') {
    return 'its append-only file cannot be written; check its volume';
  }
  const isRewriting = info.get('aof_rewrite_in_progress') === '1' || info.get('aof_rewrite_scheduled') === '1';
  return isRewriting ? 'it is rewriting its append-only file' : undefined;
}

function checkCopy(head: Info, infos: readonly (Info | undefined)[], expected: ExpectedCopy): number {
  const failed = errorCount(head) - expected.errors;
  if (failed !== 0) {
    throw new InvalidCopy(
      `${failed} replicated commands failed. Search the log of server ${infos.indexOf(head)} for CRITICAL to see them.`,
    );
  }
  const keys = totalKeys(head);
  if (expected.keys !== undefined && keys !== expected.keys) {
    throw new InvalidCopy(`The copy has ${keys} keys instead of ${expected.keys}.`);
  }
  const counts = (info: Info) => [...keyCounts(info)].map(([database, count]) => `db${database}=${count}`).join(' ');
  for (const [ordinal, info] of infos.entries()) {
    if (!info) continue;
    // While writes continue, only servers at the same offset can be compared.
    const isComparable = expected.keys !== undefined || info.get('slave_repl_offset') === head.get('slave_repl_offset');
    if (isComparable && counts(info) !== counts(head)) {
      throw new InvalidCopy(
        `The key counts differ: server ${infos.indexOf(head)} has [${counts(head)}], and server ${ordinal} has [${counts(info)}].`,
      );
    }
    const problem = memoryProblem(dataMemory(info), info);
    if (problem) throw new InvalidCopy(problem);
  }
  return keys;
}
