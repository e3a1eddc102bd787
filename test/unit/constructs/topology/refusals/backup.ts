import { Size } from 'cdk8s';
import type { Refusal } from './refusal.js';

const backup = (props: object) => ({ backup: { schedule: '0 3 * * *', to: 's3:bucket', ...props } });
const restore = (props: object) => ({ restore: { from: 's3:bucket/cache', ...props } });

export const BACKUP: readonly Refusal[] = [
  {
    fault: 'a destination without a remote',
    props: backup({ to: 'bucket/redis' }),
    path: ['backup', 'to'],
    message: /must be an rclone path .* got 'bucket\/redis'/,
  },
  {
    fault: 'more data than an object can hold',
    props: { ...backup({}), memory: Size.tebibytes(5) },
    path: ['backup', 'to'],
    message: /'memory' must be at most 4Ti with backups in a bucket, got 5Ti.*'backup.claim'/,
  },
  {
    fault: 'a time without a time zone',
    props: restore({ time: '2026-12-22 14:03' }),
    path: ['restore', 'time'],
    message: /must be a UTC timestamp in whole seconds, got '2026-12-22 14:03'\. Write it as 2026-12-22T14:03:07Z/,
  },
  {
    fault: 'a date that does not exist',
    props: restore({ time: '2026-13-22T14:03:07Z' }),
    path: ['restore', 'time'],
    message: /must be a UTC timestamp in whole seconds/,
  },
  {
    fault: 'a time and a backup',
    props: restore({ time: '2026-12-22T14:03:07Z', backup: '2026-12-22T03-00-00Z' }),
    path: ['restore', 'backup'],
    message: /must not be combined with 'restore.time'/,
  },
  {
    fault: 'a negative number of daily backups',
    props: backup({ keepDaily: -1 }),
    path: ['backup', 'keepDaily'],
    message: /must be a whole number from 0/,
  },
  {
    fault: 'an egress rule that allows everything by mistake',
    props: backup({ egress: [{}] }),
    path: ['backup', 'egress', 0],
    message: /must contain rules with 'to', 'ports' or both/,
  },
  {
    fault: 'annotations for an existing ServiceAccount',
    props: backup({ serviceAccount: { name: 'mine', annotations: { role: 'a' } } }),
    path: ['backup', 'serviceAccount', 'annotations'],
    message: /must not be combined with 'name'/,
  },
];
