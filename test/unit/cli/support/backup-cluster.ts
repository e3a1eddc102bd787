import type { BackupEvent } from '../../../../src/contract/backup.js';
import type { Backup, Catalog, CatalogEntry } from '../../../../src/contract/backups/catalog.js';
import { labels as labelsOf } from '../../../../src/contract/names.js';
import type { Phase } from '../../../../src/contract/receiving.js';
import type { WriterRecord } from '../../../../src/contract/writer.js';
import { synth } from '../../constructs/synth.js';
import type { Answers } from './fake-kubectl.js';
import { statusOf } from './observed.js';

export const RUNNING = 'aaaa1111aaaa1111';
export const FLUSH_TIME = '2026-12-22T14:03:07Z';
const SERVERS = [0, 1, 2];

const out = (value: unknown) => ({ out: JSON.stringify(value) });

/** A backup from 03:00 on a day in December 2026. */
export function backupOn(day: number, fields: Partial<Backup> = {}): Backup {
  const time = new Date(Date.UTC(2026, 11, day, 3)).toISOString();
  const name = `${time.slice(0, 10)}T03-00-00Z-abcd`;
  return { name, time, sequence: day, keys: 1000, bytes: 3 * 2 ** 20, engine: 'Redis 8.2.10', ...fields } as Backup;
}

export function incarnation(id: string, fields: Partial<CatalogEntry> = {}): CatalogEntry {
  const { namespace = 'shop' } = fields;
  const empty = { invalid: [], windows: [], flushes: [] };
  return { id, namespace, folder: `${namespace}_${id}`, backups: [backupOn(22)], ...empty, ...fields };
}

export const FLUSHED = incarnation(RUNNING, {
  windows: [{ from: '2026-12-22T03:00:04Z', to: '2026-12-22T14:05:00Z' }],
  flushes: [{ command: 'FLUSHALL', time: FLUSH_TIME }],
});

export const catalogOf = (...incarnations: CatalogEntry[]): Catalog => ({
  version: 2,
  namespace: 'shop',
  incarnations,
});

export const EVENTS = {
  listed: (catalog: Catalog) => ({ event: 'listed', catalog, message: '' }) as const,
  tested: { event: 'tested', backup: 'b', keys: 1000, seconds: 1, message: 'The test restored 1000 keys.' },
  taken: {
    event: 'taken',
    backup: 'last-state',
    incarnation: RUNNING,
    keys: 3,
    bytes: 9,
    seconds: 1,
    warnings: [],
    message: 'Took the backup.',
  },
  restored: { event: 'restored', backup: 'b', keys: 1000, message: 'Restored 1000 keys.' },
} as const;

/** The replies for Jobs that finish with these events, one Job after the other. */
export function jobAnswers(...events: BackupEvent[]): Answers {
  const cronJobs = synth({ backup: { schedule: '0 3 * * *', to: 's3:bucket/redis' } }).all('CronJob');
  const finished = ({ event }: BackupEvent) => {
    const conditions = [{ type: event === 'failed' ? 'Failed' : 'Complete', status: 'True' }];
    const job = { kind: 'Job', metadata: { name: 'job' }, status: { conditions } };
    return out({ items: [job, { kind: 'Pod', metadata: { name: 'job-pod' }, spec: {} }] });
  };
  return {
    ...Object.fromEntries(cronJobs.map((cronJob) => [`get cronjob ${cronJob.metadata.name} `, out(cronJob)])),
    create: {},
    'get jobs,pods': events.map(finished),
    logs: events.map(out),
    'delete job': {},
  };
}

/** The replies for three servers with three keys. In the phase `receiving`, a restore of `RUNNING` is unfinished. */
export function memberAnswers(phase: Phase, writer?: WriterRecord): Answers {
  const labels = labelsOf('cache', 'server');
  const pods = SERVERS.map((ordinal) => ({
    kind: 'Pod',
    metadata: { name: `cache-${ordinal}`, labels },
    spec: { nodeName: 'node' },
  }));
  const set = {
    kind: 'StatefulSet',
    metadata: { name: 'cache', labels },
    spec: { replicas: SERVERS.length, template: { spec: { containers: [] } } },
  };
  const load = { source: 'restore', state: 'loading', replaces: { id: RUNNING, epoch: 1, keys: 3 } };
  const incarnation = phase === 'active' ? { phase, id: RUNNING } : { phase, id: 'bbbb2222bbbb2222', load };
  const deviation = { servers: { 0: { keys: 3, role: phase === 'active' ? 'master' : 'replica' } } } as const;
  const status = (ordinal: number) => out({ ...statusOf(ordinal, deviation), incarnation: { ...incarnation, writer } });
  return {
    'get pods,statefulsets': out({ items: [set, ...pods] }),
    ...Object.fromEntries(SERVERS.map((ordinal) => [`exec cache-${ordinal} `, status(ordinal)])),
  };
}
