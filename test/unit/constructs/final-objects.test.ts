import { ApiObject, App, Chart, JsonPatch, Lazy, type ResolutionContext, Size } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { HASHED_INVENTORY_ANNOTATION } from '../../../src/contract/inventory.js';
import {
  Auth,
  Engine,
  ExternalRedis,
  Persistence,
  Profile,
  RedisSentinel,
  type RedisSentinelProps,
  Sentinels,
} from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';

const { add, remove, replace } = JsonPatch;
const POD = '/spec/template/spec';
const REDIS = `${POD}/containers/0`;
const AGENT = `${POD}/initContainers/0`;
const OWN = { name: 'own', image: 'registry.example/own:1' };
const PROPS: RedisSentinelProps = {
  profile: Profile.ASYNC,
  sentinels: Sentinels.separate({ count: 3 }),
  auth: Auth.generated(),
  access: { master: true },
  migrateFrom: ExternalRedis.server('old'),
  backup: { schedule: '@daily', to: 's3:bucket' },
  verification: true,
};

/** Finds an object by its kind and its name without a hash, as in `Job cache-verify`. */
function objectOf(cache: RedisSentinel, title: string): ApiObject {
  const objects = cache.node.findAll().filter(ApiObject.isApiObject);
  const found = objects.find(({ kind, name }) => `${kind} ${name.replace(/-[0-9a-f]{8}$/, '')}` === title);
  return found ?? expect.unreachable(`There is no ${title}`);
}

const patched = (title: string, ...patches: JsonPatch[]) =>
  synth(PROPS, (cache) => objectOf(cache, title).addJsonPatch(...patches));

function resolved(from: string | RegExp, to: string): PlainObject[] {
  const resolve = (context: ResolutionContext) => {
    const value = typeof context.value === 'string' ? context.value.replace(from, to) : context.value;
    if (value !== context.value) context.replaceValue(value);
  };
  const chart = new Chart(new App({ resolvers: [{ resolve }] }), 'chart');
  new RedisSentinel(chart, 'cache', { name: 'cache', ...PROPS });
  return chart.toJson();
}

describe('synthesis refuses', () => {
  test.each([Profile.ASYNC, Profile.DURABLE])('a podTemplate that replaces the init containers (%#)', (profile) => {
    expect(() => synth({ profile, podTemplate: (spec) => ({ ...spec, initContainers: [OWN] }) })).toThrow(
      /initContainers no longer has agent.*sentinel.*\[\.\.\.\(spec\.initContainers \?\? \[\]\), yours\]/,
    );
  });

  test.each<[string, (spec: PlainObject) => unknown]>([
    ['containers no longer has redis', (spec) => spec.containers.pop()],
    ['volumes no longer has config', (spec) => spec.volumes.shift()],
    ['the order of initContainers', (spec) => spec.initContainers.reverse()],
    ['was moved before NAMESPACE', (spec) => spec.initContainers[0].env.reverse()],
  ])('a podTemplate that changes its argument: %s', (message, change) => {
    const podTemplate = (spec: object, component: string) => {
      if (component === 'server') change(spec);
      return spec;
    };
    expect(() => synth({ podTemplate })).toThrow(message);
  });

  test.each<[string, JsonPatch]>([
    ["spec.replicas was changed from 3 to 5. Set 'servers'", replace('/spec/replicas', 5)],
    ["Set 'stopped'", replace('/spec/replicas', 0)],
    ["Set 'name'", replace('/metadata/name', 'other')],
    ["Set 'namespace'", add('/metadata/namespace', 'other')],
    ["Set 'persistence'", remove('/spec/volumeClaimTemplates')],
    ["'pod.labels'", replace('/spec/template/metadata/labels', { team: 'shop' })],
    ['podManagementPolicy', replace('/spec/podManagementPolicy', 'OrderedReady')],
    ['one pod at a time', add('/spec/updateStrategy/rollingUpdate', { maxUnavailable: 2 })],
    ['minReadySeconds was removed', remove('/spec/minReadySeconds')],
    ['ordinals', add('/spec/ordinals', { start: 1 })],
    ["Set 'pod.terminationGracePeriod'", replace(`${POD}/terminationGracePeriodSeconds`, 5)],
    ["Set 'access.external'", add(`${POD}/hostNetwork`, true)],
    ["'spread'", replace(`${POD}/affinity`, {})],
    ["'initContainers/-'", add(`${POD}/initContainers`, OWN)],
    ["'agent' is used twice", add(`${POD}/containers/-`, { ...OWN, name: 'agent' })],
    ['lost a ConfigMap', replace(`${POD}/volumes/0`, { name: 'config', configMap: { name: 'own' } })],
    ["Set 'memory'", replace(`${REDIS}/resources/limits/memory`, '64Mi')],
    ["Set 'engine'", replace(`${REDIS}/image`, 'redis:7.2.4')],
    ["Set 'redisConfig'", add(`${REDIS}/args`, ['--appendonly', 'no'])],
    ['preStop', remove(`${REDIS}/lifecycle`)],
    ['readinessProbe', replace(`${REDIS}/readinessProbe`, { tcpSocket: { port: 6379 } })],
    ['livenessProbe', add(`${REDIS}/livenessProbe`, { tcpSocket: { port: 6379 } })],
    ["overrides the volume 'data'", add(`${REDIS}/volumeMounts/1/subPath`, 'redis')],
    ['volumeMounts', remove(`${REDIS}/volumeMounts/1`)],
    ['restartPolicy', remove(`${AGENT}/restartPolicy`)],
    ["Set 'quorum'", add(`${AGENT}/env/-`, { name: 'QUORUM', value: '1' })],
    ["Set 'standbyOf'", add(`${AGENT}/env/-`, { name: 'STANDBY', value: 'yes' })],
    ['annotations no longer has', add('/metadata/annotations', { team: 'shop' })],
    ["Set 'pod.securityContext'", add(`${REDIS}/securityContext/runAsUser`, 1001)],
    ['already in use', add(`${POD}/containers/-`, { ...OWN, ports: [{ containerPort: 8380 }] })],
    ['to valkey/valkey', replace(`${REDIS}/image`, `valkey/valkey@sha256:${'0'.repeat(64)}`)],
  ])('a patch of the servers: %s', (message, patch) => {
    expect(() => patched('StatefulSet cache', patch)).toThrow(message);
  });

  test.each<[string, string, JsonPatch]>([
    ['StatefulSet cache-sentinel', "Set 'sentinels'", replace('/spec/replicas', 5)],
    ['Service cache-0', 'spec.selector', add('/spec/selector/role', 'master')],
    ['Service cache-0', 'stable address', add('/spec/clusterIP', 'None')],
    ['Service cache-0', 'spec.type', add('/spec/type', 'ExternalName')],
    ['Service cache-0', 'across nodes', add('/spec/internalTrafficPolicy', 'Local')],
    ['Service cache-master', 'spec.ports', replace('/spec/ports/0/port', 1)],
    ['PodDisruptionBudget cache-servers', 'one pod at a time', replace('/spec/maxUnavailable', 2)],
    ['NetworkPolicy cache-servers', "Set 'network'", replace('/spec/ingress', [])],
    ['Deployment cache-mover', 'one pod at a time', replace('/spec/replicas', 2)],
    ['CronJob cache-backup', 'no longer has', remove(`/spec/jobTemplate${POD}/initContainers`)],
    ['ConfigMap cache-config', "'quorum'", replace('/data/sentinel.conf', '')],
  ])('a patch of the %s: %s', (title, message, patch) => {
    expect(() => patched(title, patch)).toThrow(message);
  });

  test.each([
    { name: 'data', persistentVolumeClaim: { claimName: 'shared' } },
    { name: 'run', hostPath: { path: '/run/redis' } },
  ])('a volume $name that outlives its pod', (volume) => {
    const podTemplate = (spec: PlainObject) => ({
      ...spec,
      volumes: spec.volumes.map((each: PlainObject) => (each.name === volume.name ? volume : each)),
    });
    expect(() => synth({ profile: Profile.ASYNC, persistence: Persistence.none(), podTemplate })).toThrow(
      'no longer an emptyDir',
    );
  });

  test('a resolver that changes a managed directive', () => {
    expect(() => resolved(/^appendonly yes/m, 'appendonly no')).toThrow(/appendonly was changed.*'persistence/);
    expect(() => resolved(/^<load-directives>/m, '')).toThrow('<load-directives> was removed');
  });

  test.each<[string, (cache: RedisSentinel) => unknown]>([
    ["Set 'servers'", (cache) => cache.serverSet.addJsonPatch(replace('/spec/replicas', 5))],
    ['component was changed', (cache) => cache.serverSet.metadata.addLabel('app.kubernetes.io/component', 'db')],
    ["Service 'cache-0' was removed", (cache) => cache.node.tryRemoveChild('ServerServices')],
  ])('a change after an earlier synthesis: %s', (message, change) => {
    const { cache } = synth();
    change(cache);
    expect(() => Chart.of(cache).toJson()).toThrow(message);
  });
});

test('synthesis accepts harmless changes', () => {
  const { one } = patched(
    'StatefulSet cache',
    add(`${AGENT}/env/-`, { name: 'TZ', value: 'UTC' }),
    add('/metadata/annotations/team', 'shop'),
    add(`${POD}/securityContext/runAsUser`, 1001),
    add(`${REDIS}/securityContext/runAsUser`, 1001),
    add(`${POD}/containers/-`, { ...OWN, name: 'udp', ports: [{ containerPort: 8380, protocol: 'UDP' }] }),
    add(`${POD}/volumes/-`, { name: 'own', emptyDir: {} }),
    add(`${REDIS}/volumeMounts/-`, { name: 'own', mountPath: '/data-own' }),
    add(`${REDIS}/resources/limits/cpu`, '2'),
    replace(`${REDIS}/readinessProbe/periodSeconds`, 2),
    replace(`${REDIS}/image`, `registry.example/redis@sha256:${'0'.repeat(64)}`),
    replace(`${POD}/terminationGracePeriodSeconds`, 120),
    add(`${POD}/initContainers/0`, OWN),
  );
  expect(one('StatefulSet', 'cache').spec.template.spec.initContainers[0]).toEqual(OWN);
  expect(() => patched('Deployment cache-proxy', remove('/spec/replicas'))).not.toThrow();
  expect(() => patched('NetworkPolicy cache-servers', add('/spec/ingress/-', { ports: [{ port: 80 }] }))).not.toThrow();
  expect(() => synth({}, (cache) => cache.node.tryRemoveChild('NetworkPolicy'))).not.toThrow();
});

describe('hashed names', () => {
  const titles = (objects: PlainObject[]) => objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  const original = titles(synth(PROPS).objects);

  /** Returns the objects that have a new name, and checks that nothing refers to their old names. */
  function renamed(objects: PlainObject[]): string[] {
    const gone = original.filter((title) => !titles(objects).includes(title));
    const text = JSON.stringify(objects);
    expect(gone.filter((title) => text.includes(title.replace(/^\w+ /, '')))).toEqual([]);
    return gone.map((title) => title.replace(/-[0-9a-f]{8}$/, ''));
  }

  test.each<[string, JsonPatch, string[]]>([
    ['Job cache-verify', add(`${POD}/priorityClassName`, 'low'), ['Job cache-verify']],
    ['Job cache-auth', add(`${POD}/priorityClassName`, 'low'), ['Job cache-auth']],
    ['StatefulSet cache', add(`${POD}/priorityClassName`, 'high'), ['Job cache-verify']],
    ['StatefulSet cache', add('/spec/revisionHistoryLimit', 3), []],
    ['ConfigMap cache-config', add('/data/notes', 'text'), ['ConfigMap cache-config', 'Job cache-verify']],
    ['ConfigMap cache-proxy', add('/data/notes', 'text'), ['ConfigMap cache-proxy', 'Job cache-verify']],
    ['ConfigMap cache-config', add('/metadata/labels/team', 'shop'), []],
  ])('follow a patch of the %s (%#)', (title, patch, expected) => {
    const { cache, objects, one, config } = patched(title, patch);
    expect(renamed(objects)).toEqual(expected);
    const job = one('Job', cache.verification?.name).metadata.name;
    expect(one('StatefulSet', 'cache').metadata.annotations[HASHED_INVENTORY_ANNOTATION]).toContain(job);
    expect(cache.configMapNames).toContain(config.metadata.name);
  });

  test('follow a resolver', () => {
    expect(renamed(resolved(/^docker\.io/, 'mirror.example'))).toEqual(
      expect.arrayContaining(['Job cache-auth', 'Job cache-verify']),
    );
    expect(renamed(resolved(/^lazyfree-lazy-expire yes/m, 'lazyfree-lazy-expire no'))).toContain(
      'ConfigMap cache-config',
    );
  });

  test('follow a Lazy value from podTemplate', () => {
    const [low, high] = ['low', 'high'].map((value) => {
      const podTemplate = (spec: object) => ({ ...spec, priorityClassName: Lazy.any({ produce: () => value }) });
      return synth({ auth: Auth.generated(), podTemplate }).one('Job').metadata.name;
    });
    expect(low).not.toBe(high);
  });

  test('follow a patch of a program that moves to another chart', () => {
    const programs = new Chart(new App(), 'programs');
    const { objects } = synth(PROPS, (cache) => {
      objectOf(cache, 'ConfigMap cache-verify').addJsonPatch(add('/data/notes', 'text'));
      cache.moveProgramsTo(programs);
    });
    expect(renamed([...objects, ...programs.toJson()])).toEqual(['ConfigMap cache-verify', 'Job cache-verify']);
  });

  test.each<[string, RedisSentinelProps]>([
    ['engine', { engine: Engine.valkey() }],
    ['memory', { memory: Size.gibibytes(4) }],
    ['redisConfig', { redisConfig: { hz: 20 } }],
    ['proxy image', { images: { haproxy: 'registry.example/haproxy:3.2' } }],
  ])('make the verification Job run again after a change of the %s', (_, props) => {
    expect(renamed(synth({ ...PROPS, ...props }).objects)).toContain('Job cache-verify');
  });
});
