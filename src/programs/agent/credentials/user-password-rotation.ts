import type { PasswordStatus } from '../../../contract/agent-status.js';
import { Periodic } from '../common/periodic.js';
import type { TaskContext } from '../connections/task-context.js';
import type { ListedUser, UserPasswords } from '../secrets/user-passwords.js';
import { errorEvent, event } from '../state/events.js';
import type { PasswordProcess } from '../state/observed-state.js';
import { SECRET_POLL_MS } from './decide/password.js';
import { linkTo, processesOf } from './password-rotation.js';

/**
 * Updates this pod's server and Sentinel when the password in a user's own Secret changes. Both then accept the new and
 * the previous password. The pod never logs in as such a user, so it has no login of its own to switch.
 */
export class UserPasswordRotation {
  private readonly schedule = new Periodic(SECRET_POLL_MS);
  /** The users whose current passwords the server or the Sentinel has not yet acknowledged. */
  private readonly pending: Readonly<Record<PasswordProcess, Set<ListedUser>>> = {
    server: new Set(),
    sentinel: new Set(),
  };
  private readonly faults = new Map<string, string | undefined>();

  constructor(
    private readonly context: TaskContext,
    private readonly userPasswords: UserPasswords,
  ) {
    // An earlier agent process may have stored a password without applying it.
    for (const user of userPasswords.users) if (userPasswords.hashesOf(user.id).length > 1) this.markPending(user);
    this.poll();
  }

  /** The rotation state, by user. */
  get states(): Readonly<Record<string, PasswordStatus>> {
    return Object.fromEntries(this.userPasswords.users.map((user) => [user.id, this.stateOf(user)]));
  }

  /** Reads the users' Secrets and applies new passwords if a check is due. Returns the time of the next check. */
  tick(now: number): number {
    if (this.schedule.startIfDue(now)) {
      this.poll();
      for (const part of processesOf(this.context.plan)) this.apply(part);
    }
    return this.schedule.due;
  }

  private stateOf(user: ListedUser): PasswordStatus {
    const count = this.userPasswords.hashesOf(user.id).length;
    if (count === 0) return { state: 'missing', text: 'no password' };
    if (count === 1) return { state: 'stable', text: 'one password' };
    const isPending = processesOf(this.context.plan).some((part) => this.pending[part].has(user));
    return { state: 'rotating', text: isPending ? 'two passwords, not applied yet' : 'two passwords' };
  }

  private poll(): void {
    const { log, settings } = this.context;
    try {
      for (const { user, changed, fault } of this.userPasswords.refresh()) {
        this.logProblem(user.id, fault);
        if (!changed) continue;
        this.markPending(user);
        if (this.userPasswords.hashesOf(user.id).length > 1)
          log(event('user-password-changed', { user: user.id, accepted: 'both' }));
      }
    } catch {
      log(
        errorEvent(
          `volume: the passwords in ${settings.passwordsDir} cannot be written, so the previous passwords stay in use`,
        ),
      );
    }
  }

  private markPending(user: ListedUser): void {
    for (const part of user.parts) this.pending[part].add(user);
  }

  /** Logs each problem once. */
  private logProblem(user: string, fault: string | undefined): void {
    if (this.faults.get(user) === fault) return;
    this.faults.set(user, fault);
    if (fault === undefined) return;
    const rest =
      this.userPasswords.hashesOf(user).length === 0 ? 'the user cannot log in' : 'the previous password stays in use';
    this.context.log(event('user-password-ignored', { user, reason: fault }, `; ${rest}`));
  }

  /** Sends the pending changes. A change that is not acknowledged is sent again on the next tick. */
  private apply(part: PasswordProcess): void {
    const { accounts } = this.context;
    const link = linkTo(this.context, part);
    for (const user of this.pending[part]) {
      const command = accounts.userPasswordCommand(user);
      void link?.request(command).then(({ kind }) => {
        if (kind === 'reply' && command.join() === accounts.userPasswordCommand(user).join())
          this.pending[part].delete(user);
      });
    }
  }
}
