import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { OWNER_KEY } from '../../../src/contract/names.js';
import type { RedisSentinel } from '../../../src/index.js';
import { appliedAnnotationBytes, MAX_ANNOTATION_BYTES } from '../../support/annotation-size.js';
import { type PlainObject, synth } from './synth.js';
import { TOPOLOGIES } from './topologies.js';

const PASSWORD = 'correct horse battery staple';

/** The folder of the shell scripts that run in the pods. */
const FOLDER = new URL('../../../src/constructs/agent/scripts/', import.meta.url);
const SCRIPTS = readdirSync(FOLDER).map((name) => ({ name, text: readFileSync(new URL(name, FOLDER), 'utf8') }));

describe.each(Object.entries(TOPOLOGIES))('%s', (_title, props) => {
  const manifest = synth({ ...props, verification: props.verification || true });
  const { objects, all } = manifest;
  const workloads = objects.filter((object) => object.spec?.template);
  const pods = workloads.map((object) => object.spec.template);
  const containersOf = ({ spec }: PlainObject): PlainObject[] => [...(spec.initContainers ?? []), ...spec.containers];
  const containers = pods.flatMap(containersOf);
  const sets = all('StatefulSet').map((set) => set.spec.template);
  const engines = sets.flatMap(containersOf).filter(({ name }) => !['agent', 'gateway', 'exporter'].includes(name));

  test('no two objects have the same kind and name', () => {
    const ids = objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`);
    expect(new Set(ids).size).toBe(ids.length);
  });

  test('only the StatefulSet has the plain name, which the application may have too', () => {
    const plain = objects.filter(({ metadata }) => metadata.name === (props.name ?? 'cache'));
    expect(plain.map(({ kind }) => kind)).toEqual(['StatefulSet']);
  });

  test('objects are ordered ConfigMaps, Services, workloads, NetworkPolicies, verification Job', () => {
    const kinds = objects.map(({ kind }) => kind);
    const inOrder = ['ConfigMap', 'Service', 'StatefulSet', 'Deployment', 'NetworkPolicy'];
    const positions = inOrder.map((kind) => kinds.indexOf(kind)).filter((position) => position >= 0);
    expect(positions).toEqual([...positions].sort((a, b) => a - b));
    expect(kinds.at(-1)).toBe('Job');
  });

  test('every object has the labels, the namespace and a valid name', () => {
    for (const { kind, metadata } of objects) {
      expect(metadata.labels).toMatchObject({
        ...props.labels,
        'app.kubernetes.io/name': 'redis-sentinel',
        'app.kubernetes.io/instance': props.name ?? 'cache',
        'app.kubernetes.io/managed-by': 'cdk8s-redis-sentinel',
      });
      expect(metadata.namespace, kind).toBe(props.namespace);
      expect(metadata.name, kind).toMatch(/^[a-z]([-a-z0-9]*[a-z0-9])?$/);
      expect(metadata.name.length, metadata.name).toBeLessThanOrEqual(kind === 'StatefulSet' ? 52 : 63);
    }
  });

  test("each set's selector matches its own pods' labels and no other pods'", () => {
    for (const set of [...all('StatefulSet'), ...all('Deployment')]) {
      const matched = workloads.filter(({ spec }) => matches(spec.selector?.matchLabels, set.spec.template));
      expect(matched).toEqual([set]);
      expect(pods.filter((pod) => matches(set.spec.selector.matchLabels, pod))).toEqual([set.spec.template]);
    }
    for (const { spec, metadata } of all('PodDisruptionBudget')) {
      const name = metadata.name.replace(/-servers$/, '');
      const set = [...all('StatefulSet'), ...all('Deployment')].find((each) => each.metadata.name === name);
      expect(matches(spec.selector.matchLabels, set.spec.template)).toBe(true);
      expect(spec.maxUnavailable).toBe(1);
      expect(spec.unhealthyPodEvictionPolicy).toBe('AlwaysAllow');
    }
  });

  test('each Service selects pods that have its target ports', () => {
    for (const { spec, metadata } of all('Service')) {
      const pod = podBehind([...all('StatefulSet'), ...all('Deployment')], spec.selector);
      expect(pod, metadata.name).toBeDefined();
      const names = [...(pod.spec.initContainers ?? []), ...pod.spec.containers].flatMap(({ ports = [] }) =>
        ports.flatMap((port: PlainObject) => [port.name, port.containerPort]),
      );
      for (const port of spec.ports) expect(names).toContain(port.targetPort);
    }
  });

  test('every name that an object refers to exists', () => {
    const has = (kind: string, name: string) => all(kind).some(({ metadata }) => metadata.name === name);
    for (const { kind, spec } of workloads) {
      const pod = spec.template.spec;
      if (kind === 'StatefulSet') expect(has('Service', spec.serviceName)).toBe(true);
      if (pod.serviceAccountName !== props.pod?.serviceAccountName)
        expect(has('ServiceAccount', pod.serviceAccountName)).toBe(true);
      for (const { configMap, secret } of pod.volumes.flatMap(sourcesOf)) {
        if (configMap) expect(has('ConfigMap', configMap.name), configMap.name).toBe(true);
        if (secret) {
          const tls = manifest.cache.mounts.tlsSecret?.name;
          const ofOthers = [
            props.migrateFrom?.password?.name,
            props.migrateFrom?.tls?.name,
            props.backup?.config,
            props.backup?.passwordSecret,
          ];
          expect([...secretNames(manifest.cache.mounts.secrets), tls, ...ofOthers]).toContain(
            secret.secretName ?? secret.name,
          );
        }
      }
    }
    for (const service of hostsIn(containers)) expect(has('Service', service), service).toBe(true);
  });

  test('every mounted volume exists', () => {
    for (const { spec, metadata } of workloads) {
      const pod = spec.template.spec;
      const volumes = pod.volumes.map((volume: PlainObject) => volume.name);
      const claims = (spec.volumeClaimTemplates ?? []).map((claim: PlainObject) => claim.metadata.name);
      for (const { name, volumeMounts } of [...(pod.initContainers ?? []), ...pod.containers]) {
        for (const mount of volumeMounts) {
          expect([...volumes, ...claims], `${metadata.name} ${name}`).toContain(mount.name);
        }
      }
    }
  });

  test("each member's Service also routes to its pod while the pod is not ready", () => {
    for (const set of all('StatefulSet')) {
      for (let ordinal = 0; ordinal < set.spec.replicas; ordinal++) {
        const pod = `${set.metadata.name}-${ordinal}`;
        const { spec } = manifest.one('Service', pod);
        // The selector includes the labels, because some controllers match NetworkPolicies against Service selectors.
        expect(spec.selector).toEqual({ ...set.spec.selector.matchLabels, 'statefulset.kubernetes.io/pod-name': pod });
        expect(spec.publishNotReadyAddresses).toBe(true);
        expect(spec.clusterIP).toBeUndefined();
      }
    }
  });

  test('every pod passes Pod Security restricted and has read-only root file systems', () => {
    for (const { spec } of pods) {
      expect(spec.securityContext).toMatchObject({ runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } });
      expect(['hostNetwork', 'hostPID', 'hostIPC'].filter((key) => spec[key])).toEqual([]);
      for (const volume of spec.volumes) {
        expect(Object.keys(volume).filter((key) => key !== 'name')).toEqual([
          expect.stringMatching(/^(configMap|secret|projected|emptyDir|persistentVolumeClaim)$/),
        ]);
      }
    }
    for (const container of containers) {
      expect(container.securityContext).toMatchObject({
        allowPrivilegeEscalation: false,
        readOnlyRootFilesystem: true,
        capabilities: { drop: ['ALL'] },
      });
      if (!props.resources) {
        // The requests of these sidecars are sized for their measured use. See docs/sizing.md.
        if (!['agent', 'sentinel', 'gateway'].includes(container.name))
          expect(container.resources.limits.memory).toBe(container.resources.requests.memory);
        expect(container.resources.limits.cpu).toBeUndefined();
      }
    }
  });

  test('only the Job that generates the password has access to the Kubernetes API', () => {
    for (const { spec, metadata } of pods) {
      const isMaker = metadata.labels['app.kubernetes.io/component'] === 'secret';
      expect(spec.automountServiceAccountToken).toBe(isMaker);
      expect(spec.enableServiceLinks).toBe(false);
    }
    for (const { rules, metadata } of all('Role')) {
      const secrets = { apiGroups: [''], resources: ['secrets'] };
      const isForUsers = metadata.name.endsWith('-user-secrets');
      const written = isForUsers ? props.auth?.users?.map(({ name }) => `cache.user.${name}`) : [metadata.name];
      expect(rules).toEqual([
        { ...secrets, verbs: ['create'] },
        { ...secrets, resourceNames: written, verbs: ['get', 'patch'] },
        ...(isForUsers
          ? [{ ...secrets, resourceNames: expect.not.arrayContaining(['cache-internal-auth']), verbs: ['get'] }]
          : []),
      ]);
    }
  });

  test('the password appears in no command line, environment variable or ConfigMap', () => {
    for (const { env = [], command, args = [] } of containers) {
      for (const variable of env) expect(variable.valueFrom?.secretKeyRef).toBeUndefined();
      expect(JSON.stringify([env, command, args])).not.toContain(PASSWORD);
    }
    for (const object of objects.filter(({ kind }) => kind !== 'Secret')) {
      expect(JSON.stringify(object)).not.toContain(PASSWORD);
    }
    const { internal, servers, sentinels } = manifest.cache.mounts.secrets;
    for (const { spec } of all('StatefulSet')) {
      const secrets = spec.template.spec.volumes
        .filter(({ name }: PlainObject) => name !== 'tls')
        .flatMap(({ secret }: PlainObject) => secret ?? []);
      const keys = [servers, sentinels].filter((key, i, keys) => key && (i === 0 || key.name !== keys[0]?.name));
      expect(secrets).toEqual(
        [internal, ...keys].map((key) => ({
          secretName: key?.name,
          // With an optional Secret, the pod starts and its agent can report that the password is missing.
          optional: key?.optional,
          defaultMode: props.pod?.securityContext === 'none' ? 0o444 : 0o440,
          items: [
            { key: key?.key, path: 'password' },
            ...(key?.isGenerated ? [{ key: OWNER_KEY, path: '.owner' }] : []),
          ],
        })),
      );
    }
  });

  test('only agents and exporters mount the TLS key, unless client certificates are used', () => {
    const certificate = manifest.cache.mounts.tlsSecret;
    const mayHaveKey =
      props.tls?.clients === undefined || props.tls.clients === 'none' ? ['agent', 'exporter'] : undefined;
    for (const { spec } of pods) {
      const volume = spec.volumes.find(({ name }: PlainObject) => name === 'tls');
      // The verification uses TLS only if clients do.
      const usesTls = props.tls?.isInUse || spec.initContainers !== undefined;
      expect(volume !== undefined).toBe(certificate !== undefined && ofTopology(spec) && usesTls);
      const hasKey = volume?.secret.items.some(({ path }: PlainObject) => path === 'tls.key');
      for (const { name, volumeMounts } of [...(spec.initContainers ?? []), ...spec.containers]) {
        const isMounted = volumeMounts.some((mount: PlainObject) => mount.name === 'tls');
        if (isMounted && hasKey && mayHaveKey) expect(mayHaveKey).toContain(name);
      }
    }
  });

  test('the engine containers get a minimal environment and do not mount the password', () => {
    for (const { env, volumeMounts } of engines) {
      expect(env.map(({ name }: PlainObject) => name)).toEqual(['ENGINE', 'RUN_DIR', 'DATA_DIR', 'GRACE']);
      const names = props.tls ? ['run'] : [];
      expect(volumeMounts.map(({ name }: PlainObject) => name)).toEqual(['config', 'data', 'run', ...names]);
    }
  });

  test('one ConfigMap holds the configuration and the unmodified scripts, and others hold the agent', () => {
    const [{ data }, agent] = sets[0].spec.volumes[0].projected.sources.map((source: PlainObject) =>
      manifest.one('ConfigMap', source.configMap.name),
    );
    expect(Object.keys(agent.data)).toEqual(['agent.cjs', 'agent.cjs.part1']);
    for (const { name, text } of SCRIPTS) expect(data[name], name).toBe(text);
    const ofUsers = ['sentinel-users.acl', 'users.acl'];
    const always = ['launch.sh', 'redis.conf', 'sentinel.conf', 'switchover.sh'];
    expect(Object.keys(data).sort()).toEqual(
      [...always, ...ofUsers, ...(props.backup ? ['restore-test.conf'] : [])].sort(),
    );
    for (const configMap of all('ConfigMap')) {
      // ConfigMaps that other applications refer to by name have no hash, so they must be mutable.
      expect(configMap.immutable).toBe(
        /-(client|sidecar|dashboard|acl-users)$/.test(configMap.metadata.name) ? undefined : true,
      );
    }
  });

  test("kubectl apply can keep a copy of every object in its annotations, beside the object's own", () => {
    for (const object of objects)
      expect(appliedAnnotationBytes(object), object.metadata.name).toBeLessThanOrEqual(MAX_ANNOTATION_BYTES);
  });

  test('sidecars are restartable init containers, and only an agent with TLS has a startup probe', () => {
    for (const { spec } of sets) {
      for (const sidecar of spec.initContainers) {
        expect(sidecar.restartPolicy).toBe('Always');
        const writesNames = props.tls !== undefined && sidecar.name === 'agent';
        expect(sidecar.startupProbe?.httpGet.path).toBe(writesNames ? '/startedz' : undefined);
      }
      const defaultGrace = (props.servers ?? 3) > 3 ? 300 : 60;
      expect(spec.terminationGracePeriodSeconds).toBe(props.pod?.terminationGracePeriod?.toSeconds() ?? defaultGrace);
    }
  });

  test("the agent is the first sidecar in every pod, with the same settings except for the pod's parts", () => {
    const agents = sets.map(({ spec }) => spec.initContainers[0]);
    const told = (agent: PlainObject) =>
      agent.env.filter(({ name }: PlainObject) => name !== 'PARTS' && !name.startsWith('EXPORTER_'));
    for (const agent of agents) {
      expect(agent.name).toBe('agent');
      expect(told(agent)).toEqual(told(agents[0]));
      expect(agent.env[0].name).toBe('NAMESPACE');
      for (const { value, name } of agent.env)
        expect(value === undefined || typeof value === 'string', name).toBe(true);
    }
    for (const { spec } of sets) expect(containersOf({ spec }).filter(({ name }) => name === 'agent')).toHaveLength(1);
  });

  test('all probes use HTTP, and engine containers have only a readiness probe', () => {
    for (const { startupProbe, livenessProbe, readinessProbe } of containers) {
      for (const probe of [startupProbe, livenessProbe, readinessProbe]) {
        if (probe) expect(Object.keys(probe)).toContain('httpGet');
      }
    }
    for (const { name, startupProbe, livenessProbe, readinessProbe } of engines) {
      expect([startupProbe, livenessProbe]).toEqual([undefined, undefined]);
      expect(readinessProbe.httpGet).toEqual({ path: `/readyz?of=${name}`, port: 8379 });
    }
  });

  test('each probe uses a port that its pod declares', () => {
    for (const template of sets) {
      const portsOf = ({ ports = [] }: PlainObject) => ports as { name: string; containerPort: number }[];
      const numbers = containersOf(template)
        .flatMap(portsOf)
        .map(({ containerPort }) => containerPort);
      for (const container of containersOf(template)) {
        for (const probe of [container.livenessProbe, container.readinessProbe].filter(Boolean)) {
          // A probe can refer by name only to a port of its own container.
          const own = portsOf(container).find(({ name }) => name === probe.httpGet.port)?.containerPort;
          expect(numbers).toContain(own ?? probe.httpGet.port);
        }
      }
    }
  });

  test("only the members' own Services and those for a ServiceMonitor expose the agents", () => {
    const services = all('Service').filter(
      ({ metadata, spec }) => !('cdk8s-redis-sentinel/metrics' in metadata.labels) && !spec.publishNotReadyAddresses,
    );
    for (const { spec } of services) {
      for (const { name, port } of spec.ports)
        expect([name, port]).not.toContainEqual(expect.toBeOneOf(['agent', 8379]));
    }
  });

  test('volume claim templates have an apiVersion and kind, so that GitOps tools see no drift', () => {
    for (const { spec } of all('StatefulSet')) {
      for (const claim of spec.volumeClaimTemplates ?? []) {
        expect(claim).toMatchObject({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' } });
      }
    }
  });
});

/** Returns the sources of a projected volume, or else the volume itself. */
function sourcesOf(volume: PlainObject): PlainObject[] {
  return volume.projected?.sources ?? [volume];
}

/**
 * Returns whether a pod connects to the servers itself. This excludes the proxies and the Job that generates the
 * password.
 */
function ofTopology(spec: PlainObject): boolean {
  return spec.containers.some(({ name }: PlainObject) =>
    ['redis', 'sentinel', 'verify', 'mover', 'backup'].includes(name),
  );
}

function secretNames({ servers, sentinels, users }: RedisSentinel['mounts']['secrets']): (string | undefined)[] {
  return [servers, sentinels, ...users.values()].map((secret) => secret?.name);
}

function matches(selector: Record<string, string> | undefined, pod: PlainObject): boolean {
  if (!selector) return false;
  return Object.entries(selector).every(([key, value]) => pod.metadata.labels[key] === value);
}

/** Returns the pod template that a Service selector matches, including a selector for a single pod. */
function podBehind(sets: PlainObject[], selector: Record<string, string>): PlainObject {
  const pod = selector['statefulset.kubernetes.io/pod-name'];
  const set = sets.find(({ metadata, spec }) =>
    pod === undefined
      ? matches(selector, spec.template)
      : Array.from({ length: spec.replicas }, (_, ordinal) => `${metadata.name}-${ordinal}`).includes(pod),
  );
  return set?.spec.template;
}

/** Returns the Service names in the containers' environment variables. */
function hostsIn(containers: PlainObject[]): string[] {
  const values = containers.flatMap(({ env = [] }) => env.map(({ value = '' }) => value as string));
  return values.flatMap((value) => [...value.matchAll(/([a-z0-9-]+)\.[^. ]+\.svc\./g)].map((found) => found[1] ?? ''));
}
