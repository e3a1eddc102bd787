import type { Container as ContainerSpec, EnvVar } from 'kubernetes-types/core/v1.js';
import { formatAddress } from '../../redis/endpoint.js';
import type { PodPlan, RehearsedManifest } from './manifest.js';

/** A locally emulated pod's spec and address, and functions that look up the addresses of the other pods. */
export interface PodContext {
  readonly plan: PodPlan;
  readonly manifest: RehearsedManifest;
  readonly address: string;
  /** Returns the loopback address of the pod with this name. */
  addressOf(pod: string): string;
  /**
   * Returns a pod's IP address, or its host name if `RehearsalOptions.named` is set. In a local run, this value
   * replaces the DNS name of the pod's Service.
   */
  hostOf(pod: string): string;
  /** The variables that every container gets in addition to those of its spec. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** Matches a Service's fully qualified DNS name and captures the Service's name and any port. */
const SERVICE_NAME = /([a-z0-9-]+)\.[a-z0-9-]+\.svc(?:\.[a-z0-9-]+)+\.?(?::(\d+))?/g;
/** Matches an unqualified host name and a port, and captures both. */
const SHORT_NAME = /(?<![\w.-])([a-z][a-z0-9-]*):(\d+)/g;

/**
 * Builds a container's environment for this machine. It resolves field references and `$(NAME)`, replaces Service names
 * with pod addresses, and maps mount paths to local folders. Nothing is inherited from this process.
 *
 * The variables `BIND` and `LOCAL` are set to the pod's own address. All pods share this machine's network, so they
 * would collide if they listened on all addresses.
 */
export function environmentOf(
  container: ContainerSpec,
  context: PodContext,
  mapPaths: (text: string) => string,
): Record<string, string> {
  const environment: Record<string, string> = {};
  for (const variable of container.env ?? []) {
    // Skip variables from an optional ConfigMap, which exists only during an in-place restore in a cluster.
    if (variable.valueFrom?.configMapKeyRef?.optional) continue;
    // Skip the Service addresses that the verification Job would test, because they need kube-proxy.
    if (/^(SENTINEL|MASTER|READ)_SERVICE$/.test(variable.name)) continue;
    environment[variable.name] = expand(valueOfVariable(variable, container, context), environment);
  }
  const mapped = Object.entries(environment).map(([name, value]) => [name, mapPaths(toAddresses(value, context))]);
  const own = { BIND: context.address, LOCAL: context.address };
  const present = Object.entries(own).filter(([name]) => name in environment);
  return { ...context.variables, ...Object.fromEntries(mapped), ...Object.fromEntries(present) };
}

function valueOfVariable(variable: EnvVar, container: ContainerSpec, { plan, manifest, address }: PodContext): string {
  if (!variable.valueFrom) return variable.value ?? '';
  const fields: Record<string, string> = {
    'metadata.name': plan.name,
    'metadata.namespace': manifest.namespace,
    'status.podIP': address,
  };
  const field = variable.valueFrom.fieldRef?.fieldPath ?? '';
  const [, annotation] = /^metadata\.annotations\['(.+)'\]$/.exec(field) ?? [];
  const value = annotation === undefined ? fields[field] : (plan.annotations?.[annotation] ?? '');
  if (value !== undefined) return value;
  throw new Error(
    `'${variable.name}' of container '${container.name}' in pod '${plan.name}' has a source that a rehearsal does not ` +
      `support (${JSON.stringify(variable.valueFrom)}). Use a fieldRef to one of: ${Object.keys(fields).join(', ')}`,
  );
}

/** Expands `$(NAME)` references to earlier variables as Kubernetes does. Unknown references are left unchanged. */
function expand(value: string, earlier: Record<string, string>): string {
  return value.replace(/\$\(([A-Za-z_][A-Za-z0-9_]*)\)/g, (whole, name: string) => earlier[name] ?? whole);
}

/** Replaces each Service DNS name in `value` with the address of the first pod that the Service selects. */
function toAddresses(value: string, { manifest, hostOf }: PodContext): string {
  const withPort = (pod: string, port: string) => formatAddress({ host: hostOf(pod), port: Number(port) });
  const qualified = value.replace(SERVICE_NAME, (name, service: string, port: string | undefined) => {
    const [pod] = manifest.podsBehind(service);
    if (pod) return port === undefined ? hostOf(pod.name) : withPort(pod.name, port);
    throw new Error(`'${name}' refers to the Service '${service}', which selects no pod of the manifest`);
  });
  return qualified.replace(SHORT_NAME, (whole, name: string, port: string) => {
    const [pod] = manifest.podsBehind(name);
    return pod ? withPort(pod.name, port) : whole;
  });
}
