import { describe, expect, test } from 'vitest';
import { containersOf, podSpecsIn } from '../../../src/cli/shared/kubernetes.js';
import { RELEASE_FILES } from '../../../src/constructs/kube/release-files.js';
import { amountOf } from '../../../src/constructs/schema/quantities.js';
import { COMPONENT, TOPOLOGY } from '../../../src/contract/names.js';
import { everyFeature, LONGEST_NAME } from '../../support/every-feature.js';
import type { PlainObject } from './synth.js';

// test/e2e/cluster/every-object.test.ts sends the same objects to a real API server.
const TOPOLOGIES = everyFeature();

/** Controllers append suffixes to these names, and use the results as label values of at most 63 characters. */
const MAX_NAME_LENGTH: Readonly<Record<string, number>> = { CronJob: 52, StatefulSet: 52, Job: 63, Service: 63 };

const titleOf = ({ kind, metadata }: PlainObject) => `${kind} ${metadata.name.replace(LONGEST_NAME, 'NAME')}`;
const templateOf = ({ spec }: PlainObject) => spec?.template ?? spec?.jobTemplate?.spec.template;

test('the topologies contain every component', () => {
  const components = TOPOLOGIES.flatMap(({ objects }) => objects.map(({ metadata }) => metadata.labels?.[COMPONENT]));
  expect(components).toEqual(
    expect.arrayContaining([
      'server',
      'sentinel',
      'proxy',
      'verification',
      'secret',
      'mover',
      'bridge',
      'backup',
      'archive',
    ]),
  );
});

describe.each(TOPOLOGIES)('a topology $title', ({ objects }: { objects: readonly PlainObject[] }) => {
  const ofKind = (...kinds: string[]) => objects.filter(({ kind }) => kinds.includes(kind));
  const workloads = objects.filter(templateOf);
  const containers = workloads.flatMap((workload) =>
    containersOf(templateOf(workload).spec).map((one) => ({ ...one, title: `${titleOf(workload)} ${one.name}` })),
  );

  test('has names that Kubernetes and its controllers accept', () => {
    const tooLong = objects.filter(({ kind, metadata }) => metadata.name.length > (MAX_NAME_LENGTH[kind] ?? 253));
    expect(tooLong.map(titleOf)).toEqual([]);
  });

  test("has its own and the user's labels and annotations on every object, Job template and pod", () => {
    const labels = { [TOPOLOGY]: LONGEST_NAME, team: 'shop' };
    for (const object of objects) {
      for (const { metadata } of [object, object.spec?.jobTemplate ?? object]) {
        expect(metadata, titleOf(object)).toMatchObject({ labels, annotations: { contact: 'shop' } });
      }
    }
    for (const workload of workloads) {
      expect(templateOf(workload), titleOf(workload)).toMatchObject({
        metadata: { labels: { ...labels, tier: 'data' }, annotations: { owner: 'shop' } },
        spec: { imagePullSecrets: [{ name: 'pull' }], nodeSelector: { 'kubernetes.io/os': 'linux' } },
      });
    }
  });

  test('has requests and limits for CPU and memory in every container', () => {
    const amounts = { cpu: expect.any(String), memory: expect.any(String) };
    for (const { resources, title } of containers) {
      expect(resources, title).toMatchObject({ requests: amounts, limits: amounts });
    }
  });

  test("limits every emptyDir, and requests the space for those on the node's disk", () => {
    for (const workload of workloads) {
      const { spec } = templateOf(workload);
      const emptyDirs = spec.volumes.flatMap(({ emptyDir }: PlainObject) => emptyDir ?? []);
      for (const emptyDir of emptyDirs) expect(emptyDir, titleOf(workload)).toHaveProperty('sizeLimit');
      const onDisk = emptyDirs.filter(({ medium }: PlainObject) => medium !== 'Memory');
      for (const kind of ['requests', 'limits'] as const) {
        const reserved = containersOf(spec).map(({ resources }) => resources?.[kind]?.['ephemeral-storage']);
        expect(sum(reserved), `${kind} of ${titleOf(workload)}`).toBeGreaterThanOrEqual(
          sum(onDisk.map(({ sizeLimit }: PlainObject) => sizeLimit)),
        );
      }
    }
  });

  test('has a restricted security context in every pod and container', () => {
    for (const workload of workloads) {
      const securityContext = { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } };
      expect(templateOf(workload).spec, titleOf(workload)).toMatchObject({ securityContext });
    }
    for (const { securityContext, title } of containers) {
      expect(securityContext, title).toEqual({
        allowPrivilegeEscalation: false,
        readOnlyRootFilesystem: true,
        capabilities: { drop: ['ALL'] },
      });
    }
  });

  // A topology cannot start without its password and its restore. With a deadline, these Jobs would fail permanently
  // while they wait for a quota, an image or a Secret.
  test('has a deadline in every Job, except those that the topology waits for', () => {
    const jobs = ofKind('Job', 'CronJob').map((job) => ({ job, spec: job.spec.jobTemplate?.spec ?? job.spec }));
    for (const { job, spec } of jobs) {
      expect(spec.backoffLimit, titleOf(job)).toBeLessThanOrEqual(6);
      if (/-(auth-\w{8}|user-secrets-\w{8}|restore-\w{8}|recovery)$/.test(job.metadata.name)) continue;
      expect(spec.activeDeadlineSeconds, titleOf(job)).toBeGreaterThan(0);
    }
    for (const cronJob of ofKind('CronJob')) {
      const spec = { concurrencyPolicy: 'Forbid', startingDeadlineSeconds: expect.any(Number) };
      expect(cronJob, titleOf(cronJob)).toMatchObject({ spec });
    }
  });

  test('has one PodDisruptionBudget for each replicated workload, and none that could block a drain', () => {
    for (const workload of workloads) {
      const { labels } = templateOf(workload).metadata;
      const budgets = ofKind('PodDisruptionBudget').filter(({ spec }) =>
        Object.entries(spec.selector.matchLabels).every(([key, value]) => labels[key] === value),
      );
      const expected = [{ spec: { maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' } }];
      expect(budgets, titleOf(workload)).toMatchObject(workload.spec.replicas > 1 ? expected : []);
    }
  });

  test('has a NetworkPolicy with the additional rules for every pod', () => {
    for (const workload of workloads) {
      const component = templateOf(workload).metadata.labels[COMPONENT];
      const policy = ofKind('NetworkPolicy').find(({ spec }) =>
        spec.podSelector.matchExpressions[0].values.includes(component),
      );
      expect(policy?.spec.ingress, titleOf(workload)).toContainEqual({ ports: [{ protocol: 'TCP', port: 15008 }] });
      expect(policy?.spec.egress, titleOf(workload)).toContainEqual({ ports: [{ protocol: 'TCP', port: 15012 }] });
    }
  });

  test('declares no port on a sidecar, because Services cannot find it by name before Kubernetes 1.33', () => {
    for (const workload of workloads) {
      for (const sidecar of templateOf(workload).spec.initContainers ?? []) {
        expect(sidecar, titleOf(workload)).not.toHaveProperty('ports');
      }
    }
  });

  test('turns protocol detection off on every Service port', () => {
    for (const service of ofKind('Service')) {
      for (const port of service.spec.ports) expect(port, titleOf(service)).toMatchObject({ appProtocol: 'tcp' });
    }
  });

  test("turns Flux's variable substitution off in every object that it would change", () => {
    const affected = objects.filter((object) => /\$[{$]/.test(JSON.stringify(object)));
    expect(affected.length).toBeGreaterThan(0);
    for (const object of affected) {
      expect(object.metadata.annotations, titleOf(object)).toHaveProperty(
        ['kustomize.toolkit.fluxcd.io/substitute'],
        'disabled',
      );
    }
  });

  test('protects exactly the immutable ConfigMaps and the passwords from pruning, and makes no sync wait', () => {
    for (const object of objects) {
      const annotations = object.metadata.annotations ?? {};
      const isKept = 'immutable' in object || object.kind.endsWith('Secret');
      const protections = [
        annotations['argocd.argoproj.io/sync-options'] === 'Prune=false',
        annotations['argocd.argoproj.io/compare-options'] === 'IgnoreExtraneous',
        annotations['kustomize.toolkit.fluxcd.io/prune'] === 'disabled',
        annotations['helm.sh/resource-policy'] === 'keep',
      ];
      expect(protections, titleOf(object)).toEqual(Array(4).fill(isKept));
      expect(Object.keys(annotations).join()).not.toMatch(/hook|sync-wave/);
    }
  });

  test('selects no Service by the instance label, which Argo CD overwrites', () => {
    for (const { spec } of ofKind('ServiceMonitor')) {
      expect(spec.selector.matchLabels).not.toHaveProperty(['app.kubernetes.io/instance']);
    }
  });

  test('runs only programs and scripts that export-programs writes', () => {
    const files = JSON.stringify(workloads.flatMap(podSpecsIn)).match(/(?<=\/)[\w-]+\.(cjs|sh)(?=")/g) ?? [];
    expect(Object.keys(RELEASE_FILES)).toEqual(expect.arrayContaining([...new Set(files)]));
  });
});

describe('with hardened images', () => {
  const objects: readonly PlainObject[] = TOPOLOGIES.find(({ title }) => title.includes('hardened'))?.objects ?? [];

  test("only the init container that copies BusyBox uses an image's shell", () => {
    const containers = objects.flatMap(podSpecsIn).flatMap(containersOf);
    const users = containers.filter((container) => JSON.stringify(container).includes('"/bin/sh"'));
    expect(new Set(users.map(({ name }) => name))).toEqual(new Set(['install-shell']));
  });

  test("no ConfigMap holds code, except the script for proxies in applications' pods", () => {
    const files = objects.flatMap(({ data = {} }) => Object.keys(data));
    expect(files.filter((file) => /\.(cjs|sh|lua)/.test(file))).toEqual(['follow.lua']);
  });
});

function sum(quantities: readonly unknown[]): number {
  return quantities.reduce<number>((total, quantity) => total + (amountOf(quantity) ?? 0), 0);
}
