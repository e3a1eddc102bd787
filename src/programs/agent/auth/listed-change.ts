import type { PasswordStatus } from '../../../contract/agent-status.js';
import type { AgentContext } from '../agent-context.js';
import type { Part } from '../decide/password.js';
import { Rhythm } from '../drive/rhythm.js';
import { event } from '../events.js';
import type { SocketWire } from '../observe/wire.js';
import type { Accounts } from './accounts.js';
import type { ListedPasswords } from './listed-passwords.js';

/** The interval at which the users' mounted Secrets are read. */
const LOOK_MS = 1000;
const ASK_MS = 1000;

/**
 * Applies password changes of users that have their own Secret to this pod's server and Sentinel. The new password is
 * accepted in addition to the previous one. No further step is needed, because the pod never logs in as these users.
 */
export class ListedChange {
  private readonly looks = new Rhythm(LOOK_MS);
  /** The users whose current passwords the server or the Sentinel has not yet acknowledged. */
  private readonly owed: Readonly<Record<Part, Set<string>>> = { server: new Set(), sentinel: new Set() };
  private readonly faults = new Map<string, string | undefined>();

  constructor(
    private readonly context: AgentContext,
    private readonly listed: ListedPasswords,
    private readonly accounts: Accounts,
    private readonly wire: SocketWire,
  ) {
    this.look();
  }

  /** The rotation state, by user. */
  get states(): Readonly<Record<string, PasswordStatus>> {
    return Object.fromEntries(this.listed.users.map((user) => [user, this.stateOf(user)]));
  }

  /** Returns the time of the next run. */
  tick(now: number): number {
    if (this.looks.isUp(now)) {
      this.look();
      for (const part of this.parts()) this.tell(part);
    }
    return this.looks.due;
  }

  private stateOf(user: string): PasswordStatus {
    const count = this.listed.hashesOf(user).length;
    if (count === 0) return { state: 'missing', text: 'no password' };
    if (count === 1) return { state: 'stable', text: 'one password' };
    const isPending = this.parts().some((part) => this.owed[part].has(user));
    return { state: 'rotating', text: isPending ? 'two passwords, not applied yet' : 'two passwords' };
  }

  private look(): void {
    const { say, settings } = this.context;
    try {
      for (const { user, changed, fault } of this.listed.look()) {
        this.sayFault(user, fault);
        if (!changed) continue;
        for (const part of this.parts()) this.owed[part].add(user);
        if (this.listed.hashesOf(user).length > 1) say(event('user-password-changed', { user, accepted: 'both' }));
      }
    } catch {
      say(
        event(
          'error',
          {},
          `volume: the passwords in ${settings.keptDir} cannot be written, so the previous passwords stay in use`,
        ),
      );
    }
  }

  /** Logs each problem once. */
  private sayFault(user: string, fault: string | undefined): void {
    if (this.faults.get(user) === fault) return;
    this.faults.set(user, fault);
    if (fault === undefined) return;
    const rest =
      this.listed.hashesOf(user).length === 0 ? 'the user cannot log in' : 'the previous password stays in use';
    this.context.say(event('user-password-ignored', { user, reason: fault }, `; ${rest}`));
  }

  private parts(): Part[] {
    const { hasServer, hasSentinel } = this.context.plan;
    return [...(hasServer ? (['server'] as const) : []), ...(hasSentinel ? (['sentinel'] as const) : [])];
  }

  /** Sends the pending changes. A change that is not acknowledged is sent again on the next tick. */
  private tell(part: Part): void {
    const { plan } = this.context;
    const link = part === 'server' ? this.wire.servers.link(plan.me) : this.wire.sentinels.link(plan.nearest);
    for (const user of this.owed[part]) {
      const command = this.accounts.admitListed(user);
      link?.ask(
        command,
        ({ kind }) => {
          if (kind === 'reply' && command.join() === this.accounts.admitListed(user).join())
            this.owed[part].delete(user);
        },
        ASK_MS,
      );
    }
  }
}
