import { isDeepStrictEqual } from 'node:util';
import { type Labels, objectNames } from '../../contract/names.js';
import { REDIS_PORT, SENTINEL_PORT } from '../../contract/ports.js';
import type { Kubectl } from '../shared/kubectl.js';
import { gitOpsToolOf } from '../shared/kubernetes.js';
import type { MoverPod } from '../shared/mover-pod.js';
import {
  type Service,
  SWITCH_ANNOTATION,
  SWITCHED_LABEL,
  type SwitchRecord,
  switchOf,
} from '../shared/switched-service.js';
import { encode } from '../shared/yaml.js';

/** A Service, and the JSON patch that changes which pods it routes to. */
export interface ServiceSwitch {
  readonly service: Service;
  readonly patch: readonly object[];
  /** The Service after the patch. */
  readonly switched: Service;
}

/**
 * The timeout for the `kubectl patch` that switches a Service. kubectl is started before the cutover, so the timeout
 * must cover the whole cutover. That includes any wait for an earlier, interrupted cutover.
 */
const PATCH_TIMEOUT_MS = 300_000;

/** The label and annotation keys that show which tool manages an object. The first match is used. */
const OWNERS: readonly (readonly [tool: string, key: RegExp])[] = [
  ['Helm', /^(meta\.helm\.sh\/release-name|helm\.sh\/chart)$/],
  ['kubectl apply', /^kubectl\.kubernetes\.io\/last-applied-configuration$/],
];

/**
 * Computes the patch that points a Service at the topology. If `isBack` is true, the patch restores the Service's
 * original selector and ports instead. Throws if the Service cannot be switched.
 */
export async function planSwitch(
  kubectl: Kubectl,
  mover: MoverPod,
  name: string,
  isBack: boolean,
): Promise<ServiceSwitch> {
  const service = await getService(kubectl, name);
  const { metadata, spec } = service;
  const earlier = switchOf(service);
  const before = earlier?.before ?? { selector: spec.selector, ports: spec.ports };
  const { [SWITCHED_LABEL]: _topology, ...labels } = metadata.labels ?? {};
  const { [SWITCH_ANNOTATION]: _switch, ...annotations } = metadata.annotations ?? {};
  if (isBack)
    return earlier ? switchTo(service, before, labels, annotations) : { service, switched: service, patch: [] };

  assertSwitchable(service, mover);
  const names = objectNames(mover.topology);
  const isForSentinels = spec.ports?.some(({ port }) => port === SENTINEL_PORT);
  const model = await getService(kubectl, isForSentinels ? names.sentinels : names.master).catch((error: Error) => {
    throw new Error(`${error.message}. To switch the Service ${name}, add 'access: { master: true }' to the topology.`);
  });
  const ports = spec.ports?.map((port) => ({
    ...port,
    targetPort: isForSentinels && port.port !== SENTINEL_PORT ? REDIS_PORT : model.spec.ports?.[0]?.targetPort,
  }));
  const { selector } = model.spec;
  const note = { [SWITCH_ANNOTATION]: JSON.stringify({ before, selector } satisfies SwitchRecord) };
  return switchTo(
    service,
    { selector, ports },
    { ...labels, [SWITCHED_LABEL]: mover.topology },
    { ...annotations, ...note },
  );
}

/** Matches the labels and annotations that a tool adds when it applies an object. They do not belong in Git. */
const ADDED_BY_TOOLS =
  /^(argocd\.argoproj\.io\/(instance|tracking-id)|\w+\.toolkit\.fluxcd\.io\/name(space)?|kubectl\.kubernetes\.io\/.*)$/;

/**
 * Refuses to change the routing of Services that Argo CD or Flux would change back.
 * @throws Error with the manifests to commit
 */
export function refuseIfReconciled(switches: readonly ServiceSwitch[]): void {
  const reconciled = switches.filter(
    ({ service, switched }) => gitOpsToolOf(service) && !isDeepStrictEqual(service.spec, switched.spec),
  );
  if (reconciled.length === 0) return;
  const own = (all: Labels = {}) =>
    Object.fromEntries(Object.entries(all).filter(([key]) => !ADDED_BY_TOOLS.test(key)));
  const manifests = reconciled.map(({ switched: { metadata, spec } }) => {
    const { name, namespace, labels, annotations } = metadata;
    const { clusterIP: _ip, clusterIPs: _ips, ipFamilies: _families, ...declared } = spec;
    return {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace, labels: own(labels), annotations: own(annotations) },
      spec: declared,
    };
  });
  const causes = reconciled.map(
    ({ service }) => `${gitOpsToolOf(service)} would undo the switch of the Service ${service.metadata.name}.`,
  );
  throw new Error(`${causes.join(' ')} Nothing was changed.
  1. Suspend the sync. See "Suspend syncing" in docs/gitops.md.
  2. Repeat this command with --sync-suspended.
  3. Commit the following manifest, then resume the sync.
---
${encode(manifests).toString().trimEnd()}`);
}

/**
 * Returns a warning if a tool such as Helm manages the Service. That tool would undo the switch to the
 * topology the next time it applies the Service.
 */
export function ownerWarning(service: Service): string | undefined {
  const { metadata } = service;
  const reconciler = gitOpsToolOf(service);
  if (reconciler) return `Commit the switched Service ${metadata.name} before ${reconciler} syncs it again.`;
  const keys = Object.keys({ ...metadata.labels, ...metadata.annotations });
  const operator = metadata.ownerReferences?.find(({ controller }) => controller);
  const [tool] = operator
    ? [`${operator.kind} ${operator.name}`]
    : (OWNERS.find(([, key]) => keys.some((one) => key.test(one))) ?? []);
  if (tool === undefined) return undefined;
  return `The Service ${metadata.name} is managed by ${tool}. If its manifest is applied again, the switch to the topology is undone. Suspend syncs and upgrades of the source first.`;
}

/**
 * Patches a Service as soon as `moved` resolves to true, which means that the cutover has succeeded. kubectl is started
 * in advance and waits for its input, because starting kubectl takes longer than the whole cutover.
 * @returns whether the Service was patched
 */
export async function applySwitch(
  kubectl: Kubectl,
  { service, patch }: ServiceSwitch,
  moved: Promise<boolean>,
): Promise<boolean> {
  if (patch.length === 0) return false;
  const { name } = service.metadata;
  const object = JSON.stringify({ apiVersion: 'v1', kind: 'Service', metadata: { name } });
  const stdin = moved.then((isMoved) => (isMoved ? object : ''));
  const args = ['patch', '-f', '-', '--type=json', '-p', JSON.stringify(patch)];
  const failure = await kubectl.run(args, { uninterruptible: true, timeout: PATCH_TIMEOUT_MS, stdin }).then(
    () => undefined,
    (error: Error) => error,
  );
  // If the cutover failed, kubectl received no input, so its failure is expected.
  if (!(await moved)) return false;
  if (failure)
    throw new Error(
      `The writes have moved, but the Service ${name} was not switched. Repeat this command. ${failure.message}`,
    );
  return true;
}

function assertSwitchable({ metadata: { name, namespace }, spec }: Service, mover: MoverPod): void {
  if (mover.direction === 'to') {
    throw new Error(`--switch-service does not work with 'migrateTo'. Point ${name} at the target yourself.`);
  }
  if (spec.clusterIP === 'None') {
    throw new Error(
      `The Service ${name} is headless, and the source's servers use it to find each other. Switch a Service that only applications use.`,
    );
  }
  const isUsedByMover = mover.externalHosts.some((host) => {
    const [first, second = namespace, third = 'svc'] = host.split('.');
    return first === name && second === namespace && third === 'svc';
  });
  if (isUsedByMover) {
    throw new Error(
      `The mover (the migration's pod) reaches the source through the Service ${name}, so that Service cannot be switched. Set 'migrateFrom' to another address of the same servers, such as their headless Service.`,
    );
  }
}

function switchTo(
  service: Service,
  { selector, ports }: SwitchRecord['before'],
  labels: Labels,
  annotations: Labels,
): ServiceSwitch {
  const values = {
    '/metadata/labels': labels,
    '/metadata/annotations': annotations,
    '/spec/selector': selector ?? {},
    '/spec/ports': ports,
  };
  return {
    service,
    switched: {
      ...service,
      metadata: { ...service.metadata, labels, annotations },
      spec: { ...service.spec, selector, ports },
    },
    patch: Object.entries(values).map(([path, value]) => ({ op: 'add', path, value })),
  };
}

async function getService(kubectl: Kubectl, name: string): Promise<Service> {
  return JSON.parse(await kubectl.run(['get', 'service', name, '-o', 'json', '--show-managed-fields']));
}
