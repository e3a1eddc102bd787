import { STAMP_KEY } from '../../../contract/agent-keys.js';
import type { ChangedUser, RuntimeChanges, WriteRefusal } from '../../../contract/conditions.js';
import { clientsIn } from '../../../redis/client-list.js';
import { type Info, parseInfo } from '../../../redis/info.js';
import { USER_PREFIX } from '../../../redis/internal-users.js';
import { describe, type Failure, isList } from '../../../redis/outcome.js';
import { WORKLOAD_SECTIONS, workloadIn } from '../../../redis/workload.js';
import { Periodic } from '../common/periodic.js';
import { Link } from '../connections/link.js';
import { serverLink } from '../connections/server-connections.js';
import type { TaskContext } from '../connections/task-context.js';
import { readRuntimeChanges } from '../settings/runtime-changes.js';
import { errorEvent, event } from '../state/events.js';
import { clientHosts } from './client-hosts.js';
import { RejectedCommands } from './rejected-commands.js';
import { READING_INTERVAL_MS, WorkloadHistory } from './workload-history.js';

/** The minimum interval between two refreshes, which limits the load that HTTP requests can put on the server. */
const REFRESH_INTERVAL_MS = 500;
/** How long the master may take to accept the test write. */
export const TEST_WRITE_TIMEOUT_MS = 1500;

/**
 * A write that changes nothing, because the key exists only inside the agent's own transactions. It is neither
 * replicated nor appended to a file, but the server refuses or pauses it like any other write.
 */
const TEST_WRITE = ['SET', STAMP_KEY, '', 'XX'];

/**
 * Reads the workload of the pod's server, and tests whether a master accepts a write. Only reports use the results.
 * Most of the work is done on request, so that an idle agent stays idle.
 */
export class WorkloadMonitor {
  readonly history = new WorkloadHistory();
  /** Why the last test write failed. Undefined if it succeeded or was skipped. */
  refusal?: WriteRefusal;
  changedUsers: readonly ChangedUser[] = [];
  runtimeChanges?: RuntimeChanges;
  rejected = new RejectedCommands();
  /** The ID of the server process at the last tick. */
  private run?: string;
  /** The permissions of each user in the first reading of a process. The server rewrites the template's rules, and may reorder them. */
  private readonly firstPermissions = new Map<string, string>();
  /** The update of the users after which `firstPermissions` were read. */
  private comparedUpdate?: object;
  private readonly readings = new Periodic(READING_INTERVAL_MS);
  private refreshing?: Promise<unknown>;
  private refreshedAt = -Infinity;

  /**
   * @param shouldAcceptWrites whether the server is a master whose writes the agent has not paused
   * @param usersUpdate returns an object that identifies the agent's last update of the users, unless another is due
   */
  constructor(
    private readonly context: TaskContext,
    private readonly shouldAcceptWrites: () => boolean,
    private readonly usersUpdate: () => object | undefined,
  ) {}

  /** Takes a reading if one is due, and returns the time of the next one. */
  tick(now: number): number {
    // A new connection wakes the agent, so no timer is needed until then.
    if (!this.link) return Infinity;
    // The first reading of a process is the baseline for runtime changes, so it must precede the applications.
    const { run } = this.context.observed.server;
    if (this.run !== run) {
      this.readings.makeDue();
      this.rejected = new RejectedCommands();
      this.firstPermissions.clear();
    }
    this.run = run;
    if (this.readings.startIfDue(now)) void this.read();
    return this.readings.due;
  }

  /** Takes a reading and repeats the test write. Concurrent calls share the work. */
  refresh(): Promise<unknown> | undefined {
    const now = this.context.clock.realNow();
    if (this.refreshing || now - this.refreshedAt < REFRESH_INTERVAL_MS) return this.refreshing;
    this.refreshedAt = now;
    this.refreshing = Promise.all([this.read(), this.testWrite()]).finally(() => {
      this.refreshing = undefined;
    });
    return this.refreshing;
  }

  private get link(): Link | undefined {
    return this.context.transport.localServer;
  }

  private async read(): Promise<void> {
    const outcome = await this.link?.request(['INFO', ...WORKLOAD_SECTIONS], TEST_WRITE_TIMEOUT_MS);
    if (outcome?.kind !== 'reply') return;
    const info = parseInfo(String(outcome.reply));
    const workload = workloadIn(info);
    if (workload.maxClients > 0) this.history.add(workload, this.context.clock.now());
    await Promise.all([this.readUsers(), this.readChanges(), this.readRejections(info)]);
  }

  private async readRejections(info: Info): Promise<void> {
    const names = this.link ? await this.rejected.add(info, this.link) : [];
    for (const command of names) this.context.log(event('command-rejected', { command }));
  }

  private async readChanges(): Promise<void> {
    const { link, context } = this;
    const { run } = context.observed.server;
    if (!link || run === undefined) return;
    try {
      this.runtimeChanges = await readRuntimeChanges(link, context.settings.runDir, run, context.knownUsers);
    } catch (error) {
      context.log(errorEvent(`volume: ${(error as Error).message}`));
    }
  }

  private async readUsers(): Promise<void> {
    const { userPasswords } = this.context;
    const update = this.usersUpdate();
    const outcome = await this.link?.request(['ACL', 'LIST'], TEST_WRITE_TIMEOUT_MS);
    if (outcome?.kind !== 'reply' || !isList(outcome.reply)) return;
    if (update !== this.comparedUpdate) this.firstPermissions.clear();
    this.comparedUpdate = update;
    // The agent itself removes `LOAD_SELECTOR`.
    const users = outcome.reply.map((line) =>
      String(line)
        .replace(/ \(~\* [^)]*\)/, '')
        .split(' '),
    );
    // A migration from this topology revokes the write permissions. The advice to undo the change would lift that fence.
    const isMigrating = users.some(([, user]) => user?.startsWith(USER_PREFIX));
    const isUpdating = update === undefined || update !== this.usersUpdate();
    const listed = isMigrating || isUpdating ? [] : userPasswords.users.filter(({ parts }) => parts.includes('server'));
    this.changedUsers = listed.flatMap(({ id, name }) => {
      const rules = users.find(([, user]) => user === name)?.slice(2);
      const change = this.changeOf(name, rules, userPasswords.hashesOf(id));
      return change ? { name, change } : [];
    });
  }

  private changeOf(
    name: string,
    rules: string[] | undefined,
    hashes: readonly string[],
  ): ChangedUser['change'] | undefined {
    if (!rules) return 'was deleted';
    const permissions = rules.filter((rule) => !/^(on$|off$|#)/.test(rule)).join(' ');
    if (!this.firstPermissions.has(name)) this.firstPermissions.set(name, permissions);
    // The agent itself disables a user whose Secret has no valid password.
    if (hashes.length === 0) return undefined;
    if (rules.includes('off')) return 'is disabled';
    if (!hashes.some((hash) => rules.includes(`#${hash}`))) return 'has another password';
    // A mover that lifts its fence grants the same write permissions again, but with other rules.
    if (/\+@write|-@write( -\S+)* \+/.test(permissions)) return undefined;
    return permissions === this.firstPermissions.get(name) ? undefined : 'has other permissions';
  }

  private async testWrite(): Promise<void> {
    if (!this.shouldAcceptWrites()) {
      this.refusal = undefined;
      return;
    }
    const link = new Link(serverLink(this.context, this.context.settings.local, 'test-write'));
    const outcome = await link.request(TEST_WRITE, TEST_WRITE_TIMEOUT_MS);
    link.abort();
    // A switchover that began in the meantime explains a failure.
    this.refusal = outcome.kind === 'reply' || !this.shouldAcceptWrites() ? undefined : await this.explain(outcome);
  }

  private async explain(failure: Failure): Promise<WriteRefusal> {
    if (failure.kind === 'silent') {
      return { reason: 'NoReply', message: 'there was no reply in time. A slow command or CLIENT PAUSE blocks it.' };
    }
    const message = describe(failure);
    const { clients = 0, maxClients = Infinity } = this.history.status(this.context.clock.now()) ?? {};
    // With TLS, a full server closes a new connection before it can send the error.
    if (message.includes('max number of clients') || clients >= maxClients) {
      return this.refusal?.reason === 'MaxClients' ? this.refusal : this.findBusiestHost();
    }
    return { reason: /^[A-Z]+(?= )/.exec(message)?.[0] ?? 'NoConnection', message };
  }

  /** `cdkrs diagnose` cannot connect to a full server, so the agent lists the clients. */
  private async findBusiestHost(): Promise<WriteRefusal> {
    const outcome = this.link && (await this.link.request(['CLIENT', 'LIST'], TEST_WRITE_TIMEOUT_MS));
    const clients = outcome?.kind === 'reply' ? clientsIn(String(outcome.reply)) : [];
    const [first] = await clientHosts(clients, this.context.settings);
    return { reason: 'MaxClients', message: first ? `${first.connections} of them come from ${first.host}.` : '' };
  }
}
