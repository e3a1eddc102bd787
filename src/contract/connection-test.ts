/** The result of a new connection that `agent.cjs connect` has opened through a Service. */
export interface ConnectionTest {
  readonly service: string;
  readonly port: number;
  /** The master's address, if the test first asked a Sentinel behind `service` for it and then connected there. */
  readonly master?: string;
  /** Why the connection failed. Undefined if a server or Sentinel replied. */
  readonly problem?: string;
}

/** The timeout for one test connection. It allows for a lost SYN, which is sent again after 1 s. */
export const CONNECTION_TEST_TIMEOUT_MS = 2500;
