// The output of `agent.cjs diagnose`. It contains key names, but never a password, a stored value or another argument
// of a command. A support bundle includes it without the key names.

/** The time between the two readings from which rates are computed. */
export const EVIDENCE_WINDOW_MS = 3000;

/** The measurements from one pod. */
export interface PodEvidence {
  /** Undefined if the pod has no server, or if the server could not be read. */
  readonly server?: ServerEvidence;
  /** Why the server could not be read. */
  readonly problem?: string;
  /** The denied logins and commands of applications, on the server and on the Sentinel. */
  readonly denials: readonly Denial[];
  readonly scan?: KeyScan;
}

export interface ServerEvidence {
  /** The fields of `INFO` at the start and at the end of the window. */
  readonly before: Readonly<Record<string, string>>;
  readonly after: Readonly<Record<string, string>>;
  readonly slowLog: readonly SlowCommand[];
  /** The entries of `LATENCY LATEST`. */
  readonly latency: readonly { readonly event: string; readonly ageSeconds: number; readonly ms: number }[];
  /** The IP addresses with the most connections. */
  readonly hosts: readonly HostConnections[];
  /** The clients with the most unread replies, without replicas. */
  readonly readers: readonly UnreadOutput[];
}

export interface HostConnections {
  readonly host: string;
  readonly connections: number;
  /** The connections that have sent nothing during the window, and are neither blocked nor subscribed. */
  readonly idle: number;
}

export interface SlowCommand {
  /** The command's name in lower case, as in `INFO commandstats`, but without a subcommand. */
  readonly command: string;
  /** The command's first key, if it has one in a fixed position and that key exists. */
  readonly key?: KeySize;
  readonly ms: number;
  readonly ageSeconds: number;
  readonly host: string;
}

export interface UnreadOutput {
  readonly host: string;
  readonly bytes: number;
  readonly idleSeconds: number;
  readonly isSubscriber: boolean;
}

/** An entry of `ACL LOG`. */
export interface Denial {
  readonly process: 'server' | 'Sentinel';
  /** `auth` for a failed login. Otherwise `command`, `key` or `channel`. */
  readonly reason: string;
  /** The name of the command, key or channel. Undefined for a failed login. */
  readonly object?: string;
  /** Undefined if there is no such user. The name may then be a password that was sent in its place. */
  readonly user?: string;
  readonly host: string;
  readonly count: number;
  readonly ageSeconds: number;
}

export interface KeySize {
  readonly name: string;
  readonly bytes: number;
}

export interface KeyScan {
  /** The number of keys that were measured, and the number that the server has. */
  readonly measured: number;
  readonly total: number;
  readonly isComplete: boolean;
  /** The memory of the measured keys. */
  readonly bytes: number;
  readonly largest: readonly (KeySize & { readonly db: number })[];
  /** The key patterns that use the most memory, such as `session:*`. */
  readonly patterns: readonly (KeySize & { readonly keys: number })[];
}
