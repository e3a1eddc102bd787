/** The actions of a scenario. Both the real engines and the simulator implement them. */
export interface Stage {
  /** SIGKILL */
  kill(server: number): void;
  /** Sends SIGSTOP. `resume` sends SIGCONT. */
  stop(server: number): void;
  resume(server: number): void;
  /** Sends REPLICAOF, or REPLICAOF NO ONE if `master` is omitted. */
  follow(server: number, master?: number): void;
  /** CLIENT PAUSE … WRITE */
  pause(server: number, ms: number): void;
  /** Asks every Sentinel to vote for an ID that belongs to no Sentinel. */
  askVotes(epoch: number): void;
  /** Sends every Sentinel a hello message that names this master and epoch. */
  announce(master: number, epoch: number): void;
  stopSentinel(sentinel: number): void;
  resumeSentinel(sentinel: number): void;
  /** Sends SET and WAIT. The result is recorded as `OK <confirming replicas>`, or as the error code. */
  write(server: number): void;
}

/** An event of a Sentinel, or a reply to a client. */
export interface Seen {
  /** Milliseconds since the scenario started. */
  readonly at: number;
  readonly who: string;
  readonly what: string;
}

/** A topology, timed actions and a duration. Times are in milliseconds. */
export interface Scenario {
  readonly servers: number;
  readonly sentinels: number;
  readonly steps: readonly { readonly at: number; readonly act: (stage: Stage) => void }[];
  readonly lasts: number;
}

/**
 * The timings of the real and the simulated engines, in milliseconds. Some are shorter than in production to save time.
 */
export const TIMES = {
  downAfter: 1000,
  failoverTimeout: 3000,
  tiltPeriod: 3000,
  infoPeriod: 1000,
  askPeriod: 500,
  pingPeriod: 500,
  maxLag: 2000,
} as const;

/** The Sentinel events that are compared. */
export const EVENTS = [
  '+sdown',
  '-sdown',
  '+odown',
  '+try-failover',
  '+vote-for-leader',
  '+elected-leader',
  '+selected-slave',
  '+promoted-slave',
  '+switch-master',
  '-failover-abort-no-good-slave',
  '+tilt',
  '-tilt',
] as const;

/** Returns the time of an event's first occurrence, optionally at one Sentinel. */
export function first(seen: readonly Seen[], what: string, who?: string): number | undefined {
  return seen.find((event) => event.what === what && (who === undefined || event.who === who))?.at;
}

/** Returns the time at which the last Sentinel first reported an event, among those that reported it. */
export function byAll(seen: readonly Seen[], what: string): number | undefined {
  const times = new Map<string, number>();
  for (const event of seen) if (event.what === what && !times.has(event.who)) times.set(event.who, event.at);
  return times.size === 0 ? undefined : Math.max(...times.values());
}

/** Returns a Sentinel's distinct events in order. */
export function course(seen: readonly Seen[], who: string): string[] {
  const result: string[] = [];
  for (const event of seen) if (event.who === who && !result.includes(event.what)) result.push(event.what);
  return result;
}

/** Returns the elected Sentinel. */
export function leader(seen: readonly Seen[]): string {
  return seen.find(({ what }) => what === '+elected-leader')?.who ?? 'nobody';
}
