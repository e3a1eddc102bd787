/** A parsed RESP value. Maps and sets are flat lists, as in RESP2. */
export type Reply = string | number | null | readonly Reply[] | ErrorReply;

/** An error reply as a value, such as an element of the reply to `EXEC`. */
export interface ErrorReply {
  readonly error: string;
}

export function isList(reply: Reply): reply is readonly Reply[] {
  return Array.isArray(reply);
}

/** The result of a command: a reply, or a failure. Each kind of failure implies a different state of the peer. */
export type Outcome =
  | { readonly kind: 'reply'; readonly reply: Reply }
  /** An error reply that is neither `busy` nor `denied`, such as `ERR` or `READONLY`. */
  | { readonly kind: 'error'; readonly message: string }
  /**
   * The server is running but cannot serve the command now: `LOADING`, `BUSY`, `MASTERDOWN`, `MISCONF`, or too many
   * clients.
   */
  | { readonly kind: 'busy'; readonly message: string }
  /** The server replied `WRONGPASS`, `NOAUTH` or `NOPERM`. The command did not run. */
  | { readonly kind: 'denied'; readonly message: string }
  /** The connection was refused or closed, or the peer violated the protocol. */
  | {
      readonly kind: 'refused';
      readonly message: string;
      /**
       * Set if no process is listening on the port (`ECONNREFUSED`), so the command definitely did not run. If it is
       * not set, the connection was closed, and the command may have run.
       */
      readonly isNotListening?: true;
    }
  /** The TLS handshake failed, for example because either side rejected the other's certificate. */
  | { readonly kind: 'untrusted'; readonly message: string }
  /**
   * There was no reply in time, or the host was unreachable. The peer may still be running, and may have run the
   * command.
   */
  | { readonly kind: 'silent'; readonly afterMs: number; readonly message?: string };

export type OutcomeKind = Outcome['kind'];

export type Failure = Exclude<Outcome, { kind: 'reply' }>;

export function kindOfError(message: string): 'error' | 'busy' | 'denied' {
  const code = message.split(' ', 1)[0] ?? '';
  if (code === 'LOADING' || code === 'BUSY' || code === 'MASTERDOWN' || code === 'MISCONF') return 'busy';
  // A new connection receives this error instead of the reply to its first command.
  if (message.startsWith('ERR max number of clients')) return 'busy';
  // `ERR AUTH …` is not a denial. A server without a password sends it in reply to `AUTH`.
  if (code === 'WRONGPASS' || code === 'NOAUTH' || code === 'NOPERM') return 'denied';
  return 'error';
}

export function describe(failure: Failure): string {
  if (failure.kind !== 'silent') return failure.message;
  return failure.message ?? `no reply within ${Math.round(failure.afterMs)} ms`;
}
