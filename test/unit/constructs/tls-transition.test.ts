import { describe, expect, it } from 'vitest';
import { Profile, Tls, type TlsTransition } from '../../../src/index.js';
import { type PlainObject, synth } from './synth.js';

/** Returns the parts of the manifest that a TLS transition could affect. */
function made(transition?: TlsTransition) {
  const manifest = synth({
    name: 'cache',
    namespace: 'caches',
    profile: Profile.ASYNC,
    tls: Tls.fromSecret(undefined, { transition }),
    metrics: { exporter: true },
    verification: true,
  });
  const { initContainers, containers } = manifest.one('StatefulSet', 'cache').spec.template.spec;
  const [agent] = initContainers;
  const env = (container: PlainObject) =>
    Object.fromEntries(container.env.map(({ name, value }: PlainObject) => [name, value]));
  const exporter = containers.find(({ name }: PlainObject) => name === 'exporter');
  const [verify] = manifest.one('Job').spec.template.spec.containers;
  return {
    agent: env(agent),
    cpu: agent.resources.requests.cpu,
    exporter: exporter.command.join(' '),
    verify: env(verify),
    client: manifest.one('ConfigMap', 'cache-client').data,
    sentinelConf: manifest.config.data['sentinel.conf'],
    services: manifest.all('Service'),
    policy: manifest.one('NetworkPolicy', 'cache-servers'),
  };
}

describe('during a TLS transition', () => {
  const only = made();

  it('agents request more CPU, because all connections pass through them', () => {
    expect([only.cpu, made('accept').cpu, made('prefer').cpu]).toEqual(['50m', '200m', '200m']);
  });

  it.each(['accept', 'prefer'] as const)(
    'in %s, the agents get distinct ports outside the ephemeral range',
    (stage) => {
      const { agent } = made(stage);
      expect(agent).toMatchObject({ TLS_TRANSITION: stage, REDIS_PORT: '6379', SENTINEL_PORT: '26379' });
      const ports = Object.entries(agent).filter(([name]) => name.endsWith('_PORT'));
      expect(ports).toHaveLength(10);
      expect(new Set(ports.map(([, port]) => port)).size).toBe(10);
      // Linux assigns ports from 32768 up to outgoing connections.
      for (const [name, port] of ports) expect(Number(port), name).toBeLessThan(32_768);
      expect(only.agent).not.toHaveProperty('TLS_TRANSITION');
    },
  );

  it('the Services and the NetworkPolicy are unchanged', () => {
    for (const stage of ['accept', 'prefer'] as const) {
      const { services, policy } = made(stage);
      expect([services, policy]).toEqual([only.services, only.policy]);
    }
  });

  it('clients get the plain-text settings in `accept` and the TLS settings in `prefer`', () => {
    expect(made('prefer').client).toEqual(only.client);
    const { REDIS_TLS, REDIS_TLS_CLIENTS, REDIS_CA_SECRET_NAME, REDIS_CA_SECRET_KEY, ...plain } = only.client;
    expect([REDIS_TLS, REDIS_TLS_CLIENTS, REDIS_CA_SECRET_NAME, REDIS_CA_SECRET_KEY]).toEqual([
      'true',
      'none',
      'cache-tls',
      'ca.crt',
    ]);
    expect(made('accept').client).toEqual(plain);
  });

  it('the exporter and the verification use plain text in `accept` and TLS in `prefer`', () => {
    expect(made('accept').exporter).toContain('-redis.addr=redis://127.0.0.1:6379');
    expect(made('accept').verify).not.toHaveProperty('TLS_CA_FILE');
    expect(made('prefer').exporter).toBe(only.exporter);
    expect(made('prefer').verify).toEqual(only.verify);
  });

  it('Sentinels resolve host names from `accept` on, and announce them from `prefer` on', () => {
    const told = (text: string) => text.match(/^sentinel (resolve|announce)-hostnames \w+$/gm);
    expect(told(made('accept').sentinelConf)).toEqual(['sentinel resolve-hostnames yes']);
    expect(told(made('prefer').sentinelConf)).toEqual(told(only.sentinelConf));
    expect(told(only.sentinelConf)).toEqual(['sentinel resolve-hostnames yes', 'sentinel announce-hostnames yes']);
  });
});
