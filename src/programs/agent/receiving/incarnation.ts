import { randomBytes } from 'node:crypto';
import { request } from 'node:http';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import {
  INCARNATION_PATH,
  type IncarnationRecord,
  type IncarnationStatus,
  type LoadRecord,
  MAX_ORDER_BYTES,
  type MissedRestore,
  PHASES,
  type ReceiveOrder,
  type ReplacedData,
} from '../../../contract/receiving.js';
import { type RecordedMigration, WRITER_ROLES, type WriterRecord } from '../../../contract/writer.js';
import { sendRequest } from '../../runtime/http.js';
import type { AgentContext } from '../agent-context.js';
import { readText } from '../common/files.js';
import type { ActivePasswords } from '../config/config-files.js';
import { errorEvent, event } from '../state/events.js';
import type { MemberAddress } from '../state/observed-state.js';
import { formatChecked, readStateFile, repairStateFile, writeStateFile } from '../storage/durable-files.js';
import type { IncarnationDriver, IncarnationHost } from './drive/incarnation.js';

/** The timeout for a request to another agent, which may delay its reply to a long poll by up to 2 s. */
const REQUEST_TIMEOUT_MS = 3000;
/** The pause after a failed write to the volume, which keeps the agent from retrying in a tight loop. */
const FAILED_SAVE_DELAY_MS = 1000;

/**
 * Reads the topology's phase and incarnation from a data volume. Returns undefined if the volume has no such record.
 * @throws Error if the file exists but is unreadable or invalid, because guessing the phase could lose data
 */
export function readIncarnation(dataDir: string): IncarnationRecord | undefined {
  const path = recordPath(dataDir);
  try {
    const stored = readStateFile(path);
    return stored && parseRecord(stored);
  } catch (error) {
    throw new Error(
      `volume: ${path} is unreadable (${(error as Error).message}). See the runbook 'A damaged state file'.`,
    );
  }
}

/** Restores the second copy of the volume's record, or the first, if it is damaged. Call it before any other write. */
export async function repairIncarnation(dataDir: string, log: AgentContext['log']): Promise<void> {
  const file = recordPath(dataDir);
  // A failure is not fatal: `readIncarnation` reports two damaged copies, and one intact copy is enough.
  if (await repairStateFile(file).catch(() => false)) log(event('state-repaired', { files: file }));
}

function recordPath(dataDir: string): string {
  return join(dataDir, 'incarnation.json');
}

/**
 * Stores the topology's phase and incarnation on the pod's volume, and fetches those of the other agents
 * over HTTP.
 */
export class PodIncarnation implements IncarnationHost {
  readonly mayReceive: boolean;
  readonly mayRestore: boolean;
  readonly isSite: boolean;
  readonly isFormerSite: boolean;
  readonly stored?: IncarnationRecord;

  /**
   * @param enqueue queues a write to the volume. The write runs after all earlier writes, and before any later start of
   *   the server.
   */
  constructor(
    private readonly context: AgentContext,
    private readonly enqueue: (job: () => Promise<void>) => void,
  ) {
    this.mayReceive = context.settings.mayReceive;
    this.mayRestore = context.settings.mayRestore;
    this.isSite = context.settings.isSite;
    this.isFormerSite = context.settings.isFormerSite;
    this.stored = readIncarnation(context.settings.dataDir);
  }

  randomId(): string {
    return randomBytes(8).toString('hex');
  }

  save(record: IncarnationRecord, done: (isSaved: boolean) => void): void {
    const path = recordPath(this.context.settings.dataDir);
    const text = formatChecked(record);
    this.enqueue(() =>
      writeStateFile(path, record).then(
        () => done(true),
        (error: Error) => {
          this.context.log(errorEvent(`volume: ${path} cannot be written: ${error.message}`));
          // If only a later step failed, the file has the new record. A restarted agent would use it, so this agent
          // must too.
          setTimeout(() => done(readText(path) === text), FAILED_SAVE_DELAY_MS);
        },
      ),
    );
  }

  fetch(member: MemberAddress, after: string | undefined, done: (status?: IncarnationStatus) => void): void {
    this.requestStatus(member, after).then(done, () => done());
  }

  private async requestStatus(
    member: MemberAddress,
    after: string | undefined,
  ): Promise<IncarnationStatus | undefined> {
    const { endpointOf, settings } = this.context;
    const { host } = endpointOf(member, settings.agentPort);
    const path = after === undefined ? INCARNATION_PATH : `${INCARNATION_PATH}?after=${after}`;
    const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
    const response = await sendRequest(request({ host, port: settings.agentPort, path, signal }));
    if (response.statusCode === 200) return parseStatus((await readJson(response)).value);
    response.resume();
    return undefined;
  }
}

export interface IncarnationEndpoint {
  readonly driver: Pick<IncarnationDriver, 'status' | 'submit'>;
  readonly passwords: ActivePasswords;
}

/** The pattern of a valid ID. It allows few characters, because IDs are used in file names and written into the AOF. */
const ID = /^[\w-]{1,64}$/;
const HOST = /^[\w.:-]{1,253}$/;
const DUMP_FILE = /^replaced-\w{1,32}\.rdb$/;
const LOAD_STATES = ['loading', 'complete', 'failed'] as const;
/**
 * The highest accepted value of a site's promotion counter (`term`).
 */
const MAX_TERM = 100_000_000;
/**
 * The size limit of a JSON message on `/incarnation`. It must fit the largest message, the reply to `GET`. That reply
 * can repeat the data of two earlier `POST` requests, and adds a few short fields.
 */
const MAX_MESSAGE_BYTES = 2 * MAX_ORDER_BYTES + 1024;

type Fields = Readonly<Record<string, unknown>>;

/**
 * Reads a request or response body, and returns its text and its parsed value.
 * @throws Error if the body is too large or is not JSON
 */
export async function readJson(body: Readable): Promise<{ readonly text: string; readonly value: unknown }> {
  let bytes = Buffer.alloc(0);
  for await (const chunk of body) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length > MAX_MESSAGE_BYTES) throw new Error('the message is too large');
  }
  const text = bytes.toString('utf8');
  return { text, value: JSON.parse(text) };
}

/**
 * Validates the JSON body of a `POST /incarnation` request.
 * @throws Error that names the invalid field
 */
export function parseOrder(value: unknown): ReceiveOrder {
  const fields = object(value);
  const common = { id: text(fields, 'id', ID), nonce: text(fields, 'nonce') };
  const order = oneOf(fields, 'order', ['attach', 'record', 'promote', 'writer', 'allow-start', 'restore', 'replace']);
  if (order === 'writer') return { ...common, order, writer: parseWriter(fields.writer) };
  if (order === 'allow-start') return { ...common, order };
  if (order === 'restore')
    return { ...common, order, source: text(fields, 'source'), keys: integer(fields, 'keys', 0) };
  if (order === 'replace') {
    const file = fields.file === undefined ? undefined : text(fields, 'file', DUMP_FILE);
    return { ...common, order, keys: integer(fields, 'keys', 0), file };
  }
  if (order === 'record') return { ...common, order, load: parseLoad(fields.load) };
  if (order === 'promote') return { ...common, order, offset: integer(fields, 'offset', 0) };
  const feeder = { host: text(fields, 'host', HOST), port: integer(fields, 'port', 1, 65_535) };
  return { ...common, order, ...feeder, source: text(fields, 'source'), discard: fields.discard === true };
}

/**
 * Validates the JSON record of a topology's phase and incarnation.
 * @throws Error that names the invalid field
 */
function parseRecord(value: unknown): IncarnationRecord {
  const fields = object(value);
  return {
    phase: oneOf(fields, 'phase', PHASES),
    ...(fields.id !== undefined && { id: text(fields, 'id', ID) }),
    ...(fields.load !== undefined && { load: parseLoad(fields.load) }),
    ...(fields.promotedOffset !== undefined && { promotedOffset: integer(fields, 'promotedOffset', 0) }),
    ...(fields.promotedIn !== undefined && { promotedIn: integer(fields, 'promotedIn', 0) }),
    ...(fields.hasReceived === true && { hasReceived: true }),
    ...(fields.writer !== undefined && { writer: parseWriter(fields.writer) }),
  };
}

/**
 * Validates another agent's JSON reply to `GET /incarnation`.
 * @throws Error that names the invalid field
 */
function parseStatus(value: unknown): IncarnationStatus {
  return { ...parseRecord(value), version: 1, nonce: text(object(value), 'nonce', ID) };
}

function parseLoad(value: unknown): LoadRecord {
  const fields = object(value);
  return {
    source: text(fields, 'source'),
    state: oneOf(fields, 'state', LOAD_STATES),
    ...(fields.problem !== undefined && { problem: text(fields, 'problem') }),
    ...(fields.verifiedIn !== undefined && { verifiedIn: text(fields, 'verifiedIn', ID) }),
    ...(fields.replaces !== undefined && { replaces: parseReplaced(fields.replaces) }),
  };
}

function parseReplaced(value: unknown): ReplacedData {
  const fields = object(value);
  const dump = fields.dump === undefined ? undefined : object(fields.dump);
  return {
    id: text(fields, 'id', ID),
    epoch: integer(fields, 'epoch', 0),
    ...(fields.keys !== undefined && { keys: integer(fields, 'keys', 0) }),
    ...(dump && { dump: { server: integer(dump, 'server', 0), file: text(dump, 'file', DUMP_FILE) } }),
    ...(fields.writer !== undefined && { writer: parseWriter(fields.writer) }),
    ...(fields.missed !== undefined && { missed: parseMissed(fields.missed) }),
  };
}

function parseMissed(value: unknown): MissedRestore {
  const fields = object(value);
  const { servers } = fields;
  if (!Array.isArray(servers) || !servers.every(Number.isInteger)) throw new Error("'servers' must list ordinals");
  return { servers, epoch: integer(fields, 'epoch', 0) };
}

function parseWriter(value: unknown): WriterRecord {
  const fields = object(value);
  return {
    version: integer(fields, 'version', 1),
    role: oneOf(fields, 'role', WRITER_ROLES),
    term: integer(fields, 'term', 0, MAX_TERM),
    ...(fields.pair !== undefined && { pair: text(fields, 'pair', ID) }),
    ...(fields.migration !== undefined && { migration: parseMigration(fields.migration) }),
    ...(fields.isPending === true && { isPending: true }),
    ...(fields.follows !== undefined && { follows: text(fields, 'follows', ID) }),
    ...(fields.verifiedIn !== undefined && { verifiedIn: text(fields, 'verifiedIn', ID) }),
    ...(fields.syncedAt !== undefined && { syncedAt: integer(fields, 'syncedAt', 0) }),
    ...(fields.isForced === true && { isForced: true }),
  };
}

function parseMigration(value: unknown): RecordedMigration {
  const fields = object(value);
  return {
    direction: oneOf(fields, 'direction', ['from', 'to']),
    external: text(fields, 'external'),
    id: text(fields, 'id', ID),
    startTerm: integer(fields, 'startTerm', 0, MAX_TERM),
    ...(fields.origin !== undefined && { origin: text(fields, 'origin') }),
  };
}

function object(value: unknown): Fields {
  if (typeof value === 'object' && value !== null) return value as Fields;
  throw new Error('expected a JSON object');
}

function text(fields: Fields, name: string, pattern = /^/): string {
  const value = fields[name];
  if (typeof value === 'string' && pattern.test(value)) return value;
  throw new Error(`'${name}' is missing or invalid`);
}

function oneOf<const Choice extends string>(fields: Fields, name: string, choices: readonly Choice[]): Choice {
  const choice = choices.find((one) => one === fields[name]);
  if (choice !== undefined) return choice;
  throw new Error(`'${name}' must be one of ${choices.join(', ')}`);
}

function integer(fields: Fields, name: string, min: number, max = Number.MAX_SAFE_INTEGER): number {
  const value = fields[name];
  if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
  throw new Error(`'${name}' must be an integer from ${min} to ${max}`);
}
