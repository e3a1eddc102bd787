import { ApiObject, JsonPatch, Testing } from 'cdk8s';
import { expect, test } from 'vitest';
import { KubeJob } from '../../../../src/constructs/kube/k8s.js';
import { addService, addWorkload } from '../../../../src/constructs/kube/objects.js';
import { RedisSentinel } from '../../../../src/index.js';

const METADATA = { name: 'cache' };

test('keeps quantities, named ports, clusterIP and the restartPolicy of a sidecar', () => {
  const sidecar = {
    name: 'agent',
    image: 'node',
    restartPolicy: 'Always',
    resources: { limits: { memory: '1Gi', cpu: 1 } },
  } as const;
  const template = { metadata: { labels: {} }, spec: { containers: [], initContainers: [sidecar], volumes: [] } };
  const ports = [{ name: 'redis', port: 1, targetPort: 'redis' }];
  const chart = Testing.chart();
  addWorkload(chart, 'Job', KubeJob, METADATA, { template });
  addService(chart, 'Service', METADATA, { clusterIp: 'None', ports });
  expect(chart.toJson()).toMatchObject([{ spec: { template } }, { spec: { clusterIP: 'None', ports } }]);
});

test("keeps fields of any Kubernetes version from a user's podTemplate and JSON patches", () => {
  const resources = { limits: { cpu: '2' } };
  const cache = new RedisSentinel(Testing.chart(), 'cache', {
    name: 'cache',
    podTemplate: (spec) => ({ ...spec, resources }),
  });
  const servers = ApiObject.of(cache);
  servers.addJsonPatch(JsonPatch.add('/spec/updateStrategy/rollingUpdate', { maxUnavailable: '50%' }));
  expect(servers.toJson().spec).toMatchObject({
    template: { spec: { resources } },
    updateStrategy: { rollingUpdate: { maxUnavailable: '50%' } },
  });
});
