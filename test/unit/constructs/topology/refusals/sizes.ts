import { Size } from 'cdk8s';
import { describeBudget, memoryBudget } from '../../../../../src/constructs/server/memory-budget.js';
import { Maxmemory, Persistence, Profile, Sentinels } from '../../../../../src/index.js';
import type { Refusal } from './refusal.js';

const MIB = 2 ** 20;

const dataOf = (mebibytes: number) => `${Math.floor(memoryBudget(mebibytes * MIB).data / MIB)}Mi`;

export const SIZES: readonly Refusal[] = [
  {
    fault: 'memory below the minimum',
    props: { memory: Size.mebibytes(100) },
    path: ['memory'],
    message: `'memory' must be at least 128Mi, got 100Mi. Increase it. The server needs ${describeBudget(memoryBudget(100 * MIB))}, which leaves ${dataOf(100)} for data.`,
  },
  {
    fault: 'memory far below the minimum',
    props: { memory: Size.mebibytes(16) },
    path: ['memory'],
    message: /got 16Mi\. .* leaves 0Mi for data/,
  },
  {
    fault: 'more data than the memory holds',
    props: { memory: Size.mebibytes(256), dataSize: Size.mebibytes(600) },
    path: ['dataSize'],
    message: new RegExp(`at most ${dataOf(256)} with 256Mi of memory, got '600Mi'. Set 'memory' to at least 1Gi`),
  },
  {
    fault: 'more data than a custom maxmemory holds',
    props: { memory: Size.gibibytes(1), dataSize: Size.mebibytes(600), maxmemory: Maxmemory.percent(50) },
    path: ['dataSize'],
    message: /at most 405Mi with 1Gi of memory, .* Increase 'memory' or 'maxmemory'/,
  },
  {
    fault: 'data that does not fit beside a custom backlog',
    props: { memory: Size.gibibytes(1), dataSize: Size.mebibytes(600), replicationBacklog: Size.mebibytes(200) },
    path: ['dataSize'],
    message: /at most 4\d\dMi with 1Gi of memory, .* Set 'memory' to at least 12\d\dMi/,
  },
  {
    fault: 'a backlog that leaves too little room for data',
    props: { memory: Size.mebibytes(256), replicationBacklog: Size.mebibytes(128) },
    path: ['replicationBacklog'],
    message: /must be 1Mi to \d\dMi with 256Mi of memory, got '128Mi'\. Choose a smaller backlog, or increase 'memory'/,
  },
  {
    fault: 'a backlog that is too large for a custom maxmemory',
    props: { maxmemory: Maxmemory.of(Size.mebibytes(200)), replicationBacklog: Size.mebibytes(91) },
    path: ['replicationBacklog'],
    message: /must be 1Mi to 90Mi .* increase 'maxmemory'/,
  },
  {
    fault: "a backlog below Redis' default",
    props: { replicationBacklog: Size.kibibytes(64) },
    path: ['replicationBacklog'],
    message: /must be 1Mi to .* got '64Ki'\. Increase it/,
  },
  {
    fault: 'a volume too small for a rewrite',
    props: { memory: Size.gibibytes(4), persistence: Persistence.appendOnly({ size: Size.gibibytes(5) }) },
    path: ['persistence', 'size'],
    message: /must be at least 8Gi, got 5Gi\. .* A rewrite/,
  },
  {
    fault: "a Sentinel's volume too small for a file system",
    props: { profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3, size: Size.mebibytes(1) }) },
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
