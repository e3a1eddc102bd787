import type { Readable } from 'node:stream';
import {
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

/** The pattern of a valid ID. It allows few characters, because IDs are used in file names and written into the AOF. */
const ID = /^[\w-]{1,64}$/;
const HOST = /^[\w.:-]{1,253}$/;
const DUMP_FILE = /^replaced-\w{1,32}\.rdb$/;
const LOAD_STATES = ['loading', 'complete', 'failed'] as const;
/**
 * The highest accepted value of the writer term.
 */
const MAX_WRITER_TERM = 100_000_000;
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
export function parseRecord(value: unknown): IncarnationRecord {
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
export function parseStatus(value: unknown): IncarnationStatus {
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
    term: integer(fields, 'term', 0, MAX_WRITER_TERM),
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
    startTerm: integer(fields, 'startTerm', 0, MAX_WRITER_TERM),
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
