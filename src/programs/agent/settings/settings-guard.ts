import { existsSync, readFileSync } from 'node:fs';
import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ChangedSetting, SettingChange } from '../../../contract/agent-status.js';
import { EVENT_WINDOW_SECONDS } from '../../../contract/conditions.js';
import { internalLogin } from '../../../redis/internal-users.js';
import { fieldsOf } from '../../../redis/sentinel.js';
import { Periodic } from '../common/periodic.js';
import { quoted, readSentinelConf } from '../config/config-files.js';
import type { Link } from '../connections/link.js';
import type { TaskContext } from '../connections/task-context.js';
import { type AgentEvent, errorEvent, event } from '../state/events.js';
import type { RequestRestart } from '../state/observed-state.js';
import {
  changedSettings,
  DOWN_AFTER,
  expectedSentinelSettings,
  expectedServerSettings,
  ON_REJECTION,
  onRejectionValue,
  type SettingValues,
} from './decide/settings.js';
import { FsyncPolicy } from './fsync-policy.js';

const CHECK_INTERVAL_MS = 5000;
const COMMAND_TIMEOUT_MS = 2000;
/**
 * The name of a file that an operator can create in the pod's memory volume. While it exists, the agent reports changed
 * settings but does not restore them.
 */
const KEEP_SETTINGS_FILE = 'keep-settings';

export interface SettingsGuardHost {
  readonly requestRestart: RequestRestart;
  /** The down-after that the agent has given its Sentinel, in milliseconds. Undefined while the agent changes it. */
  downAfter(): number | undefined;
  /** Called after `replica-read-only` has been restored. */
  wasWritable(): void;
  /** Whether `appendonly` may differ from the configuration, because of the way in which the agent started the server. */
  overridesAof(): boolean;
  /**
   * The role that the server has confirmed, if it follows another server of this topology. On a head, a restore or a
   * migration changes `propagation-error-behavior`, and checks for failed commands itself.
   */
  followerRole(): { readonly skipsRejected?: true } | undefined;
  /** Whether the server is the master, and its relay fsyncs the append-only file. */
  isFsyncLeftToRelay(): boolean;
  /** Makes the agent order the server's role or the Sentinel's down-after again. */
  reapply(control: 'role' | 'down-after'): void;
  log(event: AgentEvent): void;
}

/**
 * Reports and undoes runtime changes to important settings of this pod's server and Sentinel. These are the settings
 * that the topology's guarantees depend on (see `decide/settings.ts`).
 */
export class SettingsGuard {
  private readonly checks = new Periodic(CHECK_INTERVAL_MS);
  private readonly changes = new Map<string, SettingChange & { readonly seenAt: number }>();
  private readonly expectedServer?: SettingValues;
  private readonly expectedSentinel?: SettingValues;
  /** Undefined without an append-only file. */
  readonly fsync?: FsyncPolicy;
  private wasRemoved = false;

  constructor(
    private readonly context: TaskContext,
    private readonly host: SettingsGuardHost,
  ) {
    const { plan, settings } = context;
    const read = (name: string) => readFileSync(join(settings.configDir, name), 'utf8');
    if (plan.hasServer) this.expectedServer = expectedServerSettings(read('redis.conf'));
    if (this.expectedServer?.get('appendonly') === 'yes')
      this.fsync = new FsyncPolicy(context, `${this.expectedServer.get('appendfsync')}`, () =>
        host.isFsyncLeftToRelay(),
      );
    if (plan.hasSentinel) this.expectedSentinel = expectedSentinelSettings(read('sentinel.conf'), settings.quorum);
  }

  /** The settings that a client has changed. A setting is listed until 15 minutes after the agent has restored it. */
  get status(): SettingChange[] {
    const now = this.context.clock.now();
    return [...this.changes.values()].flatMap(({ seenAt, ...change }) => {
      const listedMs = change.isRestored ? EVENT_WINDOW_SECONDS * 1000 : 2 * CHECK_INTERVAL_MS;
      return now - seenAt < listedMs ? [change] : [];
    });
  }

  /** Checks the settings if a check is due, and returns the time of the next check. */
  tick(now: number): number {
    const fsync = this.fsync?.apply();
    if (this.checks.startIfDue(now)) {
      Promise.all([this.checkServer(fsync), this.checkSentinel()]).catch((error: Error) =>
        this.host.log(errorEvent(`restoring settings: ${error.message}`)),
      );
    }
    return this.checks.due;
  }

  /** @param fsync the expected `appendfsync`. Undefined without an append-only file, or if it is unknown. */
  private async checkServer(fsync?: string): Promise<void> {
    const link = this.context.transport.localServer;
    if (!this.expectedServer || !link) return;
    const names = [...this.expectedServer.keys()].filter((name) => name !== 'appendonly' || !this.host.overridesAof());
    const role = this.host.followerRole();
    const outcome = await link.request(['CONFIG', 'GET', ...names, ON_REJECTION], COMMAND_TIMEOUT_MS);
    if (outcome.kind !== 'reply') return;
    const found = fieldsOf(outcome.reply);
    // A late CONFIG SET could apply to a master with another engine, so this setting is restored through the role.
    if (role && role === this.host.followerRole())
      await this.reapplyIfChanged('role', found, ON_REJECTION, onRejectionValue(role.skipsRejected === true));
    const expected = new Map(this.expectedServer);
    if (fsync) expected.set('appendfsync', fsync);
    else if (this.fsync) expected.delete('appendfsync');
    const changed = changedSettings(expected, found);
    await this.restore(link, ['CONFIG', 'SET'], changed);
    const readOnly = changed.find(({ setting }) => setting === 'replica-read-only');
    if (readOnly && this.changes.get(readOnly.setting)?.isRestored) this.host.wasWritable();
  }

  /** Restores a setting that only the decision loop may change. */
  private async reapplyIfChanged(control: 'role' | 'down-after', found: SettingValues, setting: string, value: string) {
    for (const change of changedSettings(new Map([[setting, value]]), found)) {
      await this.handle(change, async () => {
        this.host.reapply(control);
        return true;
      });
    }
  }

  private async checkSentinel(): Promise<void> {
    const { plan, settings, transport } = this.context;
    const link = transport.sentinels.link(plan.nearest);
    if (!this.expectedSentinel || link?.connectedSince === undefined) return;
    const downAfter = this.host.downAfter();
    const [master, debug] = await Promise.all([
      link.request(['SENTINEL', 'MASTER', settings.masterName], COMMAND_TIMEOUT_MS),
      link.request(['SENTINEL', 'DEBUG'], COMMAND_TIMEOUT_MS),
    ]);
    if (debug.kind === 'reply') {
      const changed = changedSettings(fieldsOf(settings.sentinelDebug), fieldsOf(debug.reply));
      await this.restore(link, ['SENTINEL', 'DEBUG'], changed);
    }
    if (master.kind === 'reply') {
      const fields = fieldsOf(master.reply);
      const isSettled = downAfter !== undefined && downAfter === this.host.downAfter();
      if (isSettled) await this.reapplyIfChanged('down-after', fields, DOWN_AFTER, String(downAfter));
      const changed = changedSettings(this.expectedSentinel, fields);
      await this.restore(link, ['SENTINEL', 'SET', settings.masterName], changed);
      if (fields.get('flags')?.includes('s_down')) await this.checkSentinelLogin(link);
    }
    // Waiting for a second check leaves an operator time to follow SENTINEL REMOVE with SENTINEL MONITOR.
    const isRemoved = master.kind === 'error' && master.message.includes('No such master');
    const staysRemoved = isRemoved && this.wasRemoved;
    this.wasRemoved = isRemoved;
    if (!staysRemoved) return;
    await this.handle({ setting: 'monitor', found: 'none', expected: settings.masterName }, () => this.monitorAgain());
  }

  /**
   * Undoes SENTINEL SET auth-user and auth-pass. A Sentinel that cannot log in considers every master down, which causes
   * one switchover after another. No command returns these settings, so they are read from the Sentinel's file.
   */
  private async checkSentinelLogin(link: Link): Promise<void> {
    const { settings, passwords } = this.context;
    const text = await readFile(join(settings.dataDir, 'sentinel', 'sentinel.conf'), 'utf8');
    const logins = [passwords.used, passwords.accepted ?? passwords.used].map((one) => internalLogin('sentinel', one));
    for (const part of ['user', 'password'] as const) {
      const setting = part === 'user' ? 'auth-user' : 'auth-pass';
      const [, found = ''] = new RegExp(`^sentinel ${setting} \\S+ (.*)$`, 'm').exec(text) ?? [];
      // Sentinel removes the setting if it is set to an empty string.
      const [expected = '', accepted = expected] = logins.map((login) => login[part]);
      if ([expected, accepted].some((one) => [one, quoted(one)].includes(found))) continue;
      const command = ['SENTINEL', 'SET', settings.masterName, setting, expected];
      const change = { setting, found: `another ${part}`, expected: `the topology's ${part}` };
      await this.handle(change, () => link.runAll([command], COMMAND_TIMEOUT_MS));
    }
  }

  /**
   * Undoes SENTINEL REMOVE by restarting the Sentinel with its last master and epoch. SENTINEL MONITOR is not used,
   * because it resets the epochs, so the Sentinel could vote twice in one epoch. If the last master is unknown or not a
   * member, the Sentinel starts with the master that the other Sentinels report.
   */
  private async monitorAgain(): Promise<boolean> {
    const { dataDir, masterName, redisPort, quorum } = this.context.settings;
    const path = join(dataDir, 'sentinel', 'sentinel.conf');
    const view = this.context.observed.sentinels.get(this.context.plan.nearest)?.view;
    const seenAt = this.context.clock.now();
    if (view) {
      const { currentEpoch } = readSentinelConf(await readFile(path, 'utf8'), masterName);
      const lines = [
        `sentinel monitor ${masterName} ${view.master} ${redisPort} ${quorum}`,
        `sentinel config-epoch ${masterName} ${view.epoch}`,
        `sentinel leader-epoch ${masterName} ${currentEpoch}`,
      ];
      await appendFile(path, `\n${lines.join('\n')}\n`);
    }
    this.host.requestRestart('monitor-removed', seenAt);
    return true;
  }

  private async restore(link: Link, command: readonly string[], changed: readonly ChangedSetting[]): Promise<void> {
    for (const change of changed) {
      await this.handle(change, () => link.runAll([[...command, change.setting, change.expected]], COMMAND_TIMEOUT_MS));
    }
  }

  /**
   * Restores a changed setting unless an operator has turned restoring off, and reports the change.
   * @param restore restores the setting, and returns whether that succeeded
   */
  private async handle(change: ChangedSetting, restore: () => Promise<boolean>): Promise<void> {
    const { settings, clock } = this.context;
    const isRestored = !existsSync(join(settings.runDir, KEEP_SETTINGS_FILE)) && (await restore());
    this.changes.set(change.setting, { ...change, isRestored, seenAt: clock.now() });
    this.host.log(event(isRestored ? 'setting-restored' : 'setting-not-restored', change));
  }
}
