import type { ConnectionTest } from '../../contract/connection-test.js';
import { COMPONENT } from '../../contract/names.js';
import { RELAY_READ_PORT } from '../../contract/ports.js';
import { isForbidden, type Kubectl, type RunOptions } from '../shared/kubectl.js';
import { componentOf, matches, type Workload } from '../shared/kubernetes.js';
import { describePodProblem, isReady, podProblem } from '../shared/pod-problem.js';
import { isReverted, type Service, SWITCHED_LABEL } from '../shared/switched-service.js';
import { componentSubject, type Finding, LONGER_TIMEOUT, MISSING_WORKLOAD, NO_MASTER } from './evaluation.js';
import { applyAgain, type ObservedObjects, severityOf } from './objects.js';
import { isExecDenied } from './pod-proxy.js';

/** The results of one pod's test connections through the Services, or the reason why the tests could not run. */
export type ObservedConnections = { readonly pod: string } & (
  | {
      readonly tests: readonly ConnectionTest[];
      /** Another pod that can connect to the Service of `pod`. Only set if `pod` itself cannot. */
      readonly witness?: string;
    }
  | { readonly error: string }
);

/** Reports Deployments that have too few ready pods, such as the Deployment of the proxies. */
export function* deploymentFindings({ found, pods }: ObservedObjects): Generator<Finding> {
  for (const deployment of found.filter(({ kind }) => kind === 'Deployment') as Workload[]) {
    const { name } = deployment.metadata;
    const component = componentOf(deployment);
    const own = pods.filter((pod) => componentOf(pod) === component && !pod.metadata.deletionTimestamp);
    const ready = own.filter(isReady).length;
    const { replicas = 1 } = deployment.spec;
    if (ready >= replicas) continue;
    const pod = own.find((one) => !isReady(one));
    const problem = pod && podProblem(pod, false);
    const isRunning = pod?.status?.phase === 'Running' && problem?.kind === 'not-ready';
    // Skip a running archiver (the pod that uploads writes). The backup findings already report why it is not ready.
    if (component === 'archive' && isRunning) continue;
    const cause = problem && describePodProblem(pod.metadata.name, problem);
    const subject = [componentSubject(component)];
    yield {
      kind: severityOf([component]),
      message: `Deployment ${name} has ${ready} of ${replicas} pods ready.${cause ? ` Pod ${pod.metadata.name} ${cause.message}.` : ''}`,
      fix: cause?.fix ?? `kubectl describe deployment ${name}`,
      recreates: cause?.recreates,
      // A new proxy is not ready until it has found a master.
      about: component === 'proxy' && isRunning ? [...subject, NO_MASTER] : subject,
      explains: subject,
      isTransient: true,
    };
  }
}

/** Reports Services that cannot have endpoints, and load balancers without an address. */
export function* serviceFindings(topology: string, { found, pods }: ObservedObjects): Generator<Finding> {
  for (const { metadata, spec, status } of found.filter(({ kind }) => kind === 'Service') as Service[]) {
    const { name } = metadata;
    const isSelected = pods.some((pod) => matches({ matchLabels: spec.selector }, pod.metadata.labels));
    if (Object.keys(spec.selector ?? {}).length === 0 || !isSelected) {
      yield {
        kind: 'error',
        message: `Service ${name} has no endpoints, because its selector matches no pod.`,
        fix: applyAgain(topology),
        about: [name, componentSubject(spec.selector?.[COMPONENT]), MISSING_WORKLOAD],
        explains: [name],
        isTransient: true,
      };
    }
    const { loadBalancer } = (status ?? {}) as { loadBalancer?: { ingress?: unknown[] } };
    if (spec.type === 'LoadBalancer' && !loadBalancer?.ingress?.length) {
      const message = `Service ${name} has no external address yet.`;
      yield { kind: 'warning', message, fix: `kubectl describe service ${name}` };
    }
  }
}

/** Reports a pod that cannot reach its own Service, although another pod can. */
export function* hairpinFindings(seen: ObservedConnections | undefined): Generator<Finding> {
  if (!seen || 'error' in seen || seen.witness === undefined) return;
  yield {
    kind: 'error',
    message: `Pod ${seen.pod} cannot connect to its own Service, although ${seen.witness} can. Its node does not forward hairpin traffic, which the pod's Sentinel needs.`,
    fix: "Set the kubelet's hairpinMode to hairpin-veth or promiscuous-bridge, or enable hairpin mode in the CNI plugin. Then replace the pods.",
    about: [seen.pod],
    explains: [seen.pod],
  };
}

/** Reports failed test connections through the Services. `rootCauses` hides those that another finding explains. */
export function* connectionFindings(
  seen: ObservedConnections | undefined,
  objects: ObservedObjects | undefined,
  master: string | undefined,
): Generator<Finding> {
  if (!seen) return;
  if ('error' in seen) {
    yield untestedFinding(seen.pod, seen.error);
    return;
  }
  const failed = seen.tests.filter(({ problem }) => problem !== undefined);
  for (const { service, port, problem } of failed.filter((test) => test.master === undefined)) {
    const object = objects?.found.find(({ kind, metadata }) => kind === 'Service' && metadata.name === service);
    const component = (object as Service | undefined)?.spec.selector?.[COMPONENT];
    const isPodService = /-\d+$/.test(service);
    if (isPodService && port === RELAY_READ_PORT) {
      yield relayFinding(service, `${problem}`);
      continue;
    }
    yield {
      kind: 'error',
      message: `A new connection from ${seen.pod} to Service ${service}, port ${port}, failed: ${problem}.`,
      fix: `Check its ports and endpoints, and the NetworkPolicies: kubectl describe service/${service} && kubectl get networkpolicy`,
      about: [service, ...(isPodService ? [] : [componentSubject(component), master ?? NO_MASTER])],
      explains: [service],
    };
  }
  const stale = failed.find((test) => test.master !== undefined);
  if (!stale || master === undefined) return;
  yield {
    kind: 'error',
    message: `The Sentinel of ${stale.service} sends clients to ${stale.master}, where new connections fail: ${stale.problem}.`,
    fix: `If Service ${master} was recreated, wait a minute until the agents switch to its new ClusterIP. To watch, run kubectl logs ${stale.service} -c agent --follow`,
    about: [master],
  };
}

function untestedFinding(pod: string, error: string): Finding {
  if (isExecDenied(error)) {
    const message = 'New connections through the Services were not tested, because you may not create pods/exec.';
    return { kind: 'warning', message, fix: 'If clients cannot connect, ask an administrator to run this command.' };
  }
  const message = `New connections could not be tested from ${pod}: ${error}`;
  return { kind: 'unknown', message, fix: LONGER_TIMEOUT, about: [pod] };
}

function relayFinding(pod: string, problem: string): Finding {
  return {
    kind: 'error',
    message: `The gateway of ${pod} serves no clients: ${problem}. The gateway is hung or unreachable.`,
    fix: `Run kubectl logs ${pod} -c gateway, and see docs/runbooks.md#redissentinelgatewaydown`,
    about: [pod],
    explains: [pod],
  };
}

/**
 * The names of the Services that `cutover --switch-service` pointed at the topology, but whose selectors have since
 * changed. If the Services could not be listed, this holds the error instead.
 */
export type RevertedServices = readonly string[] | { readonly error: string };

/** Finds the switched Services that no longer route to the topology. Finds none if the user may not list Services. */
export async function observeSwitchedServices(
  topology: string,
  kubectl: Kubectl,
  options: RunOptions,
): Promise<RevertedServices> {
  return kubectl.list<Service>('services', { [SWITCHED_LABEL]: topology }, options).then(
    (services) => services.filter(isReverted).map(({ metadata }) => metadata.name),
    ({ message }: Error) => (isForbidden(message) ? [] : { error: message }),
  );
}

export function switchedServiceFindings(topology: string, reverted: RevertedServices = []): Finding[] {
  if ('error' in reverted) {
    const message = `The Services could not be listed: ${reverted.error}`;
    return [{ kind: 'unknown', message, fix: LONGER_TIMEOUT }];
  }
  return reverted.map((name) => ({
    kind: 'error',
    message: `the Service ${name} no longer routes to the topology: its selector has changed since the cutover`,
    fix: `Stop the tool that applies the Service's old manifest, and run cdkrs cutover ${topology} --switch-service ${name}`,
  }));
}
