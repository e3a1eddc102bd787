import { SUMMARY_ANNOTATION } from '../../constructs/topology/summary.js';
import { agentVariableOf, type Workload } from './kubernetes.js';
import { readSummary } from './target.js';

/** A feature that a running topology turns on or off in stages, so that old and new pods stay compatible. */
export interface StagedFeature {
  readonly name: string;
  /** The manifest fields that determine the stage. */
  readonly field: string;
  /** The stages from off to on, each as the setting that selects it. */
  readonly stages: readonly string[];
  /** The index of the first stage in which applications get the feature's settings. */
  readonly applicationStage: number;
  /** The documentation of the procedure. */
  readonly guide: string;
  /** Returns the index of the stage that the servers' StatefulSet specifies. */
  stageOf(servers: Workload): number;
  /** Returns the index of a stage that these servers may skip. @default - every stage is required */
  optionalStage?(servers: Workload): number | undefined;
}

export const TLS_STAGES: StagedFeature = {
  name: 'TLS',
  field: 'agent TLS_DIR, TLS_TRANSITION',
  stages: [
    'no `tls`',
    '`transition: accept`',
    '`transition: internal`',
    '`transition: prefer`',
    '`tls` without `transition`',
  ],
  applicationStage: 3,
  guide: 'docs/day-2.md#turn-tls-on-or-off',
  stageOf(servers) {
    if (agentVariableOf(servers, 'TLS_DIR') === undefined) return 0;
    const transition = agentVariableOf(servers, 'TLS_TRANSITION');
    if (transition !== 'prefer') return transition === 'accept' ? 1 : 4;
    // The pods are the same in `internal` and `prefer`.
    return servers.metadata.annotations?.[SUMMARY_ANNOTATION] && !readSummary(servers).client.tls ? 2 : 3;
  },
  // The gateway gives TLS clients the servers' hostnames, so they need not wait until the Sentinels do.
  optionalStage: (servers) => (agentVariableOf(servers, 'HOLDS_REPLIES') === 'yes' ? 2 : undefined),
};

export const STAGED_FEATURES = [TLS_STAGES] as const;

/** Returns the index of the next stage that `servers` must not skip. */
export function nextStage(feature: StagedFeature, servers: Workload, direction: 1 | -1): number {
  const next = feature.stageOf(servers) + direction;
  return next === feature.optionalStage?.(servers) ? next + direction : next;
}

/** Describes the commit that follows a stage. `direction` is 1 to turn the feature on, and -1 to turn it off. */
export function nextCommit(feature: StagedFeature, servers: Workload, direction: 1 | -1): string | undefined {
  const { name, stages, applicationStage } = feature;
  const stage = feature.stageOf(servers);
  const next = stages[nextStage(feature, servers, direction)];
  if (next === undefined) return undefined;
  if (direction === 1 && stage === applicationStage) return `once every application uses ${name}, commit ${next}`;
  const isLastWithout = stage < applicationStage && nextStage(feature, servers, 1) >= applicationStage;
  if (direction === -1 && isLastWithout) return `once no application uses ${name}, commit ${next}`;
  return `commit ${next}`;
}
