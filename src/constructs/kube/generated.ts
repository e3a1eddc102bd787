import * as k8s from './k8s.js';

/** The generated cdk8s-plus class of each built-in Kubernetes kind that this library creates. */
const KINDS = {
  ConfigMap: k8s.KubeConfigMap,
  CronJob: k8s.KubeCronJob,
  Deployment: k8s.KubeDeployment,
  Job: k8s.KubeJob,
  NetworkPolicy: k8s.KubeNetworkPolicy,
  PodDisruptionBudget: k8s.KubePodDisruptionBudget,
  Role: k8s.KubeRole,
  RoleBinding: k8s.KubeRoleBinding,
  Secret: k8s.KubeSecret,
  Service: k8s.KubeService,
  ServiceAccount: k8s.KubeServiceAccount,
  StatefulSet: k8s.KubeStatefulSet,
} as const;

/**
 * The fields that the generated classes would drop, because the classes describe Kubernetes 1.27. These fields are
 * patched into the rendered manifest.
 */
const PATCHED_FIELDS = [
  // Native sidecars are enabled by default since Kubernetes 1.29.
  /\.initContainers\.\d+\.restartPolicy$/,
  // The API server adds both fields, so GitOps tools report a permanent difference if the manifest omits them.
  /\.volumeClaimTemplates\.\d+\.(apiVersion|kind)$/,
];

/** The fields for which the generated classes expect an `IntOrString`. */
const INT_OR_STRING_FIELDS = [
  /^\.spec\.ports\.\d+\.targetPort$/,
  /^\.spec\.(ingress|egress)\.\d+\.ports\.\d+\.port$/,
  /^\.spec(\.\w+\.rollingUpdate)?\.(maxUnavailable|maxSurge|minAvailable)$/,
  /\.(httpGet|tcpSocket)\.port$/,
];

/** The fields for which the generated classes expect a `Quantity`. */
const QUANTITY_FIELDS = [
  /\.\d+(\.spec)?\.resources\.(requests|limits)\./,
  /\.\d+\.emptyDir\.sizeLimit$/,
  /Ref\.divisor$/,
];

const VERBATIM = Symbol('verbatim');

/** The fields of pods and Services that the generated types spell differently from manifests. */
interface JsonNames {
  clusterIp: 'clusterIP';
  hostIp: 'hostIP';
  hostIpc: 'hostIPC';
  hostPid: 'hostPID';
  setHostnameAsFqdn: 'setHostnameAsFQDN';
}

/**
 * Converts a generated cdk8s-plus type to the form that it has in a manifest: plain strings and numbers, and read-only
 * lists.
 */
export type PlainManifest<T> = T extends readonly (infer Item)[]
  ? readonly PlainManifest<Item>[]
  : T extends Date
    ? string
    : T extends object
      ? [T, k8s.Quantity] extends [k8s.Quantity, T]
        ? string | number
        : { readonly [Key in keyof T as Key extends keyof JsonNames ? JsonNames[Key] : Key]: PlainManifest<T[Key]> }
      : T;

export type BuiltInKind = keyof typeof KINDS;

/** The fields of each built-in kind, except `apiVersion`, `kind` and `metadata`. */
export type BuiltInBodies = {
  [Kind in BuiltInKind]: PlainManifest<Omit<NonNullable<Parameters<(typeof KINDS)[Kind]['manifest']>[0]>, 'metadata'>>;
};

export function isBuiltIn(kind: string): kind is BuiltInKind {
  return Object.hasOwn(KINDS, kind);
}

/**
 * Marks an object so that it is copied into the manifest unchanged, bypassing the generated cdk8s-plus classes. This
 * lets objects from the user contain fields of any Kubernetes version.
 */
export function verbatim<T extends object>(value: T): T {
  return { ...value, [VERBATIM]: true };
}

/**
 * Renders a manifest with the generated cdk8s-plus class of its kind.
 *
 * Callers must pass the result to a plain `ApiObject`. An instance of the generated class would render it a second
 * time, and silently drop quantities and newer fields that the user added with JSON patches.
 *
 * @throws Error if the class drops or changes a field that is not in `PATCHED_FIELDS`.
 */
export function render(kind: BuiltInKind, fields: object): { apiVersion: string; kind: string } {
  const manifest = KINDS[kind].manifest(toProps(fields, '') as never);
  patch(manifest, fields, '', kind);
  return manifest;
}

/** Converts a manifest's value to the form that the generated classes expect. */
function toProps(value: unknown, path: string): unknown {
  if (Array.isArray(value)) return value.map((item, index) => toProps(item, `${path}.${index}`));
  if (isPlainObject(value)) {
    if (VERBATIM in value) return undefined;
    const propName = (key: string) => (path === '.spec' && key === 'clusterIP' ? 'clusterIp' : key);
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [propName(key), toProps(item, `${path}.${key}`)]),
    );
  }
  if (typeof value !== 'string' && typeof value !== 'number') return value;
  const union = matches(INT_OR_STRING_FIELDS, path) ? k8s.IntOrString : matches(QUANTITY_FIELDS, path) && k8s.Quantity;
  if (!union) return value;
  return typeof value === 'string' ? union.fromString(value) : union.fromNumber(value);
}

/**
 * Copies the fields that are in `PATCHED_FIELDS` or marked by `verbatim()` from `source` to `rendered`. Throws if the
 * generated class dropped or changed any other field.
 */
function patch(rendered: Record<string, unknown>, source: object, parent: string, kind: string): void {
  for (const [key, value] of Object.entries(source)) {
    if (value === undefined || value === rendered[key]) continue;
    const path = `${parent}.${key}`;
    const isNested = Array.isArray(value) || isPlainObject(value);
    if ((isNested && VERBATIM in value) || matches(PATCHED_FIELDS, path)) {
      rendered[key] = value;
    } else if (isNested && rendered[key] !== undefined) {
      patch(rendered[key] as Record<string, unknown>, value, path, kind);
    } else {
      throw new Error(
        `The generated class for Kubernetes 1.27 would drop ${kind}${path}. ` +
          'If the field is newer, add it to PATCHED_FIELDS in src/constructs/kube/generated.ts.',
      );
    }
  }
}

function matches(patterns: readonly RegExp[], path: string): boolean {
  return patterns.some((pattern) => pattern.test(path));
}

function isPlainObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
