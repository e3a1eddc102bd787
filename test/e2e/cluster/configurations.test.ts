import { describe, expect, it } from 'vitest';
import { SMALL_EPHEMERAL_DEFAULT } from './support/admission.js';
import { type Deployment, PASSWORD } from './support/deployment.js';
import { crash } from './support/faults.js';
import { startedFixture } from './support/fixture.js';
import { NodeAgents } from './support/node-agents.js';
import type { KubeObject, StatefulSet } from './support/objects.js';
import { Pending, until } from './support/wait.js';

/** A UID like those that OpenShift assigns. */
const ANY_USER = 1_000_650_000;

/** Runs redis-cli without a password in the first server's pod. */
const cli = ({ kubectl, manifest }: Deployment, ...args: string[]) =>
  kubectl.exec(manifest.serverNames[0] as string, 'redis', ['redis-cli', ...args]);

describe('a topology', () => {
  it('without a password accepts the clients that its NetworkPolicy allows, and no others', async () => {
    const topology = await startedFixture('no-password');
    expect(await cli(topology, 'PING')).toBe('PONG\n');
    await topology.client.start();
    await topology.healthy(30);
    const { kubectl, manifest } = topology;
    const { name } = topology.client;
    // Without the client label, the NetworkPolicy blocks the pod.
    await kubectl.run(['label', 'pod', name, `cdk8s-redis-sentinel/client-${manifest.name}-`]);
    const connect = `require('net').connect(6379,'${manifest.serverNames[0]}').setTimeout(2000,()=>process.exit(7)).on('connect',()=>process.exit(0)).on('error',()=>process.exit(8))`;
    // A NetworkPolicy takes effect within a second.
    await new Promise((resolve) => setTimeout(resolve, 2000));
    const { stderr, code } = await kubectl.attempt(['exec', name, '-c', 'load', '--', 'node', '-e', connect]);
    expect(code, stderr).toBe(7);
  });

  it('with passwordless Sentinels still requires a password on its servers', async () => {
    const topology = await startedFixture('open-sentinels');
    expect(await cli(topology, '-p', '26379', 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')).toContain('6379');
    expect(await cli(topology, 'PING')).toContain('NOAUTH');
  });

  it('with snapshots only keeps its data through a full outage', async () => {
    const topology = await startedFixture('snapshots');
    await topology.client.start();
    const { master } = await topology.healthy(30);
    const inMaster = (...args: string[]) =>
      topology.kubectl.exec(master, 'redis', ['env', `REDISCLI_AUTH=${PASSWORD}`, 'redis-cli', ...args]);
    expect(await inMaster('SET', 'kept', 'yes')).toBe('OK\n');
    await topology.kubectl.run(['scale', 'statefulset', '--all', '--replicas=0']);
    await topology.kubectl.run(
      ['wait', 'pod', '--for=delete', '--timeout=120s', '-l', 'app.kubernetes.io/component=server'],
      { timeout: 130_000 },
    );
    await topology.apply();
    await topology.ready(120);
    await topology.healthy(60);
    expect(await inMaster('GET', 'kept')).toBe('yes\n');
  });

  it('without a fixed user runs with the UID that the platform assigns', async () => {
    const chosen = (object: KubeObject): KubeObject => {
      const { spec } = object as StatefulSet;
      const pod = spec?.template?.spec as { readonly securityContext?: object } | undefined;
      if (!pod) return object;
      const securityContext = { ...pod.securityContext, runAsUser: ANY_USER, fsGroup: ANY_USER };
      return {
        ...object,
        spec: { ...spec, template: { ...spec.template, spec: { ...pod, securityContext } } },
      } as KubeObject;
    };
    const topology = await startedFixture('any-user', [], chosen);
    expect(await topology.kubectl.exec(topology.manifest.serverNames[0] as string, 'redis', ['id', '-u'])).toBe(
      `${ANY_USER}\n`,
    );
  });

  it('without volumes keeps no dump after a full sync, under a small default limit of ephemeral storage', {
    tags: 'long',
  }, async () => {
    const topology = await startedFixture('ephemeral', [SMALL_EPHEMERAL_DEFAULT]);
    const { kubectl, manifest } = topology;
    await topology.client.start();
    const { master } = await topology.healthy(30);
    const replica = manifest.serverNames.find((name) => name !== master) as string;
    const fill = 'for i in $(seq 60); do head -c 1000000 /dev/urandom | redis-cli -x SET "key:$i"; done';
    await kubectl.exec(master, 'redis', ['env', `REDISCLI_AUTH=${PASSWORD}`, 'sh', '-c', fill]);
    await kubectl.run(['delete', 'pod', replica], { timeout: 90_000 });
    await topology.healthy(120);
    expect(
      await kubectl.exec(replica, 'redis', ['env', `REDISCLI_AUTH=${PASSWORD}`, 'redis-cli', 'EXISTS', 'key:60']),
    ).toBe('1\n');
    await until('the dump is deleted', 10, async () => {
      const files = await kubectl.exec(replica, 'redis', ['ls', '/data/redis']);
      return files.includes('.rdb') ? new Pending(files) : true;
    });
    expect(await kubectl.run(['get', 'events', '--field-selector=reason=Evicted'])).toBe('');
  });

  it('with limits on all containers starts under a ResourceQuota and a default-deny NetworkPolicy', async () => {
    const quota = {
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: 'team' },
      spec: { hard: { 'limits.cpu': '10', 'limits.memory': '4Gi', 'requests.cpu': '2' } },
    };
    const closed = {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'NetworkPolicy',
      metadata: { name: 'default-deny' },
      spec: { podSelector: {}, policyTypes: ['Ingress', 'Egress'] },
    };
    const topology = await startedFixture('quota', [quota, closed]);
    // The policies must also allow all traffic that a failover needs.
    const [master] = (await topology.pods()).filter(
      ({ metadata }) => metadata.name === topology.manifest.serverNames[0],
    );
    if (!master) throw new Error('the first server has no pod');
    await crash(topology, new NodeAgents(), [master]);
    await topology.ready(120);
    await topology.verify();
  });
});
