// The annotations that control how Argo CD, Flux and Helm treat an object. Each tool ignores those of the others, so the
// same manifests work with all of them.
import type { Labels } from './names.js';

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';
const COMPARE_OPTIONS = 'argocd.argoproj.io/compare-options';

/** Makes Flux recreate a Job whose immutable pod template an overlay has changed. The Job must be safe to run twice. */
export const RECREATED_BY_FLUX: Labels = { 'kustomize.toolkit.fluxcd.io/force': 'enabled' };

/** Disables Flux's `postBuild` substitution, which would corrupt programs, scripts, dashboards and HAProxy's files. */
export const NOT_SUBSTITUTED: Labels = { 'kustomize.toolkit.fluxcd.io/substitute': 'disabled' };

/** Adds the annotations that keep an object in the cluster after it has been removed from the manifests. */
export function withoutPruning(annotations: Labels = {}): Labels {
  const withOption = (key: string, option: string) => {
    const given = annotations[key]?.split(',').map((one) => one.trim()) ?? [];
    return [...given.filter((one) => one.split('=')[0] !== option.split('=')[0]), option].join(',');
  };
  return {
    ...annotations,
    [SYNC_OPTIONS]: withOption(SYNC_OPTIONS, 'Prune=false'),
    // Without this option, a kept object would leave the Application out of sync forever.
    [COMPARE_OPTIONS]: withOption(COMPARE_OPTIONS, 'IgnoreExtraneous'),
    'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    'helm.sh/resource-policy': 'keep',
  };
}
