import type { Refusal } from './refusal.js';

const restore = (props: object) => ({ restore: { from: 's3:bucket/cache', ...props } });

export const BACKUP: readonly Refusal[] = [
  {
    fault: 'a moment without its zone',
    props: restore({ time: '2026-12-22 14:03' }),
    path: ['restore', 'time'],
    says: /must be a second in UTC, got '2026-12-22 14:03': write it as 2026-12-22T14:03:07Z/,
  },
  {
    fault: 'a moment that is on no calendar',
    props: restore({ time: '2026-13-22T14:03:07Z' }),
    path: ['restore', 'time'],
    says: /must be a second in UTC/,
  },
  {
    fault: 'backups into the folder that is restored',
    props: { ...restore({}), backup: { schedule: '0 3 * * *', to: 's3:bucket' } },
    path: ['backup', 'to'],
    says: /must lead to another folder than 'restore.from'/,
  },
  {
    fault: 'a moment and a backup',
    props: restore({ time: '2026-12-22T14:03:07Z', backup: '2026-12-22T03-00-00Z' }),
    path: ['restore', 'backup'],
    says: /must not be given together with 'restore.time'.*: drop one of them/,
  },
];
