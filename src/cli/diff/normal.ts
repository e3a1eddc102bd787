import { amountOf } from '../../constructs/schema/quantities.js';
import { tagOf } from '../../contract/versions/images.js';

// An API server gives an object back with its defaults filled in, and amounts written its own way. So that a manifest can be
// compared with what runs, both are brought into that form: what is filled in here is what Kubernetes fills in.

type Fields = Readonly<Record<string, unknown>>;

/** Written into it by `kubectl rollout restart`, and left alone by whoever applies a manifest. */
const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** A pod template as text: the same for two that give the same pods. */
export function templateText(template: unknown): string {
  const { metadata, spec } = fields(template);
  const { labels, annotations } = fields(metadata);
  const { [RESTARTED_AT]: _, ...others } = fields(annotations);
  return textOf({ labels, annotations: others, spec: normalPod(fields(spec)) });
}

/** With the keys in their order, and without what is empty. */
export function textOf(value: unknown): string {
  return JSON.stringify(ordered(value)) ?? '';
}

function ordered(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(ordered);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value)
    .map(([key, each]) => [key, ordered(each)] as const)
    .filter(([, each]) => !isEmpty(each))
    .sort(([one], [other]) => (one < other ? -1 : 1));
  return Object.fromEntries(entries);
}

/** An empty list does not count: to Kubernetes it may mean something other than a missing one. */
function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null) return true;
  return typeof value === 'object' && !Array.isArray(value) && Object.keys(value).length === 0;
}

function normalPod(pod: Fields): Fields {
  return {
    restartPolicy: 'Always',
    dnsPolicy: 'ClusterFirst',
    schedulerName: 'default-scheduler',
    terminationGracePeriodSeconds: 30,
    ...pod,
    // A copy of serviceAccountName, under its old name.
    serviceAccount: undefined,
    initContainers: list(pod.initContainers).map(normalContainer),
    containers: list(pod.containers).map(normalContainer),
    volumes: list(pod.volumes).map(normalVolume),
  };
}

function normalContainer(container: Fields): Fields {
  const { image, env, ports, resources } = container;
  const tag = tagOf(String(image ?? ''));
  return {
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
    imagePullPolicy: tag === 'latest' || tag === '' ? 'Always' : 'IfNotPresent',
    ...container,
    env: list(env).map(normalVariable),
    ports: list(ports).map((port) => ({ protocol: 'TCP', ...port })),
    resources: normalResources(fields(resources)),
    ...Object.fromEntries(
      PROBES.flatMap((name) => (container[name] ? [[name, normalProbe(fields(container[name]))]] : [])),
    ),
  };
}

const PROBES = ['startupProbe', 'livenessProbe', 'readinessProbe'] as const;

function normalProbe({ httpGet, ...probe }: Fields): Fields {
  return {
    timeoutSeconds: 1,
    periodSeconds: 10,
    successThreshold: 1,
    failureThreshold: 3,
    ...probe,
    httpGet: httpGet && { scheme: 'HTTP', path: '/', ...fields(httpGet) },
  };
}

function normalVariable(variable: Fields): Fields {
  const { fieldRef, ...source } = fields(variable.valueFrom);
  // An empty value and none are the same.
  const value = variable.value === '' ? undefined : variable.value;
  return {
    ...variable,
    value,
    valueFrom: { ...source, fieldRef: fieldRef && { apiVersion: 'v1', ...fields(fieldRef) } },
  };
}

/** What is not requested is as much as the limit. */
function normalResources({ requests, limits }: Fields): Fields {
  const amounts = (of: unknown) =>
    Object.fromEntries(Object.entries(fields(of)).map(([what, amount]) => [what, amountOf(amount)]));
  return { requests: { ...amounts(limits), ...amounts(requests) }, limits: amounts(limits) };
}

/** Kinds of volumes whose files have a mode; 420 is 0644. */
const WITH_MODE = ['secret', 'configMap', 'projected', 'downwardAPI'] as const;

function normalVolume(volume: Fields): Fields {
  const kind = WITH_MODE.find((each) => volume[each]);
  if (kind) return { ...volume, [kind]: { defaultMode: 420, ...fields(volume[kind]) } };
  if (!volume.emptyDir) return volume;
  const { sizeLimit, ...emptyDir } = fields(volume.emptyDir);
  return { name: volume.name, emptyDir: { ...emptyDir, kind: 'emptyDir', sizeLimit: amountOf(sizeLimit) } };
}

function fields(value: unknown): Fields {
  return (value ?? {}) as Fields;
}

function list(value: unknown): readonly Fields[] {
  return (value ?? []) as readonly Fields[];
}
