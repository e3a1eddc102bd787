/** The result of a new connection that `agent.cjs connect` has opened through a Service. */
export interface ConnectionTest {
  readonly service: string;
  readonly port: number;
  /**
   * The master's address. Only set if the test got the address from a Sentinel behind `service` and connected to it.
   */
  readonly master?: string;
  /** The reason why the connection failed. Undefined if a server or Sentinel replied. */
  readonly problem?: string;
}

/** The timeout for one test connection. It is long enough for TCP to resend a lost SYN packet, which takes 1 s. */
export const CONNECTION_TEST_TIMEOUT_MS = 2500;
