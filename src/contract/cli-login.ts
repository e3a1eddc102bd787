/**
 * The output of `agent.cjs cli-login`: the settings with which redis-cli connects to the server or Sentinel in the same
 * pod. It contains no secret.
 */
export interface CliLogin {
  readonly user: string;
  /**
   * The path of a file that contains the password (or an empty line if there is no password). The file is deleted when
   * the redis-cli session starts.
   */
  readonly passwordFile: string;
  /** Options of redis-cli for the address, TLS and the user. */
  readonly options: readonly string[];
}
