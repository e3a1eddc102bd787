import { isForbidden, type Kubectl, type RunOptions } from '../shared/kubectl.js';

const READ_ONLY_GUIDE = 'docs/security.md#a-read-only-role-for-status';

/** The parsed reply of a program in a pod, or the reason why there is none. */
export interface PodReply<T> {
  readonly value?: T;
  readonly error?: string;
}

/** Whether RBAC or an admission policy has refused a `kubectl exec`, given its error message. */
export function isExecDenied(message = ''): boolean {
  return isForbidden(message) || /denied (the )?request/.test(message);
}

/**
 * Reads a program's `/status` through the API server's proxy, for users who may not use `kubectl exec`. The permission
 * to get `pods/proxy` allows only GET requests, which change nothing and return no secret.
 *
 * Callers try `kubectl exec` first, because a NetworkPolicy can block the API server's connection to the pod.
 */
export async function proxiedStatus<T>(
  { name, namespace }: { readonly name: string; readonly namespace?: string },
  port: number,
  parse: (text: string) => T,
  kubectl: Kubectl,
  options: RunOptions,
): Promise<PodReply<T>> {
  const path = `/api/v1/namespaces/${namespace}/pods/${name}:${port}/proxy/status?refresh`;
  try {
    return { value: parse(await kubectl.request('get', path, options)) };
  } catch (error) {
    const { message } = error as Error;
    const problem = isForbidden(message)
      ? 'you may neither create pods/exec nor get pods/proxy'
      : `${message}. The NetworkPolicy must admit the API server to port ${port}`;
    return { error: `${problem} (see ${READ_ONLY_GUIDE})` };
  }
}
