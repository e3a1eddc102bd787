import { Duration } from 'cdk8s';
import { describe, expect, test } from 'vitest';
import { Auth, Drill, Persistence, type VerificationOptions } from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';
import { EVERY_PROP } from './topologies.js';

/** Sets every verification option. */
const EVERY_OPTION: Required<VerificationOptions> = {
  drill: Drill.switchover({ limit: Duration.seconds(90), writers: 2 }),
  image: 'registry.example/node:27',
  compareKeys: 500,
  readyTimeout: Duration.seconds(200),
  ttl: Duration.hours(2),
};

const manifest = synth(EVERY_PROP);
const servers = manifest.one('StatefulSet', 'every');
const sentinels = manifest.one('StatefulSet', 'every-sentinel');
const config = manifest.config.data;
const proxyConfig = manifest.all('ConfigMap').find(({ metadata }) => metadata.name.includes('-proxy-'))?.data;
const proxies = manifest.one('Deployment', 'every-proxy');
const pod = servers.spec.template.spec;
const [redis] = pod.containers;
const [agent] = pod.initContainers;
const exporterOf = (set: PlainObject) =>
  set.spec.template.spec.containers.find(({ name }: PlainObject) => name === 'exporter');
const env = Object.fromEntries(agent.env.map(({ name, value }: PlainObject) => [name, value]));

describe('a topology that sets every prop', () => {
  test('has the given numbers of servers and Sentinels', () => {
    expect(servers.spec.replicas).toBe(4);
    expect(sentinels.spec.replicas).toBe(5);
    expect(env.SERVERS.split(' ')).toHaveLength(4);
    expect(env.SENTINELS).toBe(
      [0, 1, 2, 3, 4].map((i) => `every-sentinel-${i}.$(NAMESPACE).svc.cluster.example.`).join(' '),
    );
  });

  test('runs the engine image pinned by digest', () => {
    const image = `registry.example/redis:8.2.2@${EVERY_PROP.engine.digest}`;
    const containers = [pod.containers[0], sentinels.spec.template.spec.containers[0]];
    expect(new Set(containers.map((container: PlainObject) => container.image))).toEqual(new Set([image]));
    for (const { env } of containers) expect(env).toContainEqual({ name: 'ENGINE', value: 'redis' });
    expect([agent.image, sentinels.spec.template.spec.initContainers[0].image]).toEqual(
      Array(2).fill('registry.example/node:26'),
    );
    expect(exporterOf(servers).image).toBe('registry.example/exporter:1');
  });

  test('passes the settings to the agents', () => {
    expect(env).toMatchObject({
      TOPOLOGY: 'every',
      PARTS: 'server',
      MASTER_NAME: 'primary',
      QUORUM: '4',
      DOWN_AFTER_MS: '6000',
      FAILOVER_TIMEOUT_MS: '20000',
      SENTINEL_DEBUG: 'TILT-PERIOD 7000 ELECTION-TIMEOUT 1000 INFO-PERIOD 700 ASK-PERIOD 600 PING-PERIOD 800',
      WHEN_EMPTY: 'stay-down',
      PERSISTENT: 'yes',
      MIN_REPLICAS: '2',
      MAX_LAG: '4',
      GRACE: '90',
      PASSWORD_FILE: '/etc/redis-sentinel/auth/password',
      SENTINEL_PASSWORD_FILE: '/etc/redis-sentinel/sentinel-auth/password',
    });
  });

  test('has the given resource requests and limits', () => {
    const [sentinel] = sentinels.spec.template.spec.containers;
    expect(redis.resources).toEqual({ requests: { cpu: '2', memory: '6Gi' }, limits: { cpu: '4', memory: '8Gi' } });
    expect(sentinel.resources).toEqual({
      requests: { cpu: '70m', memory: '80Mi' },
      limits: { cpu: '2', memory: '80Mi' },
    });
    for (const set of [servers, sentinels]) {
      expect(exporterOf(set).resources).toEqual({
        requests: { cpu: '5m', memory: '48Mi' },
        limits: { cpu: '2', memory: '48Mi' },
      });
    }
    for (const { resources } of [agent, sentinels.spec.template.spec.initContainers[0]]) {
      expect(resources).toEqual({ requests: { cpu: '30m', memory: '112Mi' }, limits: { cpu: '2', memory: '112Mi' } });
    }
  });

  test('has volumes of the given size and storage class', () => {
    const volume = (set: PlainObject) => set.spec.volumeClaimTemplates[0].spec;
    expect(volume(servers)).toMatchObject({ storageClassName: 'fast', resources: { requests: { storage: '40Gi' } } });
    expect(volume(sentinels)).toMatchObject({
      storageClassName: 'slow',
      resources: { requests: { storage: '200Mi' } },
    });
  });

  test('has preferred, not required, node anti-affinity', () => {
    const { podAntiAffinity } = pod.affinity;
    expect(podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution).toBeUndefined();
    expect(podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution).toHaveLength(1);
  });

  test('takes the password from the given key of the given Secret', () => {
    expect(manifest.all('Secret')).toEqual([]);
    expect(manifest.cache.password).toEqual({ name: 'vault-password', key: 'redis' });
  });

  test('admits clients from the given namespaces', () => {
    const [{ from }] = manifest.one('NetworkPolicy', 'every-servers').spec.ingress;
    expect(from.at(-1)).toEqual({ ipBlock: { cidr: '10.0.0.0/8' } });
    expect(from.at(-2)).toEqual({
      namespaceSelector: {
        matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'In', values: ['shop', 'search'] }],
      },
      podSelector: { matchLabels: { 'cdk8s-redis-sentinel/client-every': 'true' } },
    });
  });

  test('puts the labels and annotations on every object, and the labels on the pods', () => {
    for (const { metadata } of manifest.objects) {
      expect(metadata).toMatchObject({ labels: { team: 'shop' }, annotations: { contact: 'shop@example.com' } });
    }
    expect(servers.spec.template.metadata.labels.team).toBe('shop');
    expect(servers.spec.selector.matchLabels.team).toBeUndefined();
  });

  test('writes the settings to redis.conf and sentinel.conf', () => {
    expect(config['redis.conf']).toContain('\nmaxmemory-policy volatile-lfu\n');
    expect(config['redis.conf']).toContain('\nappendfsync always\n');
    expect(config['redis.conf']).toContain('\nmin-replicas-to-write 2\nmin-replicas-max-lag 4\n');
    expect(config['sentinel.conf']).toContain('\nsentinel down-after-milliseconds primary 6000\n');
    expect(config['sentinel.conf']).toContain('\nsentinel failover-timeout primary 20000\n');
    expect(config['sentinel.conf']).toContain('\nsentinel parallel-syncs primary 2\n');
  });

  test('writes custom directives, maxmemory and snapshots to redis.conf without duplicates', () => {
    const lines = config['redis.conf'].trimEnd().split('\n');
    expect(lines).toEqual(
      expect.arrayContaining([
        `maxmemory ${5 * 2 ** 30}`,
        `repl-backlog-size ${200 * 2 ** 20}`,
        'save 900 1',
        'save 60 1000',
        'slowlog-max-len 512',
        'hz 20',
        'tcp-keepalive 30',
        'loadmodule /usr/local/lib/redis/modules/rejson.so',
      ]),
    );
    expect(lines.filter((line: string) => line.startsWith('tcp-keepalive'))).toHaveLength(1);
  });

  test('stops writes after a failed snapshot only if there is no append-only file', () => {
    const setting = (persistence: Persistence) => {
      const conf: string = synth({ ...EVERY_PROP, persistence }).config.data['redis.conf'];
      return /^stop-writes-on-bgsave-error (.*)$/m.exec(conf)?.[1];
    };
    expect(setting(Persistence.of({ appendOnly: {}, snapshots: {} }))).toBe('no');
    expect(setting(Persistence.of({ snapshots: {} }))).toBeUndefined();
    expect(setting(Persistence.of({ appendOnly: {} }))).toBeUndefined();
  });

  test('sets the PVC labels, annotations and retention policy', () => {
    const [claim] = servers.spec.volumeClaimTemplates;
    expect(claim.metadata.labels).toMatchObject({ backup: 'daily', ...servers.spec.selector.matchLabels });
    expect(claim.metadata.annotations).toEqual({ owner: 'shop' });
    expect(servers.spec.persistentVolumeClaimRetentionPolicy).toEqual({ whenDeleted: 'Delete', whenScaled: 'Retain' });
  });

  test('applies the pod options to servers, Sentinels, proxies, the mover, the archiver and Jobs', () => {
    const { all } = synth({ ...EVERY_PROP, auth: Auth.generated(), verification: true });
    const pods = [...all('StatefulSet'), ...all('Deployment'), ...all('Job')].map((one) => one.spec.template);
    expect(pods).toHaveLength(7);
    for (const { metadata, spec } of pods) {
      expect(spec).toMatchObject({
        tolerations: [{ key: 'dedicated', operator: 'Exists' }],
        nodeSelector: { disk: 'ssd' },
        affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [] } },
        priorityClassName: 'high',
        runtimeClassName: 'gvisor',
        imagePullSecrets: [{ name: 'pull' }],
        securityContext: { runAsUser: 1234, runAsGroup: 1234, fsGroup: 1234 },
        // `podTemplate` added this.
        hostAliases: [],
      });
      expect(metadata.labels).toMatchObject({ tier: 'data', team: 'shop' });
      expect(metadata.annotations).toMatchObject({ 'sidecar.istio.io/inject': 'false' });
    }
    expect(all('ServiceAccount').map(({ metadata }) => metadata.name)).toEqual(['every-auth', 'every-backup']);
    for (const { spec } of all('Job')) {
      expect(spec.template.spec.containers[0].resources.limits).toEqual({ cpu: '2', memory: '100Mi' });
    }
  });

  test("mounts the Sentinels' own Secret in the agent, but not in the verification Job", () => {
    expect(agent.volumeMounts).toContainEqual({
      name: 'sentinel-auth',
      mountPath: '/etc/redis-sentinel/sentinel-auth',
      readOnly: true,
    });
    const [verify] = synth({ ...EVERY_PROP, verification: true }).one('Job').spec.template.spec.containers;
    expect(verify.volumeMounts.map(({ name }: PlainObject) => name)).toEqual(['program', 'password', 'tls']);
  });

  test('has alerts that link to the runbooks, and a dashboard in the given folder', () => {
    const { metadata, spec } = manifest.one('PrometheusRule', 'every-alerts');
    expect(metadata.labels.release).toBe('prometheus');
    expect(spec.groups[0].rules[0].annotations.runbook_url).toMatch(/^https:\/\/wiki\.example\/runbooks#/);
    expect(manifest.one('ConfigMap', 'every-dashboard').metadata.annotations.grafana_folder).toBe('Redis');
  });

  test('admits metrics scrapers to agents and exporters, and limits DNS to kube-dns', () => {
    const { ingress, egress } = manifest.one('NetworkPolicy', 'every-servers').spec;
    const ruleOf = (number: number) => ingress.find(({ ports }: PlainObject) => ports[0].port === number);
    const scrapers = ruleOf(8379).from.at(-1);
    expect(ruleOf(8379).ports).toEqual([{ protocol: 'TCP', port: 8379 }]);
    expect(scrapers.namespaceSelector.matchExpressions[0].values).toEqual(['monitoring']);
    expect(ruleOf(8385)).toEqual({ from: [scrapers], ports: [8385, 9121].map((port) => ({ protocol: 'TCP', port })) });
    expect(egress.at(-1).to[0].podSelector.matchLabels).toEqual({ 'k8s-app': 'kube-dns' });
  });

  test('has the given number of proxies, with the given image and resources', () => {
    const [haproxy] = proxies.spec.template.spec.containers;
    expect(proxies.spec.replicas).toBe(3);
    expect(haproxy.image).toBe('registry.example/haproxy:3.2');
    expect(haproxy.resources).toEqual({
      requests: { cpu: '60m', memory: '72Mi' },
      limits: { cpu: '2', memory: '72Mi' },
    });
    expect(proxies.spec.template.spec.terminationGracePeriodSeconds).toBe(90);
    expect(proxyConfig['haproxy.cfg']).toContain('\n  hard-stop-after 80s\n');
    expect(haproxy.env).toContainEqual({ name: 'SERVER_3', value: 'every-3.$(NAMESPACE).svc.cluster.example.' });
  });

  test('configures the Services as given', () => {
    expect(manifest.one('Service', 'every-master')).toMatchObject({
      metadata: {
        annotations: { contact: 'shop@example.com', 'external-dns.alpha.kubernetes.io/hostname': 'redis.example' },
      },
      spec: {
        type: 'LoadBalancer',
        loadBalancerClass: 'service.k8s.aws/nlb',
        loadBalancerSourceRanges: ['10.0.0.0/8'],
        ports: [{ name: 'redis', port: 6379, targetPort: 'master', nodePort: 30001 }],
      },
    });
    const sentinel = manifest.one('Service', 'every-sentinel');
    expect(sentinel.metadata.annotations).toMatchObject({ team: 'shop' });
    expect(manifest.one('Service', 'every-read').spec.type).toBeUndefined();
    expect(manifest.cache.masterAddress).toBe('every-master.caches.svc.cluster.example:6379');
    expect(manifest.cache.readAddress).toBe('every-read.caches.svc.cluster.example:6379');
  });

  test('requires spreading across zones', () => {
    expect(pod.topologySpreadConstraints[0].whenUnsatisfiable).toBe('DoNotSchedule');
  });

  test('applies the verification options', () => {
    const { metadata, spec } = synth({ ...EVERY_PROP, verification: EVERY_OPTION }).one('Job');
    const [container] = spec.template.spec.containers;
    expect(metadata.annotations).toMatchObject({ 'kustomize.toolkit.fluxcd.io/force': 'enabled' });
    expect(container.image).toBe('registry.example/node:27');
    expect(spec.ttlSecondsAfterFinished).toBe(7200);
    const asked = Object.fromEntries(container.env.map(({ name, value }: PlainObject) => [name, value]));
    expect(asked).toMatchObject({ MODE: 'switchover', DRILL_LIMIT: '90', DRILL_WRITERS: '2', READY_TIMEOUT: '200' });
  });

  test('returns fully qualified Sentinel addresses', () => {
    expect(manifest.cache.sentinelAddresses[4]).toBe('every-sentinel-4.caches.svc.cluster.example:26379');
  });
});
