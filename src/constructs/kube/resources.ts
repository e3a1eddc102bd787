import type { Size } from 'cdk8s';

export const EPHEMERAL_STORAGE = 'ephemeral-storage';

/** The requests and limits of a container, with all defaults filled in. */
export interface ContainerResources {
  readonly requests: { readonly cpu: string; readonly memory: Size };
  readonly limits: { readonly cpu?: string; readonly memory: Size };
  /** The request and limit of ephemeral storage. @default - enough for the pod's `emptyDir` volumes on disk */
  readonly ephemeralStorage?: Size;
}

export function resourcesSpec({ requests, limits, ephemeralStorage }: ContainerResources) {
  const storage = ephemeralStorage && { [EPHEMERAL_STORAGE]: ephemeralStorage.asString() };
  return {
    requests: { cpu: requests.cpu, memory: requests.memory.asString(), ...storage },
    limits: { ...(limits.cpu !== undefined && { cpu: limits.cpu }), memory: limits.memory.asString(), ...storage },
  };
}
