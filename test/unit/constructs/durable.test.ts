import { describe, expect, it } from 'vitest';
import { Profile, type RedisSentinelProps, Tls } from '../../../src/index.js';
import { type PlainObject, type Synthesized, synth } from './synth.js';

const durable = (props: RedisSentinelProps = {}) => synth({ profile: Profile.DURABLE, ...props });

/** Returns the number of a port in the servers' pods, as Kubernetes resolves a name. */
function resolve({ one }: Synthesized, port: number | string): number | undefined {
  const { containers, initContainers } = one('StatefulSet').spec.template.spec;
  const ports = [...containers, ...initContainers].flatMap((container) => container.ports ?? []);
  return typeof port === 'number' ? port : ports.find(({ name }) => name === port)?.containerPort;
}

/** Returns the port in the pods of `pods` that a client reaches through the Service and the NetworkPolicy of `applied`. */
function reached(applied: Synthesized, pods: Synthesized, servicePort: number): number | 'blocked' {
  const { targetPort } = applied
    .one('Service', 'cache-0')
    .spec.ports.find(({ port }: PlainObject) => port === servicePort);
  const target = resolve(pods, targetPort);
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
    expect(ports).toEqual(['blocked', 6380, 6381, 26379, 'blocked']);
    expect(resolve(topology, topology.one('Service', 'cache-sentinel').spec.ports[0].targetPort)).toBe(26379);
    expect(resolve(topology, 'sentinel')).toBe(26380);
  });

  it('keeps the old pods reachable during a switch from and to strict', () => {
    const strict = synth({ profile: Profile.STRICT });
    expect([6379, 6380, 26379].map((port) => reached(durable(), strict, port))).toEqual([6379, 6379, 26379]);
    expect([6379, 6380, 26379].map((port) => reached(strict, durable(), port))).toEqual([6379, 6380, 26379]);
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
      expect([ports(file, 'master'), ports(file, 'read')], file).toEqual([['6380'], ['6381']]);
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

  it('has the rules of strict, and refuses a TLS transition', () => {
    expect(() => durable({ servers: 5, writeSafety: { minReplicasToWrite: 1 } })).toThrow(
      /at least 2 with 5 servers in the durable/,
    );
    expect(() => durable({ tls: Tls.fromSecret(undefined, { transition: 'accept' }) })).toThrow(/'profile: strict'/);
  });
});
