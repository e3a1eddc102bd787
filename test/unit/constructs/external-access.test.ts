import { describe, expect, test } from 'vitest';
import { Network, Profile, type RedisSentinelProps, Sentinels, Tls } from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';

const network = Network.clients({ from: [{ ipBlock: { cidr: '10.0.0.0/8' } }] });
const external = { host: 'redis.example.com', firstPort: 30100 };
const EXPOSED: RedisSentinelProps = { network, allowPlainText: true, access: { external } };

/** Lists each external Service with its ports, as `port>target`. */
function externalPorts(props: RedisSentinelProps): Record<string, string> {
  const services = synth({ ...EXPOSED, ...props })
    .all('Service')
    .filter(({ metadata }) => metadata.name.endsWith('-external'));
  const portsOf = ({ spec }: PlainObject) =>
    spec.ports.map((port: PlainObject) => `${port.nodePort}>${port.targetPort}`);
  return Object.fromEntries(services.map((service) => [service.metadata.name, portsOf(service).join(' ')]));
}

describe('access.external', () => {
  test('gives each pod its own node ports', () => {
    expect(externalPorts({ profile: Profile.ASYNC })).toEqual({
      'cache-0-external': '30100>26381 30101>6379',
      'cache-1-external': '30103>26381 30104>6379',
      'cache-2-external': '30106>26381 30107>6379',
    });
  });

  test('adds a port for reads in the durable profile, and moves no other port', () => {
    expect(externalPorts({ profile: Profile.DURABLE })['cache-1-external']).toBe('30103>26381 30104>6379 30105>6381');
  });

  test('runs the gateway only beside the Sentinels if these have their own pods', () => {
    const props = { servers: 4, profile: Profile.ASYNC, sentinels: Sentinels.separate({ count: 3 }) };
    expect(externalPorts(props)).toMatchObject({
      'cache-1-external': '30104>6379',
      'cache-sentinel-2-external': '30106>26381',
    });
    const sidecars = synth({ ...EXPOSED, ...props })
      .all('StatefulSet')
      .map(({ spec }) => spec.template.spec.initContainers.map(({ name }: PlainObject) => name));
    expect(sidecars).toEqual([['agent'], ['agent', 'gateway']]);
  });

  test('changes nothing that the agent, the engines or in-cluster clients use', () => {
    const inCluster = (props: RedisSentinelProps) => {
      const { one, config } = synth(props);
      const { initContainers, containers } = one('StatefulSet', 'cache').spec.template.spec;
      // The main container also declares the gateway's ports.
      const others = [...initContainers, ...containers]
        .filter(({ name }) => name !== 'gateway')
        .map(({ ports, ...container }) => ({
          ...container,
          ports: ports?.filter(({ name }: PlainObject) => name !== 'gateway' && name !== 'external'),
        }));
      return [
        others,
        config,
        one('ConfigMap', 'cache-client'),
        one('Service', 'cache-0'),
        one('Service', 'cache-sentinel'),
      ];
    };
    expect(inCluster(EXPOSED)).toEqual(inCluster({ network }));
  });

  test('allows the clients to reach the front', () => {
    const { ingress } = synth(EXPOSED).one('NetworkPolicy', 'cache-servers').spec;
    const rule = ingress.find(({ ports }: PlainObject) => ports.some(({ port }: PlainObject) => port === 26381));
    expect(rule.from).toContainEqual({ ipBlock: { cidr: '10.0.0.0/8' } });
  });

  test.each([
    ['redis.example.com', 'dnsNames'],
    ['192.0.2.7', 'ipAddresses'],
  ])('puts the host %s into the certificate', (host, field) => {
    const tls = Tls.certManager({ issuer: { name: 'ca' } });
    const { one } = synth({ network, namespace: 'caches', tls, access: { external: { ...external, host } } });
    expect(one('Certificate', 'cache-redis-sentinel-tls').spec[field]).toContain(host);
  });

  test.each<[string, RedisSentinelProps]>([
    ['must be a lower-case DNS name', { access: { external: { ...external, host: 'redis.example.com:6379' } } }],
    ['must be a lower-case DNS name', { access: { external: { ...external, host: '10.0.0.256' } } }],
    ['must be from 30000 to 32759, got 6379', { access: { external: { ...external, firstPort: 6379 } } }],
    ['must be from 30000 to 32759, got 32760', { access: { external: { ...external, firstPort: 32760 } } }],
    ['reserves 30100 to 30108', { access: { external, master: { type: 'NodePort', nodePort: 30108 } } }],
    ['must not be set for a NodePort Service', { access: { external: { ...external, loadBalancerClass: 'a' } } }],
    ['would block all clients', { network: Network.clients() }],
    ["'access.sentinel.type' is unknown", { access: { sentinel: { type: 'LoadBalancer' } as never } }],
  ])('is refused with "%s"', (message, props) => {
    expect(() => synth({ ...EXPOSED, ...props })).toThrow(message);
  });
});

test('a topology without access.external and without the durable profile has no gateway', () => {
  const { all } = synth({ profile: Profile.ASYNC });
  const names = all('ConfigMap').map(({ metadata }) => metadata.name);
  expect(JSON.stringify([names, all('StatefulSet'), all('Service')])).not.toMatch(/gateway|external/);
});
