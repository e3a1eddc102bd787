import type { PasswordStatus } from '../../contract/agent-status.js';
import type { MoverStatus } from '../../contract/mover.js';
import type { IncarnationStatus } from '../../contract/receiving.js';
import type { BridgeStatus } from '../../contract/site.js';
import type { Verdict } from '../../contract/verification.js';
import type { Workload } from '../../contract/workload.js';
import type { WriterRecord } from '../../contract/writer.js';
import { type KubectlProps, shellQuote } from '../shared/kubectl.js';
import type { Advice } from '../shared/pod-problem.js';
import type { Target } from '../shared/target.js';

/**
 * The overall health of a topology. `degraded` means that clients are served normally, but the backups or the standby
 * site are failing.
 */
export type StatusVerdict = Verdict | 'degraded';

export interface ServerRow {
  readonly pod: string;
  readonly node?: string;
  readonly role: 'master' | 'replica' | 'down' | 'unknown';
  /** The replication offset, in bytes. */
  readonly offset?: number;
  /** How many bytes a replica is behind the master. */
  readonly behind?: number;
  /** The age of the oldest write that a replica lacks, in milliseconds. */
  readonly lagMs?: number;
  /** The state of a replica's replication link. `syncing` means a full sync. */
  readonly link?: 'up' | 'down' | 'syncing';
  /** The replica priority. Sentinel never promotes a replica with priority 0. */
  readonly priority?: number;
  /** Whether the agent has paused writes on this server because it is an isolated master. */
  /** The server's memory, clients and recent traffic. @default - its agent has no recent figures */
  readonly workload?: WorkloadRow;
}

export interface WorkloadRow extends Pick<Workload, 'usedMemory' | 'maxmemory' | 'keys' | 'clients' | 'maxClients'> {
  readonly commandsPerSecond?: number;
  /** The share of key lookups that found the key. @default - there were no lookups */
  readonly hitRate?: number;
  readonly evictionsPerSecond?: number;
}

export interface SentinelRow {
  readonly pod: string;
  /**
   * The pod that this Sentinel reports as master, or the master's address if it is not a known pod.
   * @default - the Sentinel does not reply
   */
  readonly master?: string;
  readonly epoch?: number;
  /** The master's state according to this Sentinel: `s_down`, `o_down` or `failover`. */
  readonly flags: readonly string[];
}

/** A process (such as a server or a Sentinel) that is waiting for something, as reported by the agent in its pod. */
export interface Wait {
  readonly pod: string;
  readonly process: string;
  readonly reason: string;
  /** How long the wait has lasted. @default - the agent does not report the duration */
  readonly seconds?: number;
}

/** The rotation state of one password across the pods. */
export interface PasswordRow {
  /** The user or component that the password belongs to. */
  readonly owner: string;
  /** Each reported state, with the pods that report it. */
  readonly states: readonly (PasswordStatus & { readonly pods: readonly string[] })[];
}

export interface Finding extends Advice {
  /**
   * The severity. An `error` makes the topology's overall health `unhealthy`. `degraded` and `unknown` result in the
   * health of the same name. A `warning` does not affect the health.
   */
  readonly kind: 'error' | 'degraded' | 'unknown' | 'warning';
  readonly message: string;
  /** The type of the condition that an agent has published. @default - the finding is not a condition */
  readonly condition?: string;
  /** The page and section with more help. */
  readonly runbook?: string;
  /**
   * The pods, Services or components that this finding is about. If an earlier finding has one of them in its
   * `explains` list, this finding is only a symptom, and `rootCauses` hides it.
   */
  readonly about?: readonly string[];
  readonly explains?: readonly string[];
  /** Whether the problem is normal shortly after `kubectl apply`. If so, `verify` waits for it to disappear. */
  readonly isTransient?: boolean;
}

export interface Evaluation {
  readonly topology: string;
  /** The version of the library that generated the applied manifests. @default - the manifests do not record it */
  readonly libraryVersion?: string;
  readonly verdict: StatusVerdict;
  /**
   * The ID, phase (such as `receiving` or `active`) and loading progress of the topology's data.
   * @default - no agent reports them
   */
  readonly incarnation?: Pick<IncarnationStatus, 'phase' | 'id' | 'load' | 'attached' | 'head' | 'writer'>;
  /**
   * The topology's disaster recovery role (such as active or standby) and its lag behind the other site.
   * @default - the topology has no bridge pod to another site, or that pod does not reply
   */
  readonly site?: Pick<BridgeStatus, 'state' | 'text' | 'lagSeconds'> & Partial<Pick<WriterRecord, 'role' | 'term'>>;
  /** The pod whose server reports the master role. @default - there is no master, or more than one */
  readonly master?: string;
  /** The earliest expiry among the pods' certificates, in ISO 8601 format. @default - the topology does not use TLS */
  readonly certificateExpires?: string;
  /** A description of the migration or restore in progress. @default - no data is being copied */
  readonly transfer?: string;
  /** The phase of the migration or restore. @default - no data is being copied */
  readonly transferPhase?: MoverStatus['phase'];
  /** The last good backup, the recovery window and the last restore test. @default - there are no backups */
  readonly backups?: string;
  readonly servers: readonly ServerRow[];
  readonly sentinels: readonly SentinelRow[];
  readonly waiting: readonly Wait[];
  readonly passwords: readonly PasswordRow[];
  readonly findings: readonly Finding[];
}

/**
 * Returns the key for a whole component, such as `component:proxy`. Findings use such keys in `about` and `explains` to
 * link symptoms to their cause. The key for a single pod or Service is its name.
 */
export function componentSubject(component: string | undefined): string {
  return `component:${component}`;
}

/**
 * The key that links a missing StatefulSet or Deployment to its symptoms (see `rootCauses`). All components share this
 * key, because a deleted object has no labels to identify its component.
 */
export const MISSING_WORKLOAD = 'workload:missing';

export const NO_MASTER = 'master:missing';

/** The key that links damaged data files to the findings that advise a manual promotion, which cannot help then. */
export const DAMAGED_DATA = 'data:damaged';

/**
 * The key that links the finding "the servers are scaled to zero" to its symptoms, such as server pods that are still
 * stopping. `rootCauses` hides those symptoms.
 */
export const NO_SERVERS = 'servers:none';

/**
 * Removes the findings that are only symptoms. A finding is a symptom if an entry of its `about` list is also in an
 * earlier finding's `explains` list.
 */
export function rootCauses(findings: readonly Finding[]): Finding[] {
  const explained = new Set<string>();
  return findings.flatMap(({ about = [], explains = [], ...finding }) => {
    const isSymptom = about.some((subject) => explained.has(subject));
    for (const subject of explains) explained.add(subject);
    return isSymptom ? [] : [finding];
  });
}

/**
 * Marks the findings as possible symptoms of the problem `subject`. If an earlier finding reports that problem (in its
 * `explains` list), `rootCauses` hides them.
 */
export function asSymptomsOf(subject: string, findings: Iterable<Finding>): Finding[] {
  return [...findings].map((finding) => ({ ...finding, about: [...(finding.about ?? []), subject] }));
}

/**
 * Adds the context, the namespace and the folder of the manifests to the kubectl commands in the findings, so that
 * users can paste the commands.
 */
export function withTarget(
  findings: readonly Finding[],
  target: Omit<Target, 'kubectl'> & { kubectl: KubectlProps },
): Finding[] {
  const { name, outputFolder = `dist/${name}` } = target;
  const { context, namespace } = target.kubectl;
  const options = `${context ? `--context ${shellQuote(context)} ` : ''}${namespace ? `-n ${namespace} ` : ''}`;
  return findings.map((finding) => ({
    ...finding,
    fix: finding.fix
      .replace(/\bkubectl /g, () => `kubectl ${options}`)
      .replace(new RegExp(`\\bcdkrs (diagnose|resize) ${name}\\b`), (command) => `${command} ${options}`.trim())
      .replaceAll(`-f dist/${name}/`, () => `-f ${shellQuote(`${outputFolder}/`)}`),
  }));
}

/** The fix for a request that has timed out. */
export const LONGER_TIMEOUT = 'Run this command again with a longer --timeout.';
