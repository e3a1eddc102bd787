import { Size } from 'cdk8s';
import { describe, expect, it } from 'vitest';
import { amountOf } from '../../../src/constructs/schema/quantities.js';
import { Network, Profile, type RedisSentinelProps, Tls } from '../../../src/index.js';
import { type PlainObject, type Synthesized, synth } from './synth.js';

const OTHER_PROFILES = ['ASYNC', 'CACHE'] as const;

const durable = (props: RedisSentinelProps = {}) => synth({ profile: Profile.DURABLE, ...props });

/** Returns the number of a port in the servers' pods, as Kubernetes resolves a name. */
function resolve({ one }: Synthesized, port: number | string): number | undefined {
  const { containers, initContainers } = one('StatefulSet').spec.template.spec;
  const ports = [...containers, ...initContainers].flatMap((container) => container.ports ?? []);
  return typeof port === 'number' ? port : ports.find(({ name }) => name === port)?.containerPort;
}

/** Returns the port in the pods of `pods` to which the Service of `applied` routes. */
function routed(applied: Synthesized, pods: Synthesized, servicePort: number): number | undefined {
  const { ports } = applied.one('Service', 'cache-0').spec;
  return resolve(pods, ports.find(({ port }: PlainObject) => port === servicePort).targetPort);
}

/** Returns the port in the pods of `pods` that a client reaches through the Service and the NetworkPolicy of `applied`. */
function reached(applied: Synthesized, pods: Synthesized, servicePort: number): number | 'blocked' {
  const target = routed(applied, pods, servicePort);
  const [label] = Object.keys(applied.cache.clientLabels) as [string];
  const allowed = applied
    .one('NetworkPolicy', 'cache-servers')
    .spec.ingress.filter(({ from }: PlainObject) =>
      from.some((peer: PlainObject) => peer.podSelector?.matchLabels[label]),
    )
    .flatMap(({ ports }: PlainObject) => ports.map(({ port }: PlainObject) => resolve(pods, port)));
  return target !== undefined && allowed.includes(target) ? target : 'blocked';
}

describe('the durable profile', () => {
  it('lets clients reach only the gateway', () => {
    const topology = durable();
    const ports = [6379, 6380, 6381, 26379, 26380].map((port) => reached(topology, topology, port));
    expect(ports).toEqual([6379, 'blocked', 6381, 26379, 'blocked']);
    expect(resolve(topology, topology.one('Service', 'cache-sentinel').spec.ports[0].targetPort)).toBe(26379);
    expect(['redis', 'server', 'sentinel'].map((name) => resolve(topology, name))).toEqual([6379, 6380, 26380]);
  });

  it('passes on whether the server has I/O threads, which change the order of its reports', () => {
    const hasVariable = (ioThreads: number) =>
      JSON.stringify(synth({ ioThreads, resources: { redis: { cpu: '2' } } }).one('StatefulSet', 'cache')).includes(
        '"IO_THREADS"',
      );
    expect([1, 2].map(hasVariable)).toEqual([false, true]);
  });

  it.each(OTHER_PROFILES)('keeps the old pods reachable during a switch from and to %s', (name) => {
    const other = synth({ profile: Profile[name] });
    expect([6379, 26379].map((port) => reached(durable(), other, port))).toEqual([6379, 26379]);
    expect([6379, 26379].map((port) => reached(other, durable(), port))).toEqual([6379, 26379]);
    for (const applied of [other, durable()]) {
      const ownPorts = (pods: Synthesized) => [6380, 26380].map((port) => routed(applied, pods, port));
      expect([ownPorts(other), ownPorts(durable())]).toEqual([
        [6379, 26379],
        [6380, 26380],
      ]);
    }
    expect(other.all('NetworkPolicy')).toEqual(durable().all('NetworkPolicy'));
  });

  it.each(OTHER_PROFILES)('has the sidecar, the proxies and the egress ports of %s', (name) => {
    const clientSide = (profile: Profile) => {
      const topology = synth({ profile, access: { master: true, read: true, sidecar: true } });
      const { cache, all } = topology;
      const configs = all('ConfigMap').filter(({ data }) => 'follow.lua' in data);
      return { configs, proxies: all('Deployment'), egress: cache.containers, ports: cache.clientFacts.ports };
    };
    expect(clientSide(Profile[name])).toEqual(clientSide(Profile.DURABLE));
    const other = synth({ profile: Profile[name] });
    expect(reached(other, other, 6381)).toBe(6379);
  });

  it('requests at most 1,400Mi for three servers of 256Mi', () => {
    const { containers, initContainers } = durable({ memory: Size.mebibytes(256) }).one('StatefulSet').spec.template
      .spec;
    const requests = [...containers, ...initContainers].map(
      ({ resources }) => amountOf(resources.requests.memory) ?? NaN,
    );
    expect((3 * requests.reduce((sum, bytes) => sum + bytes)) / 2 ** 20).toBeLessThanOrEqual(1400);
  });

  it.each<[string, RedisSentinelProps]>([
    ['plain text', {}],
    ['TLS', { tls: Tls.fromSecret() }],
    [
      'TLS and external clients',
      {
        tls: Tls.fromSecret(),
        network: Network.open(),
        access: { external: { host: 'example.com', firstPort: 30100 } },
      },
    ],
  ])('admits 4,000 clients to each server and Sentinel with %s', (_, props) => {
    const { initContainers } = durable(props).one('StatefulSet').spec.template.spec;
    const { env } = initContainers.find(({ name }: PlainObject) => name === 'gateway');
    for (const limit of ['FRONT_CONNECTIONS', 'RELAY_CONNECTIONS'])
      expect(Number(env.find(({ name }: PlainObject) => name === limit).value), limit).toBeGreaterThanOrEqual(4000);
  });

  it('points the proxies and the sidecar to the relay', () => {
    const files = Object.assign(
      {},
      ...durable({ access: { master: true, read: true, sidecar: true } })
        .all('ConfigMap')
        .map(({ data }) => data),
    );
    const ports = (file: string, backend: string) => {
      const section = files[file].split('\n\n').find((text: string) => text.startsWith(`backend ${backend}\n`));
      return [...new Set(section.match(/(?<=:)\d+(?=")/g))];
    };
    for (const file of ['haproxy.cfg', 'sidecar.cfg'])
      expect([ports(file, 'master'), ports(file, 'read')], file).toEqual([['6379'], ['6381']]);
  });

  it("lets neither the verification nor a client reach the gateway's HTTP port", () => {
    const topology = durable({ verification: {} });
    expect(JSON.stringify(topology.all('NetworkPolicy'))).not.toContain(':8385');
  });

  it('kills a hung gateway within 20 seconds, although it cannot handle SIGTERM', () => {
    const pod = durable().one('StatefulSet').spec.template.spec;
    const probe = pod.initContainers.find(({ name }: PlainObject) => name === 'gateway').livenessProbe;
    const grace = probe.terminationGracePeriodSeconds ?? pod.terminationGracePeriodSeconds;
    expect(probe.periodSeconds * probe.failureThreshold + probe.timeoutSeconds + grace).toBeLessThanOrEqual(20);
  });
});
