import { Size } from 'cdk8s';
import { expect, test } from 'vitest';
import { Auth } from '../../../src/constructs/auth/auth.js';
import type { BackupOptions } from '../../../src/constructs/topology/props/backup.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { type PlainObject, synth } from './synth.js';

function backedUp(backup: Partial<BackupOptions> = {}, props: RedisSentinelProps = {}) {
  const manifest = synth({ ...props, backup: { schedule: '0 3 * * *', to: 's3:bucket', continuous: true, ...backup } });
  const job = (name: string) => manifest.one('CronJob', name).spec.jobTemplate.spec;
  const templates = () => ({
    backup: job('cache-backup').template,
    test: job('cache-restore-test').template,
    archive: manifest.one('Deployment', 'cache-archive').spec.template,
  });
  return { ...manifest, job, templates };
}

const secretsOf = ({ spec }: PlainObject) =>
  spec.volumes.flatMap(({ secret }: PlainObject) => secret?.secretName ?? []);

test('every scheduled Job has a deadline, which grows with the data', () => {
  const deadline = (gibibytes: number, name: string) =>
    backedUp({}, { memory: Size.gibibytes(gibibytes) }).job(name).activeDeadlineSeconds / 60;
  expect([deadline(1, 'cache-backup'), deadline(16, 'cache-backup'), deadline(1, 'cache-restore-test')]).toEqual([
    20, 95, 360,
  ]);
});

test('backup pods have a ServiceAccount of their own for a cloud identity', () => {
  const serviceAccount = { annotations: { 'eks.amazonaws.com/role-arn': 'arn' }, podLabels: { identity: 'yes' } };
  const { templates, job, one } = backedUp({ serviceAccount }, { pod: { serviceAccountName: 'servers' } });
  expect(one('ServiceAccount', 'cache-backup').metadata.annotations).toEqual(serviceAccount.annotations);
  for (const { metadata, spec } of [...Object.values(templates()), job('cache-recovery').template]) {
    expect([spec.serviceAccountName, metadata.labels.identity]).toEqual(['cache-backup', 'yes']);
  }
  expect(one('StatefulSet').spec.template.metadata.labels.identity).toBeUndefined();
});

test.each([undefined, Auth.generated({ users: [{ name: 'shop' }] })])(
  "backup pods do not mount the topology's password (%#)",
  (auth) => {
    const { backup, test, archive } = backedUp({}, { auth }).templates();
    const own = ['cache-backup-auth', 'cache-backup'];
    expect([backup, archive, test].map(secretsOf)).toEqual([own, own, ['cache-backup']]);
  },
);

test("only rclone mounts the bucket's credentials, and only the program shares its socket", () => {
  const { spec } = backedUp().templates().test;
  const mounting = (volume: string) =>
    [...spec.initContainers, ...spec.containers]
      .filter(({ volumeMounts }) => volumeMounts.some(({ name }: PlainObject) => name === volume))
      .map(({ name }) => name);
  expect([mounting('rclone'), mounting('rclone-socket')]).toEqual([['rclone'], ['rclone', 'backup']]);
});

test('egress can be narrowed, and a volume needs none', () => {
  const egress = [{ to: [{ ipBlock: { cidr: '10.1.0.0/16' } }], ports: [{ protocol: 'TCP' as const, port: 443 }] }];
  const beyondTopologyAndDns = (backup: Partial<BackupOptions>) =>
    backedUp(backup).one('NetworkPolicy', 'cache-backup').spec.egress.slice(2);
  expect([{}, { egress }, { claim: 'backups' }].map(beyondTopologyAndDns)).toEqual([[{}], egress, []]);
});

test('an existing Secret replaces the Job that generates the password of the backup user', () => {
  const { all, templates } = backedUp({ passwordSecret: 'mine' });
  const generators = [...all('Job'), ...all('Role')].filter(({ metadata }) => metadata.name.includes('backup'));
  expect([generators, secretsOf(templates().backup)]).toEqual([[], ['mine', 'cache-backup']]);
});

test('the CronJobs that the restore command needs always exist, and do not run by themselves', () => {
  const cronJobs = backedUp({ restoreTest: 'never' }).all('CronJob');
  const suspended = cronJobs.filter(({ spec }) => spec.suspend).map(({ metadata }) => metadata.name);
  expect(suspended).toEqual(['cache-restore-test', 'cache-recovery']);
});

test('no Job counts an evicted pod as a failure', () => {
  const manifest = synth({ backup: { schedule: '0 3 * * *', to: 's3:bucket/redis' }, verification: true });
  const jobs = [...manifest.all('Job'), ...manifest.all('CronJob').map(({ spec }) => spec.jobTemplate)];
  expect(jobs.length).toBeGreaterThan(4);
  for (const { spec } of jobs) {
    expect(spec.podFailurePolicy.rules).toMatchObject([
      { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] },
    ]);
    // The API server rejects the policy with any other restartPolicy.
    expect(spec.template.spec.restartPolicy).toBe('Never');
  }
});
