import type { Construct } from 'constructs';

/** The members of the TypeScript construct that its jsii wrapper uses. The implementation is ../runtime.ts. */
export interface Topology {
  readonly name: string;
  readonly masterName: string;
  readonly sentinelAddresses: readonly string[];
  readonly masterAddress?: string;
  readonly readAddress?: string;
  readonly clientLabels: Record<string, string>;
  readonly password?: { readonly name: string; readonly key: string };
  bind(workload: unknown, options: object): void;
}

export function createTopology(facade: Construct, props: object): Topology;
