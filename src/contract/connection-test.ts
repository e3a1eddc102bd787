/** The result of one test by `agent.cjs connect`, which tries to open a new connection through a Service. */
export interface ConnectionTest {
  readonly service: string;
  readonly port: number;
  /**
   * The master's address, if `service` is a Sentinel that returned one. `problem` then refers to the connection to that
   * master.
   */
  readonly master?: string;
  /** The reason why the connection failed. Undefined if a server or Sentinel replied. */
  readonly problem?: string;
}

/** The timeout for one test connection. It is long enough for TCP to resend a lost SYN packet, which takes 1 s. */
export const CONNECTION_TEST_TIMEOUT_MS = 2500;

/** The result of logging in to one pod's server and Sentinel with a password that is being revoked. */
export interface PasswordTest {
  /** The users that can log in with the password. Empty if every login was refused with `WRONGPASS`. */
  readonly acceptedFor: readonly string[];
  /** The SHA-256 hashes of the current passwords of the applications' users whose older password this is. */
  readonly successors: readonly string[];
  /** Whether an application's connection that has logged in with the password may still be open. */
  readonly mayHaveConnections: boolean;
  /** Whether the pod's mounted Secret has the password, or the pod itself still logs in with it. */
  readonly isCurrent: boolean;
  /** Whether the pod accepts two passwords for any user. */
  readonly isRotating: boolean;
}
