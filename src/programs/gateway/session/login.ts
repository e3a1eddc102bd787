import { TEST_AUTH } from '../../../redis/internal-users.js';
import { requestOf } from '../resp/request.js';

/** The users of the Sentinels and the agents. */
const MEMBER_USER = /^(sentinel|agent)(:|$)/;

/** What a shared connection must send to be equal to a client's own connection. */
export interface Setup {
  readonly commands: string;
  readonly count: number;
}

/** The user, protocol and database of a client's connection, according to the server's replies. */
export class Login {
  /** The user and the password, or nothing for a client that has not logged in. Undefined if they are unknown. */
  private credentials?: readonly string[] = [];
  private protocol = '2';
  private database = '0';
  private isUnique = false;
  private cached?: Setup;

  /** The user and the password, in Latin-1. Undefined unless the server's replies have shown them. */
  get userAndPassword(): readonly string[] | undefined {
    return this.credentials?.length === 2 ? this.credentials : undefined;
  }

  /** Whether the client is a Sentinel or an agent. */
  get isMember(): boolean {
    return MEMBER_USER.test(this.credentials?.[0] ?? '');
  }

  /** Undefined if no other connection can stand in for this one. */
  get setup(): Setup | undefined {
    const { credentials, protocol, database } = this;
    if (this.cached || this.isUnique || !credentials) return this.cached;
    const commands = [
      // The password may have been replaced since the client logged in. `diagnose` must not blame the client for that.
      ...(credentials.length > 0 ? [[TEST_AUTH, ...credentials]] : []),
      ['HELLO', protocol, 'SETNAME', 'relay-shared'],
      ...(database === '0' ? [] : [['SELECT', database]]),
    ];
    this.cached = { commands: commands.map(requestOf).join(''), count: commands.length };
    return this.cached;
  }

  /** Records the server's reply to `AUTH`, `HELLO`, `SELECT` or `CLIENT SETNAME`. */
  update([name = '', ...args]: readonly string[], isError: boolean): void {
    const command = name.toLowerCase();
    this.cached = undefined;
    // HELLO can fail after it has changed the user.
    if (isError && command === 'hello') this.credentials = undefined;
    if (isError) return;
    if (command === 'auth') this.credentials = args.length === 1 ? ['default', ...args] : args;
    else if (command === 'select') this.database = args[0] as string;
    else if (command === 'hello') this.hello(args);
  }

  /** Records that the connection has, or may have, a state that this class cannot describe. */
  makeUnique(): void {
    this.isUnique = true;
    this.cached = undefined;
  }

  private hello([protocol = this.protocol, ...options]: readonly string[]): void {
    this.protocol = protocol;
    while (options.length > 0) {
      const option = options.shift()?.toLowerCase();
      if (option === 'auth') this.credentials = options.splice(0, 2);
      else if (option === 'setname') options.shift();
      else this.makeUnique();
    }
  }
}
