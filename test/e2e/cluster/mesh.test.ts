// @module-tag long
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { NODE_IMAGE } from '../../../src/constructs/kube/images.js';
import { RESTRICTED_CONTAINER } from '../../../src/constructs/kube/pod.js';
import { POD_NAME_LABEL } from '../../../src/contract/names.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { POD_DELETED, SIGKILL, TIMES, underLoad } from './support/faults.js';
import type { KubeObject, Service } from './support/objects.js';
import { synthesized } from './support/synth.js';

const PROGRAM = readFileSync(join(import.meta.dirname, 'support/mesh-proxy.cjs'), 'utf8');
const PROXY = { app: 'mesh-proxy' };
const FIRST_PROXY_PORT = 20_000;

it('fails over with a proxy in every connection, and loses no write', async () => {
  const manifest = await synthesized('mesh.yaml');
  const topology = await Deployment.create(manifest, 'mesh');
  onTestFinished(() => topology.delete());
  await withDiagnostics([topology], async () => {
    await topology.apply(throughProxy(manifest.objects));
    await topology.ready(180);
    await topology.verified(120);
    await topology.client.start();
    for (const fault of [SIGKILL, POD_DELETED]) {
      const { report, masters } = await underLoad(topology, fault, { times: TIMES });
      expect(report.lost).toEqual([]);
      expect(new Set(masters).size).toBeGreaterThan(1);
    }
  });
});

/** Points each per-pod Service at the proxy, which forwards to a copy of the original Service. */
function throughProxy(objects: readonly KubeObject[]): KubeObject[] {
  const isPerPod = (object: KubeObject) =>
    object.kind === 'Service' && (object as Service).spec.selector?.[POD_NAME_LABEL];
  const routes: [number, string, number][] = [];
  const services = (objects.filter(isPerPod) as Service[]).flatMap((service) => {
    const name = `direct-${service.metadata.name}`;
    const ports = service.spec.ports.map((port) => {
      const targetPort = FIRST_PROXY_PORT + routes.length;
      routes.push([targetPort, name, port.port]);
      return { ...port, targetPort };
    });
    return [
      { ...service, metadata: { name } },
      { ...service, spec: { ...service.spec, selector: PROXY, ports } },
    ];
  });
  const container = {
    name: 'proxy',
    image: NODE_IMAGE,
    command: ['node', '-e', PROGRAM, JSON.stringify(routes)],
    resources: { requests: { cpu: '200m' } },
    securityContext: {
      ...RESTRICTED_CONTAINER,
      runAsNonRoot: true,
      runAsUser: 1000,
      seccompProfile: { type: 'RuntimeDefault' },
    },
  };
  const proxy = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'mesh-proxy', labels: PROXY },
    spec: { containers: [container] },
  };
  return [...services, proxy, ...objects.filter((object) => !isPerPod(object))] as KubeObject[];
}
