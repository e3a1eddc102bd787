import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { derivedPassword } from '../../../redis/internal-users.js';
import type { AgentContext } from '../agent-context.js';
import { readText, replaceFile } from '../common/files.js';
import { CLOSED_PORT } from '../config/config-files.js';
import { loginOf } from '../credentials/accounts.js';
import { hashOf } from '../credentials/passwords.js';
import { Link } from '../engine/link.js';
import { serverLink } from '../engine/server-connections.js';
import type { Role } from '../protocol/state.js';
import type { OrderResult } from '../state/observed-state.js';
import type { Order } from '../state/orders.js';

/** The ACL user with which a pod's own agent changes its server's role. Only that pod has the user's password. */
const LOCAL_USER = 'agent:local';
const LOCAL_PERMISSIONS = '-@all +ping +replicaof +config|set +acl|setuser +acl|deluser +client';
const REPLICA_PERMISSIONS = ['+ping', '+psync', '+sync', '+replconf'];
/** A user that no master has. Detaching the replica instead would not last, because the Sentinels undo that. */
const HELD_USER = 'replica:backing-off';
const PASSWORD_FILE = 'local-password';
/** A role change can wait for two slow fsyncs. */
const COMMAND_TIMEOUT_MS = 3000;
const DROP_CLIENTS = ['CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes'];
/** A restore or a migration turns this setting off on the head, so each change of role or master turns it on again. */
const EXIT_ON_REJECTION = ['CONFIG', 'SET', 'propagation-error-behavior', 'panic-on-replicas'];

type Command = readonly string[];

/** Creates the local user's password for one server process, and returns the user's line for `redis.conf`. */
export function newLocalUser(runDir: string): string {
  const password = randomBytes(24).toString('hex');
  replaceFile(join(runDir, PASSWORD_FILE), password);
  return `user ${LOCAL_USER} on #${hashOf(password)} ${LOCAL_PERMISSIONS}`;
}

/** Returns the name that agents of the previous version use for `replicaUser`. They run beside this one during an upgrade. */
function formerReplicaUser(epoch: number): string {
  return `replica:epoch-${epoch}`;
}

/**
 * Sends REPLICAOF to the local server. It is the only code in the agent that does.
 *
 * The commands of one change are pipelined instead of being a transaction, because a server whose memory is full refuses
 * transactions.
 */
export class RoleChanger {
  private readonly link: Link;

  /**
   * @param lastTerm returns the epoch of the last term that the server has joined
   * @param hasFormerMaster returns whether an agent of the previous version has begun that term
   */
  constructor(
    private readonly context: AgentContext,
    private readonly lastTerm: () => number,
    private readonly hasFormerMaster = () => false,
  ) {
    const { local, runDir } = context.settings;
    this.link = new Link({
      ...serverLink(context, local, 'role'),
      keys: {
        user: LOCAL_USER,
        get used() {
          return readText(join(runDir, PASSWORD_FILE)) ?? 'none';
        },
      },
      // The connection stays open, so that the server can be sealed even if it has reached `maxclients`.
      onClosed: (wasEstablished) => wasEstablished && setImmediate(() => this.link.ask(['PING'], () => {})),
    });
  }

  setRole({ role, master, wasMaster }: Extract<Order, { do: 'set-role' }>, done: (result: OrderResult) => void): void {
    const { plan, settings } = this.context;
    const demotion = wasMaster ? [DROP_CLIENTS] : [];
    if (role.kind === 'sealed') {
      // Deleting a user also closes its connections.
      const dropReplicas = ['ACL', 'DELUSER', this.replicaUser(this.lastTerm()), formerReplicaUser(this.lastTerm())];
      this.send(role.staysMaster ? [dropReplicas] : [dropReplicas, this.detach(), ...demotion], done);
    } else if (role.kind === 'leader') {
      const asHead = wasMaster ? [this.detach(), DROP_CLIENTS] : [];
      // While the profile is being changed, some replicas use the epoch `any`.
      const names = [this.replicaUser(role.epoch), this.replicaUser('any'), formerReplicaUser(role.epoch)];
      const users = names.map((name) => this.admitReplicas(name));
      this.send([...users, ...(role.isWritable ? [['REPLICAOF', 'NO', 'ONE']] : asHead)], done);
    } else {
      const users = plan.strict ? [] : [this.admitReplicas(this.replicaUser('any'))];
      this.send(
        [...users, this.login(role), ['REPLICAOF', master as string, String(settings.redisPort)], ...demotion],
        done,
      );
    }
  }

  setFeeder({ feeder }: Extract<Order, { do: 'set-feeder' }>, done: (result: OrderResult) => void): void {
    const { settings, passwords } = this.context;
    const { user = '', password = '' } = loginOf(settings, 'replication', passwords.used);
    const login = ['CONFIG', 'SET', 'masteruser', user, 'masterauth', password];
    this.send(feeder ? [login, ['REPLICAOF', feeder.host, String(feeder.port)]] : [this.detach()], done);
  }

  private login({ epoch, isHeld }: Extract<Role, { kind: 'follower' }>): Command {
    const { plan, settings, passwords } = this.context;
    const { password = 'none' } = loginOf(settings, 'replication', passwords.used);
    const own = this.replicaUser(plan.strict ? epoch : 'any');
    const user = this.hasFormerMaster() ? formerReplicaUser(epoch) : own;
    return ['CONFIG', 'SET', 'masteruser', isHeld ? HELD_USER : user, 'masterauth', password];
  }

  /**
   * Returns the ACL user with which replicas log in during one epoch. Only that epoch's master has this user (rule 5).
   * If the Sentinels may promote, replicas use the epoch `any`, which all servers of the topology accept.
   * The topology's name keeps a replica from copying another topology that has the same password.
   */
  private replicaUser(epoch: number | 'any'): string {
    const { namespace, topology } = this.context.settings;
    return `replica:epoch-${epoch}:${namespace}/${topology}`;
  }

  private detach(): Command {
    return ['REPLICAOF', this.context.plan.me, String(CLOSED_PORT)];
  }

  private admitReplicas(user: string): Command {
    const { used, accepted } = this.context.passwords;
    // While ACL users are being turned on, some replicas send the topology's password, and others the derived one.
    const passwords = [used, accepted].flatMap((one) =>
      one === undefined ? [] : [one, derivedPassword(one, 'replication')],
    );
    const logins = passwords.length > 0 ? passwords.map((one) => `#${hashOf(one)}`) : ['nopass'];
    return ['ACL', 'SETUSER', user, 'on', 'resetpass', ...logins, ...REPLICA_PERMISSIONS];
  }

  private send(commands: readonly Command[], done: (result: OrderResult) => void): void {
    // A stalled server may still have an older change in the socket of an earlier connection or agent process.
    const all = [['CLIENT', 'KILL', 'USER', LOCAL_USER, 'SKIPME', 'yes'], EXIT_ON_REJECTION, ...commands];
    void this.link.runAll(all, COMMAND_TIMEOUT_MS).then((isDone) => done(isDone ? 'done' : 'failed'));
  }
}
