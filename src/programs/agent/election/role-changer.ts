import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { derivedPassword, internalLogin } from '../../../redis/internal-users.js';
import type { AgentContext } from '../agent-context.js';
import { readText, replaceFile } from '../common/files.js';
import { CLOSED_PORT } from '../config/config-files.js';
import { Link } from '../connections/link.js';
import { serverLink } from '../connections/server-connections.js';
import type { Role } from '../protocol/state.js';
import { hashOf } from '../secrets/passwords.js';
import { ON_REJECTION, onRejectionValue } from '../settings/decide/settings.js';
import type { OrderResult } from '../state/observed-state.js';
import type { Order } from '../state/orders.js';
import type { ReplicaLogin } from './decide/replica-login.js';

/** The ACL user with which a pod's own agent changes its server's role. Only that agent has the user's password. */
const LOCAL_USER = 'agent:local';
const LOCAL_PERMISSIONS = '-@all +ping +replicaof +config|set +acl|setuser +acl|deluser +client';
/**
 * A replica falls back to SYNC after an unexpected reply to PSYNC, and then has a wrong offset until its next full sync.
 * If SYNC is denied, it retries PSYNC instead.
 */
const REPLICA_PERMISSIONS = ['+ping', '+psync', '+replconf'];
/** A user that no master has. Detaching the replica instead would not last, because the Sentinels undo that. */
const HELD_USER = 'replica:backing-off';
const PASSWORD_FILE = 'local-password';
/** A role change can wait for two slow fsyncs. */
const COMMAND_TIMEOUT_MS = 3000;
const DROP_CLIENTS = ['CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes'];

type Command = readonly string[];

/** Creates the local user's password for one server process, and returns the user's line for `redis.conf`. */
export function newLocalUser(passwordsDir: string): string {
  const password = randomBytes(24).toString('hex');
  replaceFile(join(passwordsDir, PASSWORD_FILE), password);
  return `user ${LOCAL_USER} on #${hashOf(password)} ${LOCAL_PERMISSIONS}`;
}

/**
 * Sends REPLICAOF to the local server. It is the only code in the agent that does.
 *
 * The commands of one change are pipelined instead of being a transaction, because a server whose memory is full refuses
 * transactions.
 */
export class RoleChanger {
  private readonly link: Link;
  /** The number of changes that were ordered. A change that waits is dropped if a later one arrives. */
  private changes = 0;
  private usedLogin?: ReplicaLogin;
  /** The connection on which the server's `LOAD_SELECTOR` was removed, identified by the time it was established. */
  private loadEndedOn?: number;

  constructor(
    private readonly context: AgentContext,
    private readonly currentLogin: () => ReplicaLogin,
  ) {
    const { local, passwordsDir } = context.settings;
    this.link = new Link({
      ...serverLink(context, local, 'role'),
      keys: {
        user: LOCAL_USER,
        get used() {
          return readText(join(passwordsDir, PASSWORD_FILE)) ?? 'none';
        },
      },
      // The connection stays open, so that the server can be sealed even if it has reached `maxclients`.
      onClosed: (wasEstablished) => wasEstablished && setImmediate(() => this.link.ask(['PING'], () => {})),
    });
  }

  /** Whether a report has shown that the master needs another login than the one that the replica was given. */
  get isLoginOutdated(): boolean {
    const { epoch, requiredLineage } = this.currentLogin();
    return this.usedLogin?.epoch === epoch && this.usedLogin.requiredLineage !== requiredLineage;
  }

  setRole({ role, master, wasMaster }: Extract<Order, { do: 'set-role' }>, done: (result: OrderResult) => void): void {
    const { plan, settings } = this.context;
    const demotion = wasMaster ? [DROP_CLIENTS] : [];
    const { epoch: lastEpoch } = this.currentLogin();
    // If other clients may send REPLICAOF, no role may leave the server with a login that another topology accepts.
    const ownLogin = plan.isDurable ? [] : [this.login({ epoch: lastEpoch })];
    this.usedLogin = role.kind === 'follower' ? this.currentLogin() : undefined;
    if (role.kind === 'sealed') {
      // Deleting a user also closes its connections.
      const dropReplicas = ['ACL', 'DELUSER', ...this.replicaUsers(lastEpoch)];
      this.send(role.staysMaster ? [dropReplicas] : [dropReplicas, ...ownLogin, this.detach(), ...demotion], done);
    } else if (role.kind === 'leader') {
      const asHead = wasMaster ? [this.detach(), DROP_CLIENTS] : [];
      // While the profile is being changed, some replicas use the epoch `any`.
      const names = [...this.replicaUsers(role.epoch), ...this.replicaUsers('any')];
      const users = names.map((name) => this.admitReplicas(name));
      this.send([...users, ...(role.isWritable ? [...ownLogin, ['REPLICAOF', 'NO', 'ONE']] : asHead)], done);
    } else {
      const users = plan.isDurable ? [] : this.replicaUsers('any').map((name) => this.admitReplicas(name));
      this.send(
        [...users, this.login(role), ['REPLICAOF', master as string, String(settings.serverPort)], ...demotion],
        done,
        role.skipsRejected,
      );
    }
  }

  /** @param mayAttach resolves with whether the server may connect to a feeder. Detaching never waits. */
  async setFeeder(
    { feeder }: Extract<Order, { do: 'set-feeder' }>,
    mayAttach: () => Promise<boolean>,
    done: (result: OrderResult) => void,
  ): Promise<void> {
    if (!feeder) return this.send([this.detach()], done);
    const change = ++this.changes;
    if (!(await mayAttach()) || change !== this.changes) return done('refused');
    const { user, password } = internalLogin('replication', this.context.passwords.used);
    const login = ['CONFIG', 'SET', 'masteruser', user, 'masterauth', password];
    this.send([login, ['REPLICAOF', feeder.host, String(feeder.port)]], done);
  }

  private login({ epoch, isHeld }: Pick<Extract<Role, { kind: 'follower' }>, 'epoch' | 'isHeld'>): Command {
    const { plan, passwords } = this.context;
    const password = derivedPassword(passwords.used, 'replication');
    const user = this.replicaUser(plan.isDurable ? epoch : 'any', this.currentLogin().requiredLineage);
    return ['CONFIG', 'SET', 'masteruser', isHeld ? HELD_USER : user, 'masterauth', password];
  }

  /**
   * Returns the ACL user with which replicas log in during one epoch. Only that epoch's master has this user (rule 5).
   * If the Sentinels may promote, replicas use the epoch `any`, which all servers of the topology accept.
   * The lineage keeps a replica from copying another data set, even one with the same name and password.
   */
  private replicaUser(epoch: number | 'any', lineage?: string): string {
    const { namespace, topology } = this.context.settings;
    return `replica:epoch-${epoch}:${namespace}/${topology}${lineage ? `:${lineage}` : ''}`;
  }

  /** Returns the users for the replicas of this server's lineage, and for those that require none. */
  private replicaUsers(epoch: number | 'any'): string[] {
    return [this.replicaUser(epoch, this.currentLogin().lineage), this.replicaUser(epoch)];
  }

  private detach(): Command {
    return ['REPLICAOF', this.context.plan.me, String(CLOSED_PORT)];
  }

  private admitReplicas(user: string): Command {
    const { used, accepted } = this.context.passwords;
    const logins = [used, accepted].flatMap((one) => (one ? `#${hashOf(derivedPassword(one, 'replication'))}` : []));
    return ['ACL', 'SETUSER', user, 'on', 'resetpass', ...logins, ...REPLICA_PERMISSIONS];
  }

  /** @param skipsRejected see `Role`. The setting is sent first, so that it applies before the server gets a new master. */
  private send(commands: readonly Command[], done: (result: OrderResult) => void, skipsRejected = false): void {
    this.changes++;
    const onRejection = ['CONFIG', 'SET', ON_REJECTION, onRejectionValue(skipsRejected)];
    // A stalled server may still have an older change in the socket of an earlier connection or agent process.
    const all = [['CLIENT', 'KILL', 'USER', LOCAL_USER, 'SKIPME', 'yes'], onRejection, ...commands];
    const provesLoaded = commands.some(([name]) => name === 'REPLICAOF');
    void this.link
      .runAll(all, COMMAND_TIMEOUT_MS)
      .then((isDone) => isDone && (!provesLoaded || this.endLoad()))
      .then((isDone) => done(isDone ? 'done' : 'failed'));
  }

  /**
   * Removes the permissions that the default user needs only to replay the append-only file. This cannot be part of the
   * role change's pipeline, because a loading server refuses REPLICAOF but executes ACL SETUSER.
   */
  private async endLoad(): Promise<boolean> {
    const connection = this.link.connectedSince;
    // A new connection could reach a new process, which is loading again.
    if (connection === undefined) return false;
    if (connection === this.loadEndedOn) return true;
    const isDone = await this.link.runAll([this.context.accounts.afterLoadCommand()], COMMAND_TIMEOUT_MS);
    if (isDone) this.loadEndedOn = connection;
    return isDone;
  }
}
