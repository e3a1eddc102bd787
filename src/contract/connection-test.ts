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
