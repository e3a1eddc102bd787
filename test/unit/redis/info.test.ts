import { expect, test } from 'vitest';
import type { ServerInfo } from '../../../src/contract/agent-status.js';
import { parseInfo, replicasIn, serverInfo } from '../../../src/redis/info.js';

const MASTER = `# Replication
role:master
connected_slaves:2
min_slaves_good_slaves:1
slave0:ip=10.96.0.2,port=6379,state=online,offset=157,lag=1
slave1:ip=fd00::3,port=6380,state=wait_bgsave,offset=0,lag=0,type=replica
master_replid:5105e8c5f7a77983e06a3955501d18f157280e92
master_repl_offset:171
# Persistence
loading:0
async_loading:0
rdb_changes_since_last_save:12
`;

const REPLICA = `# Replication
role:slave
master_host:10.96.0.1
master_port:6379
master_link_status:up
master_last_io_seconds_ago:4
master_sync_in_progress:0
slave_read_repl_offset:158
slave_repl_offset:157
slave_priority:100
connected_slaves:0
master_repl_offset:157
# Persistence
loading:0
rdb_changes_since_last_save:3
`;

const master: ServerInfo = {
  role: 'master',
  loading: false,
  offset: 171,
  priority: -1,
  master: '',
  linkUp: false,
  syncing: false,
  heardMs: 0,
  linkDownMs: 0,
  replicas: [
    { address: '10.96.0.2', offset: 157, lagMs: 1000, online: true },
    { address: 'fd00::3', offset: 0, lagMs: 0, online: false },
  ],
  replicationId: '5105e8c5f7a77983e06a3955501d18f157280e92',
  changes: 12,
  rewriting: false,
};

const replica: ServerInfo = {
  role: 'replica',
  loading: false,
  offset: 157,
  priority: 100,
  master: '10.96.0.1',
  linkUp: true,
  syncing: false,
  heardMs: 4000,
  linkDownMs: 0,
  replicas: [],
  replicationId: '',
  changes: 3,
  rewriting: false,
};

const NEVER = Number.POSITIVE_INFINITY;
const unlinked = REPLICA.replace('status:up', 'status:down').replace('ago:4', 'ago:-1');

test.each<[name: string, text: string, expected: ServerInfo]>([
  ['a master', MASTER, master],
  ['a replica', REPLICA, replica],
  [
    'a replica with a backlog',
    `${REPLICA}repl_backlog_active:1\nrepl_backlog_first_byte_offset:57\n`,
    { ...replica, streamOffset: 157, backlogStart: 57 },
  ],
  ['a replica during an AOF rewrite', `${REPLICA}aof_rewrite_in_progress:1\n`, { ...replica, rewriting: true }],
  [
    'a replica with a scheduled AOF rewrite',
    `${REPLICA}aof_rewrite_in_progress:0\naof_rewrite_scheduled:1\n`,
    { ...replica, rewriting: true },
  ],
  [
    'a replica whose link is down',
    `${unlinked}master_link_down_since_seconds:3\n`,
    { ...replica, linkUp: false, heardMs: NEVER, linkDownMs: 3000 },
  ],
  [
    'a replica that never had a link',
    `${unlinked}master_link_down_since_seconds:-1\n`,
    { ...replica, linkUp: false, heardMs: NEVER, linkDownMs: NEVER },
  ],
  ['a replica with priority 0', REPLICA.replace('priority:100', 'priority:0'), { ...replica, priority: 0 }],
  [
    'a replica in a full sync',
    REPLICA.replace('in_progress:0', 'in_progress:1').replace('loading:0', 'loading:1'),
    { ...replica, syncing: true, loading: true },
  ],
])('parses the INFO of %s', (_, text, expected) => {
  expect(serverInfo(text.replaceAll('\n', '\r\n'))).toEqual(expected);
});

test('returns undefined for an INFO without a replication section', () => {
  expect(serverInfo('# Sentinel\r\nsentinel_masters:1\r\n')).toBeUndefined();
});

test('allows colons in values, and skips section headings', () => {
  expect([...parseInfo('# Server\r\nexecutable:/usr/bin/a:b\r\n\r\nempty:\r\n')]).toEqual([
    ['executable', '/usr/bin/a:b'],
    ['empty', ''],
  ]);
});

test('lists a replica in a full sync with its state', () => {
  expect(replicasIn(parseInfo(MASTER)).map(({ host, port, state }) => [host, port, state])).toEqual([
    ['10.96.0.2', 6379, 'online'],
    ['fd00::3', 6380, 'wait_bgsave'],
  ]);
});
