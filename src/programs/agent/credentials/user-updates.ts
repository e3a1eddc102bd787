import type { PasswordStatus, UsersStatus } from '../../../contract/agent-status.js';
import { Periodic } from '../common/periodic.js';
import type { TaskContext } from '../connections/task-context.js';
import type { ListedUser } from '../secrets/user-passwords.js';
import { errorEvent, event } from '../state/events.js';
import type { PasswordProcess } from '../state/observed-state.js';
import { readAcceptedRules, writeAcceptedRules } from '../storage/accepted-rules.js';
import { type AppliedUsers, applyUsers } from './apply-users.js';
import { SECRET_POLL_MS } from './decide/password.js';
import { linkTo, processesOf } from './password-rotation.js';
import { hasDefaultClients } from './user-connections.js';
import { UserExchange } from './user-exchange.js';

/** The interval at which the server's clients are listed while the default user is being drained. */
const DRAIN_CHECK_MS = 10_000;

interface ProcessState extends AppliedUsers {
  /** The `wanted` text that the process was given. */
  readonly wanted: string;
  readonly revision: string;
  /** The time at which the connection was established. A new connection can reach a new process. */
  readonly connection: number;
}

/**
 * Keeps the applications' users on this pod's server and Sentinel equal to the newest list and the mounted passwords.
 * Each change, and each new process, gets all users again, so a step that is interrupted or repeated does no harm.
 */
export class UserUpdates {
  private readonly polls = new Periodic(SECRET_POLL_MS);
  private readonly drainChecks = new Periodic(DRAIN_CHECK_MS);
  private readonly exchange: UserExchange;
  private readonly applied = new Map<PasswordProcess, ProcessState>();
  /** The processes that are being updated, or whose update has failed since the last poll. */
  private readonly attempts = new Map<PasswordProcess, 'running' | 'failed'>();
  private readonly faults = new Map<string, string | undefined>();
  /** A text that changes whenever the processes need an update. */
  private wanted = '';

  /** The accepted rules on the volume, as JSON. */
  private saved: string;

  /** @param enqueueWrite runs a write to the volume after the earlier ones, and logs its error */
  constructor(
    private readonly context: TaskContext,
    private readonly enqueueWrite: (job: () => Promise<void>) => void,
  ) {
    const { knownUsers, settings } = context;
    const accepted = readAcceptedRules(settings.dataDir);
    this.saved = JSON.stringify(accepted);
    this.saving(() => knownUsers.merge({ ...knownUsers.shared, accepted }));
    this.exchange = new UserExchange(context);
    this.poll();
  }

  get status(): UsersStatus {
    const { knownUsers, userPasswords, plan } = this.context;
    const [revision, ...others] = new Set(processesOf(plan).map((part) => this.applied.get(part)?.revision));
    const { rejected = [], isFenced } = this.applied.get('server') ?? {};
    const isComplete = others.length === 0 && !isFenced && !userPasswords.users.some((user) => this.isAwaited(user));
    return { revision: isComplete ? revision : undefined, rejected, isFenced, isDraining: knownUsers.isDraining };
  }

  /** The rotation state of each user's passwords. A user that is still being added is left out. */
  get states(): [user: string, PasswordStatus][] {
    return this.context.userPasswords.users.flatMap((user): [string, PasswordStatus][] => {
      const count = this.context.userPasswords.hashesOf(user.id).length;
      const isPending = processesOf(this.context.plan).some((part) => this.applied.get(part)?.wanted !== this.wanted);
      if (this.isAwaited(user)) return [];
      if (count === 0) return [[user.id, { state: 'missing', text: 'no password' }]];
      if (count === 1) return [[user.id, { state: 'stable', text: 'one password' }]];
      return [[user.id, { state: 'rotating', text: isPending ? 'two passwords, not applied yet' : 'two passwords' }]];
    });
  }

  /** An object that identifies the last update of the server. Undefined while an update is due. */
  get serverUpdate(): object | undefined {
    return this.isCurrent('server') ? this.applied.get('server') : undefined;
  }

  /** Reads the mounted files if that is due, and starts the updates that are needed. Returns the time of the next poll. */
  tick(now: number): number {
    if (this.polls.startIfDue(now)) {
      this.poll();
      this.exchange.send();
      this.saveAcceptedRules();
      for (const [part, attempt] of this.attempts) if (attempt === 'failed') this.attempts.delete(part);
      if (this.context.knownUsers.isDraining && this.drainChecks.startIfDue(now)) void this.checkDrain();
    }
    for (const part of processesOf(this.context.plan))
      if (!this.attempts.has(part) && !this.isCurrent(part)) void this.update(part);
    return this.polls.due;
  }

  private isCurrent(part: PasswordProcess): boolean {
    const applied = this.applied.get(part);
    const connection = linkTo(this.context, part)?.connectedSince;
    return applied?.wanted === this.wanted && applied.connection === connection && !applied.isFenced;
  }

  /** Whether another agent has sent this user, and the kubelet has yet to deliver its password. */
  private isAwaited({ id }: ListedUser): boolean {
    const { userPasswords, knownUsers } = this.context;
    return userPasswords.hashesOf(id).length === 0 && knownUsers.isAhead;
  }

  private poll(): void {
    const { knownUsers, userPasswords, log } = this.context;
    this.saving(() => {
      knownUsers.refresh();
      for (const { user, changed, fault } of userPasswords.refresh()) {
        if (!this.isAwaited(user)) this.logProblem(user.id, fault);
        if (changed && userPasswords.hashesOf(user.id).length > 1)
          log(event('user-password-changed', { user: user.id, accepted: 'both' }));
      }
    });
    const passwords = userPasswords.users.map(({ id }) => [id, userPasswords.hashesOf(id)]);
    this.wanted = JSON.stringify([knownUsers.list, knownUsers.shared.accepted, passwords]);
  }

  private saveAcceptedRules(): void {
    const { knownUsers, settings } = this.context;
    const { accepted } = knownUsers.shared;
    if (JSON.stringify(accepted) === this.saved) return;
    this.saved = JSON.stringify(accepted);
    this.enqueueWrite(() => writeAcceptedRules(settings.dataDir, accepted));
  }

  private async update(part: PasswordProcess): Promise<void> {
    const { context, wanted } = this;
    const link = linkTo(context, part);
    const connection = link?.connectedSince;
    if (!link || connection === undefined) return;
    const { revision } = context.knownUsers.list;
    this.attempts.set(part, 'running');
    const result = await applyUsers(context, part, link).catch(() => undefined);
    if (result) {
      const before = this.applied.get(part);
      this.applied.set(part, { ...result, wanted, revision, connection });
      if (before && before.revision !== revision) context.log(event('users-changed', { id: revision, by: part }));
      for (const { user, error } of result.rejected) {
        if (!before?.rejected.some((one) => one.user === user && one.error === error))
          context.log(event('user-rules-rejected', { user, reason: error }));
      }
    }
    if (result && !result.isFenced) this.attempts.delete(part);
    else this.attempts.set(part, 'failed');
  }

  private async checkDrain(): Promise<void> {
    const { knownUsers, plan } = this.context;
    if (plan.hasServer && (await hasDefaultClients(this.context)) && knownUsers.isDraining)
      this.saving(() => knownUsers.extendDrain());
  }

  private saving(change: () => void): void {
    try {
      change();
    } catch {
      const { log, settings } = this.context;
      log(errorEvent(`volume: ${settings.passwordsDir} cannot be written, so the previous users stay in use`));
    }
  }

  /** Logs each problem once. */
  private logProblem(user: string, fault: string | undefined): void {
    if (this.faults.get(user) === fault) return;
    this.faults.set(user, fault);
    if (fault === undefined) return;
    const { userPasswords, log } = this.context;
    const rest =
      userPasswords.hashesOf(user).length === 0 ? 'the user cannot log in' : 'the previous password stays in use';
    log(event('user-password-ignored', { user, reason: fault }, `; ${rest}`));
  }
}
