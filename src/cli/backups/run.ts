import { BACKUP_LIST_VERSION, type BackupEvent, type BackupList } from '../../contract/backup.js';
import { checkVersion, parseLog } from '../../contract/log.js';
import { Names } from '../../contract/names.js';
import { Kubectl } from '../shared/kubectl.js';
import type { Target } from '../shared/target.js';

interface CronJob {
  readonly spec: {
    readonly jobTemplate: {
      readonly spec: { readonly template: { readonly spec: { readonly containers: { command: string[] }[] } } };
    };
  };
}

const WAIT_SECONDS = 120;

/** @throws Error - where there is no such CronJob, or it could not look */
export async function backupsOf({ name, kubectl: place }: Target): Promise<BackupList> {
  const kubectl = new Kubectl(place);
  const { backup } = new Names(name);
  const text = await kubectl.run(['get', 'cronjob', backup, '-o', 'json']).catch((error: Error) => {
    if (!/not found/i.test(error.message)) throw error;
    throw new Error(`no backups are taken of '${name}' in this namespace: give it 'backup', and apply it`);
  });
  const { spec } = (JSON.parse(text) as CronJob).spec.jobTemplate;
  for (const container of spec.template.spec.containers)
    container.command = [...container.command.slice(0, -1), 'list'];
  const job = `${backup}-list-${Date.now().toString(36)}`;
  const object = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: job }, spec: { ...spec, backoffLimit: 0 } };
  await kubectl.run(['create', '-f', '-'], { stdin: JSON.stringify(object), undisturbed: true });
  try {
    const wait = [
      'wait',
      '--for=jsonpath={.status.conditions[0].status}=True',
      `job/${job}`,
      `--timeout=${WAIT_SECONDS}s`,
    ];
    await kubectl.run(wait, { timeout: (WAIT_SECONDS + 10) * 1000 });
    const log = await kubectl.run(['logs', `job/${job}`, '-c', 'backup']);
    const events = parseLog<BackupEvent>(log);
    const listed = events.find((line) => line.event === 'listed');
    if (!listed) throw new Error(events.at(-1)?.message ?? log.trim());
    return checkVersion(listed.list, BACKUP_LIST_VERSION);
  } finally {
    await kubectl.run(['delete', 'job', job, '--wait=false'], { undisturbed: true });
  }
}

const HOUR_MS = 3_600_000;

export function backupsText({ backups, spans }: BackupList, now: Date): string {
  const seconds = spans.map(({ from, to }) => `any second can be restored from ${from} to ${to}`);
  if (backups.length === 0) return ['there is none yet', ...seconds].join('\n');
  const age = (time: string) => {
    const hours = (now.getTime() - Date.parse(time)) / HOUR_MS;
    return hours < 48 ? `${Math.floor(hours)} h` : `${Math.floor(hours / 24)} d`;
  };
  const rows = backups.map(({ name, time, bytes, keys, engine, tested }) => {
    const restored = tested ? `${tested.problem === undefined ? 'restored' : 'FAILED'} ${age(tested.time)} ago` : '-';
    return [name, age(time), `${(bytes / 2 ** 20).toFixed(1)} MiB`, `${keys}`, engine, restored];
  });
  const table = [['BACKUP', 'AGE', 'SIZE', 'KEYS', 'ENGINE', 'TEST'], ...rows];
  const widths = [0, 1, 2, 3, 4].map((column) => Math.max(...table.map((row) => row[column]?.length ?? 0)));
  const lines = table.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  '));
  const problems = backups.flatMap(({ name, tested }) => (tested?.problem ? [`${name}: ${tested.problem}`] : []));
  return [lines, problems, seconds]
    .filter(({ length }) => length > 0)
    .map((part) => part.join('\n'))
    .join('\n\n');
}
