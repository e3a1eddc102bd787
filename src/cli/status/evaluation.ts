import type { PasswordStatus } from '../../contract/agent-status.js';
import type { MoverStatus } from '../../contract/mover.js';
import type { IncarnationStatus } from '../../contract/receiving.js';
import type { BridgeStatus, SiteRecord } from '../../contract/site.js';
import type { Verdict } from '../../contract/verification.js';

/** `degraded` means that the topology serves clients normally, but its backups or its standby are failing. */
export type StatusVerdict = Verdict | 'degraded';

export interface ServerRow {
  readonly pod: string;
  readonly node?: string;
  readonly role: 'master' | 'replica' | 'down' | 'unknown';
  /** The replication offset, in bytes. */
  readonly offset?: number;
  /** How many bytes a replica is behind the master. */
  readonly behind?: number;
  /** The time since a replica last acknowledged to the master, in milliseconds. */
  readonly lagMs?: number;
  /** The state of a replica's replication link. `copying` means a full sync. */
  readonly link?: 'up' | 'down' | 'copying';
  /** The replica priority. Sentinel never promotes a replica with priority 0. */
  readonly priority?: number;
  /** Whether the agent has fenced the server, so that it does not accept writes. */
  readonly fenced: boolean;
}

export interface SentinelRow {
  readonly pod: string;
  /**
   * The pod that this Sentinel reports as master, or the address if it is not a known pod. @default - the Sentinel does
   * not reply
   */
  readonly names?: string;
  readonly epoch?: number;
  /** The master's state according to this Sentinel: `s_down`, `o_down` or `failover`. */
  readonly flags: readonly string[];
}

/** A part of a pod that is waiting, and the reason that its agent reports. */
export interface Wait {
  readonly pod: string;
  readonly who: string;
  readonly reason: string;
  /** How long the wait has lasted. @default - the agent does not report it */
  readonly seconds?: number;
}

/** The rotation state of one password across the pods. */
export interface PasswordRow {
  /** The user or component that the password belongs to. */
  readonly of: string;
  /** Each reported state, with the pods that report it. */
  readonly states: readonly (PasswordStatus & { readonly pods: readonly string[] })[];
}

export interface Finding {
  /**
   * The effect on the verdict: `wrong` makes it unhealthy, `unclear` unknown, and `degraded` degraded. A `warning` has
   * no effect.
   */
  readonly kind: 'wrong' | 'degraded' | 'unclear' | 'warning';
  readonly what: string;
  readonly fix: string;
  /** The finding is left out if an earlier one explains any of these pods, Services or components. See `rootCauses`. */
  readonly about?: readonly string[];
  readonly explains?: readonly string[];
  /** The problem is normal shortly after `kubectl apply`, so `verify` waits for it to disappear. */
  readonly isTransient?: boolean;
}

export interface Evaluation {
  readonly topology: string;
  readonly verdict: StatusVerdict;
  /** The phase, the incarnation ID and the state of the load. @default - no agent reports them */
  readonly incarnation?: Pick<IncarnationStatus, 'phase' | 'id' | 'load' | 'attached' | 'site'>;
  /** The role and the lag of a site. @default - the topology has no bridge, or it does not reply */
  readonly site?: Pick<BridgeStatus, 'state' | 'text' | 'lagSeconds'> & Partial<Pick<SiteRecord, 'role' | 'term'>>;
  /** The pod whose server reports the master role. @default - there is no master, or more than one */
  readonly master?: string;
  /** The earliest expiry among the pods' certificates, in ISO 8601 format. @default - the topology does not use TLS */
  readonly certificateExpires?: string;
  /** A description of the migration or restore in progress. @default - no data is being copied */
  readonly moving?: string;
  /** The phase of the migration or restore. @default - no data is being copied */
  readonly movingPhase?: MoverStatus['phase'];
  /** The last good backup, the recovery window and the last restore test. @default - there are no backups */
  readonly backups?: string;
  readonly servers: readonly ServerRow[];
  readonly sentinels: readonly SentinelRow[];
  readonly waiting: readonly Wait[];
  readonly passwords: readonly PasswordRow[];
  readonly findings: readonly Finding[];
}
