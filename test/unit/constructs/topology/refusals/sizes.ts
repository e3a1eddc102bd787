import { Size } from 'cdk8s';
import { Maxmemory, Persistence, Sentinels } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

export const SIZES: readonly Refusal[] = [
  {
    fault: 'memory below the minimum',
    props: { memory: Size.mebibytes(100) },
    path: ['memory'],
    message:
      "'memory' must be at least 128Mi, got 100Mi. Increase it. The server needs 25Mi for the replication backlog, 23Mi for client buffers, 16Mi for full syncs and copy-on-write, and 19Mi for the process, which leaves 17Mi for data.",
  },
  {
    fault: 'memory far below the minimum',
    props: { memory: Size.mebibytes(32) },
    path: ['memory'],
    message: /got 32Mi\. .* leaves 5Mi for data/,
  },
  {
    fault: 'more data than the memory holds',
    props: { memory: Size.mebibytes(256), dataSize: Size.mebibytes(600) },
    path: ['dataSize'],
    message: /at most 44Mi with 256Mi of memory, got '600Mi'\. Set 'memory' to at least 1152Mi/,
  },
  {
    fault: 'more data than a custom maxmemory holds',
    props: { dataSize: Size.mebibytes(600), maxmemory: Maxmemory.percent(50) },
    path: ['dataSize'],
    message: /at most 437Mi with 1152Mi of memory, .* Increase 'memory' or 'maxmemory'/,
  },
  {
    fault: 'a volume too small for a rewrite',
    props: { memory: Size.gibibytes(4), persistence: Persistence.appendOnly({ size: Size.gibibytes(5) }) },
    path: ['persistence', 'size'],
    message: /must be at least 8Gi, got 5Gi\. .* A rewrite/,
  },
  {
    fault: "a Sentinel's volume too small for a file system",
    props: { sentinels: Sentinels.separate({ count: 3, size: Size.mebibytes(1) }) },
    path: ['sentinels', 'separate', 'size'],
    message: /at least 16Mi/,
  },
  {
    fault: 'an agent with too little memory',
    props: { resources: { agent: { memory: Size.mebibytes(64) } } },
    path: ['resources', 'agent', 'memory'],
    message: /at least 96Mi/,
  },
  {
    fault: 'a Sentinel with too little memory for its clients',
    props: { resources: { sentinel: { memory: Size.mebibytes(32) } } },
    path: ['resources', 'sentinel', 'memory'],
    message: /at least 64Mi, got 32Mi\. .* uses 25 KiB, so 819 clients would exhaust a Sentinel's memory/,
  },
  {
    fault: 'an invalid CPU quantity',
    props: { resources: { redis: { cpu: '1 core' } } },
    path: ['resources', 'redis', 'cpu'],
    message: /got '1 core'\. Use a value such as 100m or 0\.5/,
  },
  {
    fault: 'no CPU',
    props: { resources: { sentinel: { cpu: '0' } } },
    path: ['resources', 'sentinel', 'cpu'],
    message: /above 0/,
  },
];
