import { query, queryInfo } from '../../redis/client.js';
import type { Endpoint } from '../../redis/endpoint.js';
import type { Info } from '../../redis/info.js';
import { engineOf } from './engine.js';

/** The resources that a data set needs on the target server. An undefined field is not checked. */
export interface CapacityNeeds {
  /** The memory that the data uses, in bytes. See {@link dataMemory}. */
  readonly usedMemory?: number;
  /** The highest database index that is in use, plus one. */
  readonly databases?: number;
  readonly modules?: readonly string[];
}

const MIB = 2 ** 20;

/**
 * The factor by which the data may exceed `maxmemory`. A full cache stays slightly above `maxmemory`, and must still
 * fit into a topology of the same size.
 */
const MEMORY_TOLERANCE = 1.05;

/** The memory that a server uses, in bytes, without the buffers for clients, replicas and the append-only file. */
export function dataMemory(info: Info): number {
  const bytes = (field: string) => Number(info.get(field) ?? 0);
  const buffers = ['mem_replication_backlog', 'mem_clients_slaves', 'mem_clients_normal', 'mem_aof_buffer'];
  return buffers.reduce((left, field) => left - bytes(field), bytes('used_memory'));
}

/** Returns the reasons why the target cannot hold a data set, each with its fix. */
export async function checkCapacity(
  { usedMemory = 0, databases = 0, modules = [] }: CapacityNeeds,
  target: Endpoint,
): Promise<string[]> {
  const info = await queryInfo(target);
  const engine = engineOf(info);
  const missing = modules.filter((name) => name !== 'lua' && !engine.modules.includes(name));
  const problems = [memoryProblem(usedMemory, info), databaseProblem(databases, await databaseCount(target))];
  if (missing.length > 0)
    problems.push(`${engine.name} lacks the modules ${missing.join(', ')}. Use an image that has them.`);
  return problems.filter((problem) => problem !== undefined);
}

export async function databaseCount(server: Endpoint): Promise<number> {
  return Number(((await query(server, 'CONFIG', 'GET', 'databases')) as string[])[1]);
}

export function databaseProblem(needed: number, available: number): string | undefined {
  if (needed <= available) return undefined;
  return `The data uses database ${needed - 1}, but the topology has only ${available} databases. On the server that the data comes from, move the keys to a database below ${available}.`;
}

/**
 * Returns an error message if `needed` bytes exceed the target's `maxmemory`. The target is a replica while it loads
 * the data, and replicas ignore `maxmemory`. Without this check, the target could be killed for lack of memory, or
 * evict keys after its promotion.
 */
export function memoryProblem(needed: number, target: Info): string | undefined {
  const maxmemory = Number(target.get('maxmemory'));
  if (!(maxmemory > 0) || needed <= maxmemory * MEMORY_TOLERANCE) return undefined;
  const mebibytes = (bytes: number) => `${Math.ceil(bytes / MIB)}Mi`;
  return `The data needs ${mebibytes(needed)}, but the topology's maxmemory is ${mebibytes(maxmemory)}. Set dataSize to at least ${mebibytes(needed)}.`;
}
