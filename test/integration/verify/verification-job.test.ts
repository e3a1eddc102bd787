import { Chart, Duration, Testing } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { NODE_IMAGE } from '../../../src/constructs/kube/images.js';
import { resolveResources } from '../../../src/constructs/topology/props/resources.js';
import { RedisSentinel } from '../../../src/constructs/topology/redis-sentinel.js';
import { VerificationJob, type VerificationJobProps } from '../../../src/constructs/verification/verification-job.js';
import { Drill, type VerificationOptions } from '../../../src/constructs/verification/verification-options.js';
import { readSettings } from '../../../src/programs/verify/job-settings.js';

const PROPS: VerificationJobProps = {
  topology: 'cache',
  image: NODE_IMAGE,
  resources: resolveResources({}).resources.jobs,
  sentinelAddresses: ['cache-0:26379', 'cache-1:26379', 'cache-2:26379'],
  pods: ['cache-0', 'cache-1', 'cache-2'],
  masterName: 'mymaster',
  servers: 3,
  sentinels: 3,
  quorum: 2,
  minReplicasToWrite: 1,
  maxLagSeconds: 3,
  secrets: {
    servers: { name: 'cache-auth', key: 'redis-password' },
    sentinels: { name: 'cache-auth', key: 'redis-password' },
    internal: { name: 'cache-internal-auth', key: 'password' },
    users: new Map([['verification', { name: 'cache-internal-auth', key: 'verification' }]]),
  },
  clientLabels: { 'cdk8s-redis-sentinel/client-cache': 'true' },
  labels: { team: 'platform' },
};

function synth(props: Partial<VerificationJobProps> = {}) {
  const chart = new Chart(Testing.app(), 'test');
  const construct = new VerificationJob(chart, 'verification', { ...PROPS, ...props });
  const objects = Testing.synth(chart);
  const find = (kind: string) => objects.find((object) => object.kind === kind);
  const job = find('Job');
  const [container] = job.spec.template.spec.containers;
  return { construct, job, pod: job.spec.template, container, configMap: find('ConfigMap') };
}

const validate = (verification: VerificationOptions) =>
  new RedisSentinel(Testing.chart(), 'cache', { name: 'cache', verification });

const NAME = /^cache-verify-[0-9a-f]{8}$/;

describe('the verification Job', () => {
  test('runs its program from an immutable ConfigMap', () => {
    const { configMap, container, pod } = synth();
    expect(configMap.immutable).toBe(true);
    expect(configMap.metadata.name).toMatch(NAME);
    const volume = pod.spec.volumes.find((one: { name: string }) => one.name === 'program');
    expect(volume.projected.sources).toContainEqual({ configMap: { name: configMap.metadata.name } });
    const mount = container.volumeMounts.find((one: { name: string }) => one.name === volume.name);
    expect(container.command).toEqual(['node', `${mount.mountPath}/${Object.keys(configMap.data)[0]}`]);
  });

  const CHANGES: [string, Partial<VerificationJobProps>][] = [
    ['the number of servers', { servers: 5 }],
    ['the quorum', { quorum: 3 }],
    ['the image', { image: 'docker.io/library/node:26' }],
    [
      'the Secret',
      { secrets: { ...PROPS.secrets, users: new Map([['verification', { name: 'other', key: 'verification' }]]) } },
    ],
    ['a label of the pod', { labels: { team: 'other' } }],
    ['a client label', { clientLabels: {} }],
    ['the TTL', { ttl: Duration.hours(1) }],
    ['the readiness timeout', { readyTimeout: Duration.minutes(1) }],
    ['the drill', { drill: Drill.switchover() }],
  ];
  test.each(CHANGES)('gets a new name when %s changes, because a Job template is immutable', (_, change) => {
    expect(synth(change).job.metadata.name).not.toBe(synth().job.metadata.name);
    expect(synth(change).job.metadata.name).toMatch(NAME);
  });

  test('is deterministic', () => {
    expect(synth().job).toEqual(synth().job);
    expect(synth().construct.name).toBe(synth().job.metadata.name);
  });

  test('runs once, and its deadline allows the readiness timeout for each pod', () => {
    const { job, pod } = synth({ readyTimeout: Duration.minutes(10) });
    expect(job.spec.backoffLimit).toBe(0);
    expect(pod.spec.restartPolicy).toBe('Never');
    expect(job.spec.activeDeadlineSeconds).toBeGreaterThan(600 * (PROPS.pods.length + 1) + 60);
    expect(job.spec.ttlSecondsAfterFinished).toBeUndefined();
    expect(synth({ ttl: Duration.hours(1) }).job.spec.ttlSecondsAfterFinished).toBe(3600);
  });

  test("extends its deadline by a drill's limit plus a margin", () => {
    const deadline = (drill?: Drill) => synth({ drill }).job.spec.activeDeadlineSeconds;
    const limit = Duration.minutes(4);
    expect(deadline(Drill.observe({ limit })) - deadline()).toBeGreaterThan(240 + 60);
    expect(deadline(Drill.observe({ limit })) - deadline(Drill.observe({ limit: Duration.minutes(3) }))).toBe(60);
  });

  test('meets the restricted Pod Security Standard', () => {
    const { pod, container } = synth();
    expect(pod.spec).toMatchObject({ automountServiceAccountToken: false, enableServiceLinks: false });
    expect(pod.spec.securityContext).toMatchObject({
      runAsNonRoot: true,
      runAsUser: 1000,
      seccompProfile: { type: 'RuntimeDefault' },
    });
    expect(container.securityContext).toEqual({
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    });
  });

  test('gets the password only as a file that is not world-readable', () => {
    const { pod } = synth();
    const volume = pod.spec.volumes.find((one: { secret?: object }) => one.secret);
    expect(volume.secret).toEqual({
      secretName: 'cache-internal-auth',
      items: [{ key: 'verification', path: 'password' }],
      defaultMode: 0o440,
    });
    expect(pod.spec.securityContext.fsGroup).toBe(1000);
    expect(JSON.stringify(pod)).not.toMatch(/secretKeyRef|envFrom/);
  });

  test('sets environment variables that the program can parse', () => {
    const { container } = synth({ maxLagSeconds: 2, minReplicasToWrite: 1 });
    const env = Object.fromEntries(
      container.env.map(({ name, value }: { name: string; value: string }) => [name, value]),
    );
    // That file exists only in the pod.
    expect(env.PASSWORD_FILE).toBe('/etc/redis-sentinel/auth/password');
    expect(readSettings({ ...env, PASSWORD_FILE: import.meta.filename })).toMatchObject({
      topology: 'cache',
      masterName: 'mymaster',
      servers: 3,
      quorum: 2,
      minReplicas: 1,
      maxLagSeconds: 2,
      readyTimeoutSeconds: 300,
      sentinels: [0, 1, 2].map((n) => ({ host: `cache-${n}`, port: 26379 })),
    });
  });

  test('sets the drill variables only if there is a drill', () => {
    const env = (drill?: Drill) =>
      Object.fromEntries(
        synth({ drill }).container.env.map(({ name, value }: Record<string, string>) => [name, value]),
      );
    const taken = (drill?: Drill) => readSettings({ ...env(drill), PASSWORD_FILE: import.meta.filename });
    expect(taken(Drill.switchover()).drill).toEqual({ mode: 'switchover', limitSeconds: 60, writers: 4 });
    expect(taken(Drill.observe({ writers: 1 })).drill).toEqual({ mode: 'observe', limitSeconds: 300, writers: 1 });
    expect(env()).toMatchObject({ MODE: 'verify' });
    expect(Object.keys(env()).filter((name) => name.startsWith('DRILL'))).toEqual([]);
  });

  test('has the NetworkPolicy client labels on its pod only', () => {
    const { pod, job } = synth();
    const client = 'cdk8s-redis-sentinel/client-cache';
    expect(pod.metadata.labels).toMatchObject({
      [client]: 'true',
      team: 'platform',
      'app.kubernetes.io/component': 'verification',
      'app.kubernetes.io/instance': 'cache',
    });
    expect(job.metadata.labels[client]).toBeUndefined();
  });

  test('has a namespace only when it is given one', () => {
    expect(synth().job.metadata.namespace).toBeUndefined();
    const { job, configMap } = synth({ namespace: 'caches' });
    expect([job.metadata.namespace, configMap.metadata.namespace]).toEqual(['caches', 'caches']);
  });

  test('rejects invalid props', () => {
    expect(() => validate({ readyTimeout: Duration.millis(0) })).toThrow(
      "'readyTimeout' must be whole seconds, at least 1",
    );
  });

  test.each<[Partial<VerificationJobProps>, string]>([
    [{ drill: Drill.switchover({ limit: Duration.seconds(9) }) }, "'limit' must be whole seconds from 10 to 600 s"],
    [{ drill: Drill.switchover({ limit: Duration.minutes(11) }) }, 'got 660 s. Choose a value in this range'],
    [{ drill: Drill.observe({ limit: Duration.millis(10_500) }) }, 'got 10.5 s. .*, or remove it to use 300 s'],
    [{ drill: Drill.switchover({ writers: 0 }) }, "'writers' must be a whole number from 1 to 8, got 0. Remove it"],
    [{ drill: Drill.observe({ writers: 2.5 }) }, 'got 2.5'],
  ])('rejects an invalid drill (%#)', (props, message) => {
    expect(() => validate(props)).toThrow(new RegExp(message));
  });

  test('accepts the boundary values of a drill', () => {
    expect(() => validate({ drill: Drill.switchover({ limit: Duration.seconds(10), writers: 1 }) })).not.toThrow();
    expect(() => validate({ drill: Drill.observe({ limit: Duration.minutes(10), writers: 8 }) })).not.toThrow();
  });
});
