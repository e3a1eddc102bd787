import type { WorkloadStatus } from '../../../src/contract/workload.js';
import { parseInfo } from '../../../src/redis/info.js';
import { workloadIn } from '../../../src/redis/workload.js';

const INFO = [
  'connected_clients:10',
  'connected_slaves:2',
  'maxclients:1000',
  `used_memory:${10 * 2 ** 20}`,
  `maxmemory:${100 * 2 ** 20}`,
  'maxmemory_policy:noeviction',
  'db0:keys=500,expires=0',
];

/** The workload of a healthy server. */
export const WORKLOAD: WorkloadStatus = { ...workloadIn(parseInfo(INFO.join('\r\n'))), secondsSince: {} };
