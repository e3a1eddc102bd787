import type { IConstruct } from 'constructs';
import type { LabelSelector } from '../kube/objects.js';

/** The labels and namespace that select a set of pods. Compatible with `PodSelectorConfig` of cdk8s-plus. */
export interface PeerSelectorConfig {
  /** The labels of the pods. The type is `any` because each version of cdk8s-plus has its own `LabelSelector` class. */
  // biome-ignore lint/suspicious/noExplicitAny: The class has private members, so no structural type is assignable to it.
  readonly labelSelector: any;
  /** The namespace of the pods. Undefined if the topology has no namespace. */
  readonly namespaces?: { readonly names: string[] };
}

/** A construct that selects pods. Compatible with `IPodSelector` of cdk8s-plus. */
export interface PeerSelector extends IConstruct {
  /** Returns the labels and the namespace of the pods. */
  toPodSelectorConfig(): PeerSelectorConfig;
}

export function peerSelectorConfig(pods: LabelSelector, namespace: string | undefined): PeerSelectorConfig {
  return {
    labelSelector: { isEmpty: () => false, _toKube: () => pods },
    namespaces: namespace === undefined ? undefined : { names: [namespace] },
  };
}
