/** The annotation that makes an object an Argo CD hook. */
export const ARGO_HOOK = 'argocd.argoproj.io/hook';

/**
 * Controls how Argo CD or Flux reruns the verification Job. Without a hook, the Job runs only when its spec changes.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { verification: { hook: VerificationHook.argoPostSync() } });
 */
export class VerificationHook {
  /** Argo CD runs the Job after each sync, once all objects are healthy. Argo CD deletes the previous Job first. */
  static argoPostSync(): VerificationHook {
    return new VerificationHook({
      [ARGO_HOOK]: 'PostSync',
      'argocd.argoproj.io/hook-delete-policy': 'BeforeHookCreation',
    });
  }

  /** Makes Flux recreate the Job if a change cannot be applied in place. An unchanged Job does not run again. */
  static fluxForce(): VerificationHook {
    return new VerificationHook({ 'kustomize.toolkit.fluxcd.io/force': 'enabled' });
  }

  private constructor(
    /**
     * The annotations of the Job.
     * @internal
     */
    readonly annotations: Readonly<Record<string, string>>,
  ) {}

  // This private member keeps other objects from matching the type, whose internal members are not published.
  declare private readonly brand: never;
}
