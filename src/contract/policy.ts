/** The methods that `readPolicy` needs to read and validate environment variables. */
interface VariableReader {
  number(name: string, min: number, max: number): number;
  oneOf<Choice extends string>(name: string, choices: readonly Choice[]): Choice;
}

/**
 * The settings that the agent's decisions depend on. All times are in milliseconds.
 *
 * `policyOf` in src/constructs/topology/members.ts builds the policy from the props, and `POLICY_VARIABLES` maps it to
 * environment variables. To add a setting, change its prop, `policyOf`, this file and the decision that uses it.
 */
export interface Policy {
  readonly downAfter: number;
  readonly failoverTimeout: number;
  /**
   * Whether a master that has lost its data stays down or starts empty. It applies if no other server with data is
   * found within `whenEmptyAfter`.
   */
  readonly whenEmpty: 'stay-down' | 'start';
  readonly whenEmptyAfter: number;
  /** How long an election after a full outage waits for the last master, which may have unreplicated writes. */
  readonly whenAbandonedAfter: number;
  /** The value of `min-replicas-to-write`. */
  readonly minReplicas: number;
  readonly maxLag: number;
  /**
   * Whether the profile is `durable`. Then the gateway delays each reply until a majority of the servers has the data on
   * disk, and only the agents change a server's role. See docs/protocol.md.
   */
  readonly isDurable: boolean;
  /** Whether the servers call fsync before each reply and each confirmation. */
  readonly syncsWrites: boolean;
  /** Whether the loss of the master's node is detected within a second, instead of after `downAfter`. Only in `durable`. */
  readonly detectNodeLoss: boolean;
  /** Whether a master whose disk stays far slower than a replica's switches over. */
  readonly switchOverOnSlowDisk: boolean;
  /** The pod's termination grace period. */
  readonly grace: number;
}

/** The mapping between a policy field and its environment variable. */
interface PolicyVariable<T> {
  readonly variable: string;
  write(value: T): string | number;
  read(from: VariableReader): T;
}

const DAY_MS = 86_400_000;
/** An upper bound on the number of servers or Sentinels, to catch mistakes. */
export const MAX_MEMBERS = 99;

const POLICY_VARIABLES: { readonly [Key in keyof Policy]: PolicyVariable<Policy[Key]> } = {
  downAfter: time('DOWN_AFTER_MS', 1, 100),
  failoverTimeout: time('FAILOVER_TIMEOUT_MS', 1, 1000),
  whenEmpty: oneOf('WHEN_EMPTY', ['stay-down', 'start']),
  whenEmptyAfter: time('WHEN_EMPTY_AFTER', 1000),
  whenAbandonedAfter: time('WHEN_ABANDONED_AFTER', 1000),
  minReplicas: {
    variable: 'MIN_REPLICAS',
    write: (value) => value,
    read: (from) => from.number('MIN_REPLICAS', 0, MAX_MEMBERS),
  },
  maxLag: time('MAX_LAG', 1000),
  isDurable: yesNo('HOLDS_REPLIES'),
  syncsWrites: yesNo('SYNCS_WRITES'),
  detectNodeLoss: yesNo('DETECT_NODE_LOSS'),
  switchOverOnSlowDisk: yesNo('SWITCH_OVER_ON_SLOW_DISK'),
  grace: time('GRACE', 1000, 1),
};

/**
 * Maps a time in milliseconds to an environment variable. `unitMs` is the variable's unit, such as 1000 for seconds.
 * `min` is in that unit too.
 */
function time(variable: string, unitMs: number, min = 0): PolicyVariable<number> {
  return {
    variable,
    write: (value) => value / unitMs,
    read: (from) => from.number(variable, min, DAY_MS / unitMs) * unitMs,
  };
}

function yesNo(variable: string): PolicyVariable<boolean> {
  return {
    variable,
    write: (value) => (value ? 'yes' : 'no'),
    read: (from) => from.oneOf(variable, ['yes', 'no']) === 'yes',
  };
}

function oneOf<Choice extends string>(variable: string, choices: readonly Choice[]): PolicyVariable<Choice> {
  return { variable, write: (value) => value, read: (from) => from.oneOf(variable, choices) };
}

const KEYS = Object.keys(POLICY_VARIABLES) as (keyof Policy)[];

export function policyVariables(policy: Policy): Record<string, string | number> {
  return Object.fromEntries(
    KEYS.map((key) => {
      const variable: PolicyVariable<unknown> = POLICY_VARIABLES[key];
      return [variable.variable, variable.write(policy[key])];
    }),
  );
}

export function readPolicy(from: VariableReader): Policy {
  return Object.fromEntries(KEYS.map((key) => [key, POLICY_VARIABLES[key].read(from)])) as unknown as Policy;
}

/** Returns only the policy fields of a larger object. */
export function pickPolicy(holder: Policy): Policy {
  return Object.fromEntries(KEYS.map((key) => [key, holder[key]])) as unknown as Policy;
}
