import { CONFIRM_CHANNEL, RESERVED_PREFIX, STAMP_KEY } from '../../contract/agent-keys.js';
import { MODULE_LOOKUPS } from '../../contract/users.js';
import { ADMIN_USER, BACKUP_USER, VERIFICATION_USER } from '../../redis/internal-users.js';
import type { AuthFacts } from '../agent/environment.js';
import type { ApplicationUser } from '../auth/auth.js';
import {
  allowsPublish,
  channelOf,
  coversAllKeys,
  HELLO_CHANNEL,
  keyRules,
  publishExceptControlChannels,
} from '../auth/control-names.js';

/** The settings that determine the ACL users and their permissions. */
export interface AclProps {
  readonly defaultUser: AuthFacts;
  readonly engine: 'redis' | 'valkey';
  /**
   * Whether a migration, restore or standby copies data into or out of the topology. This adds the user `mover`, which
   * has all permissions on the servers.
   * @default false
   */
  readonly hasMoverUser?: boolean;
  /** The commands that a user gets only if its `commands` names them. @default - none */
  readonly unsafeCommands?: readonly string[];
  /** Whether the servers load modules. @default false */
  readonly hasModules?: boolean;
  /** Whether the user `backup` is added. @default false */
  readonly isBackedUp?: boolean;
  /**
   * Whether the ACL user `gateway` is added. In the `durable` profile, the gateway sidecar logs in as this user to
   * check that replicas have the data before a reply is sent.
   * @default false
   */
  readonly isDurable?: boolean;
}

/**
 * The ACL rules for the commands of a user that is restricted to some keys, unless it sets `commands`.
 *
 * `FUNCTION` is denied, because function libraries are shared: by replacing a library, a user could make other users
 * run its code. `SCRIPT DEBUG` is denied because it blocks the server, or forks it once for each connection. It needs
 * its own rule, because it is not in `@dangerous`.
 */
const DEFAULT_COMMANDS: readonly string[] = [
  '+@all',
  '-@admin',
  '-@dangerous',
  '-function',
  '-script|debug',
  '+info',
  '+role',
  '+module|list',
  '+lastsave',
];

/**
 * The ACL rules for the commands of the default user, and of a user with all keys: all data commands, and no
 * administrative ones except for lookups. `MIGRATE` would connect the server to any address. Queue libraries find their
 * workers with `CLIENT LIST`, and search libraries test for their module with `MODULE LIST`.
 */
const DEFAULT_USER_COMMANDS: readonly string[] = [
  '+@all',
  '-@admin',
  '-migrate',
  '-script|debug',
  '+role',
  '+client|list',
  '+module|list',
  '+lastsave',
];

/** The commands that ignore a user's patterns. Older engines check only the first STORE key of GEORADIUS. */
const UNCONFINED = {
  reads: ['scan', 'randomkey', 'keys', 'client|tracking'],
  writes: ['flushdb', 'flushall', 'swapdb', 'georadius', 'georadiusbymember'],
  channels: ['pubsub'],
};
export const UNCONFINED_COMMANDS: readonly string[] = Object.values(UNCONFINED).flat();

const ALL_PERMISSIONS: readonly string[] = ['~*', '&*', '+@all'];

/** The pattern of the keys that the verification Job writes. */
const VERIFICATION_KEYS = `${RESERVED_PREFIX}verification:*`;
/** The commands with which the verification Job compares the servers' data. */
const COMPARISON_COMMANDS = [
  'select scan randomkey watch multi exec eval_ro type pttl pexpiretime',
  'strlen getrange llen lrange zcard zrange xlen xrange scard smembers hlen hgetall',
];

/** Returns the servers' ACL rules for the default user and the topology's own users. The agents add the passwords. */
export function serverUsers(props: AclProps): string {
  const { defaultUser, engine, hasMoverUser, isBackedUp } = props;
  // The backup user can write nothing. It reads all data through replication or, on a site without a link, key by key.
  const backup = isBackedUp && {
    [BACKUP_USER]: ['%R~*', ...commands('ping info role psync replconf', 'select scan dump pexpiretime function|dump')],
  };
  return lines({
    default: defaultUserRules(defaultUser.servers, applicationPermissions({}, props)),
    agent: [
      `~${STAMP_KEY}`,
      ...commands(
        'ping info multi exec set del eval bgsave acl|list acl|users acl|setuser config|get config|set',
        'client|setname client|no-evict client|list client|kill client|pause client|unpause',
        'acl|deluser acl|dryrun command|info script|kill function|kill memory|purge',
      ),
    ],
    ...(props.isDurable && {
      gateway: [
        // A server may report changes only for the keys that a user can read. This user has no command that reads a value.
        '%R~*',
        `&${CONFIRM_CHANNEL}`,
        // WAITAOF is allowed through its category, because Redis 7.0 rejects a rule that names the command.
        ...['-@all', '+@connection', '-@admin', '-@dangerous'],
        ...commands('info role spublish wait client|no-evict client|list latency|histogram').slice(1),
      ],
    }),
    replication: commands('ping psync sync replconf'),
    sentinel: [
      `&${HELLO_CHANNEL}`,
      ...commands(
        'ping info role publish subscribe multi exec slaveof config|rewrite client|setname client|kill',
        // From Valkey 9 on, a Sentinel uses this command for a requested failover.
        ...(engine === 'valkey' ? ['failover'] : []),
      ),
    ],
    exporter: commands('ping info slowlog|get slowlog|len latency|latest latency|histogram client|setname'),
    // This user can list keys and measure them, as `redis-cli --memkeys` and `--bigkeys` do, but cannot fetch values.
    diagnostics: [
      '%R~*',
      ...commands(
        'ping info role select readonly dbsize command|info command|docs client|setname client|list acl|log',
        'slowlog|get slowlog|len latency|latest latency|history latency|histogram latency|doctor',
        'memory|usage memory|stats memory|doctor object|encoding object|freq object|idletime',
        'scan type ttl pttl strlen llen hlen scard zcard xlen',
      ),
    ],
    ...(hasMoverUser && { mover: ALL_PERMISSIONS }),
    [ADMIN_USER]: ALL_PERMISSIONS,
    ...backup,
    // This user exists even without a verification Job, so that `cdkrs verify` needs no change to the topology.
    // It lacks CONFIG GET, which returns passwords, and which an ACL cannot limit to some settings.
    [VERIFICATION_USER]: [
      `~${VERIFICATION_KEYS}`,
      '%R~*',
      ...commands(
        'ping info role hello set get mget del unlink ttl wait client|setname client|list',
        ...COMPARISON_COMMANDS,
      ),
    ],
  });
}

/**
 * Returns the ACL rules for the Sentinels, one user per line. Applications may look up servers and subscribe to events.
 * They may not use `PUBLISH`, because a Sentinel trusts every message that is published to it.
 */
export function sentinelUsers(props: AclProps): string {
  const { defaultUser, engine, hasMoverUser, isBackedUp } = props;
  const backup = isBackedUp && { [BACKUP_USER]: commands('ping sentinel|get-master-addr-by-name') };
  const discoveryCommands = commands(
    'subscribe psubscribe unsubscribe punsubscribe info role sentinel|get-master-addr-by-name',
    'sentinel|master sentinel|masters sentinel|replicas sentinel|slaves sentinel|sentinels sentinel|myid',
    'sentinel|ckquorum',
    ...(engine === 'valkey' ? ['sentinel|get-primary-addr-by-name sentinel|primary sentinel|primaries'] : []),
  );
  const application = ['&*', '-@all', '+@connection', '-@admin', '-@dangerous', ...discoveryCommands.slice(1)];
  return lines({
    default: defaultUserRules(defaultUser.sentinels !== 'none', application),
    agent: [
      '&*',
      ...commands(
        'ping info publish subscribe acl|setuser sentinel|get-master-addr-by-name sentinel|master sentinel|replicas',
        'sentinel|sentinels sentinel|is-master-down-by-addr sentinel|debug sentinel|set sentinel|config',
        'acl|deluser client|setname client|list client|kill',
      ),
    ],
    sentinel: [
      `&${HELLO_CHANNEL}`,
      ...commands('ping info publish subscribe client|setname sentinel|is-master-down-by-addr'),
    ],
    exporter: commands(
      'ping info client|setname sentinel|masters sentinel|replicas sentinel|slaves sentinel|sentinels',
      'sentinel|ckquorum',
    ),
    diagnostics: [...discoveryCommands, ...commands('ping client|setname client|list acl|log').slice(1)],
    ...(hasMoverUser && { mover: application }),
    // Only in `durable` do the agents turn SENTINEL FAILOVER into a switchover. Elsewhere, it loses writes.
    [ADMIN_USER]: [...ALL_PERMISSIONS, ...(props.isDurable ? [] : ['-sentinel|failover'])],
    ...backup,
    [VERIFICATION_USER]: application,
  });
}

/** Returns the rules of an application's user on the servers. On the Sentinels, it has those of the default user. */
export function applicationRules(user: ApplicationUser, props: AclProps): string {
  return applicationPermissions(user, props).join(' ');
}

function defaultUserRules(hasPassword: boolean, permissions: readonly string[]): readonly string[] {
  return hasPassword ? permissions : ['on', 'nopass', ...permissions];
}

function applicationPermissions(user: Omit<ApplicationUser, 'name'>, props: AclProps): string[] {
  const { keys = ['*'], channels = keys.flatMap((pattern) => channelOf(pattern) ?? []) } = user;
  const hasAllKeys = coversAllKeys(keys, 'R') && coversAllKeys(keys, 'W');
  const lookups = props.hasModules ? MODULE_LOOKUPS.map((name) => `+${name}`) : [];
  const chosen = user.commands ?? (hasAllKeys ? [...DEFAULT_USER_COMMANDS, ...lookups] : DEFAULT_COMMANDS);
  const unconfined = [
    ...(coversAllKeys(keys, 'R') ? [] : UNCONFINED.reads),
    ...(coversAllKeys(keys, 'W') ? [] : UNCONFINED.writes),
    ...(channels.includes('*') ? [] : UNCONFINED.channels),
  ];
  // The rules for subcommands are repeated, so that one subcommand does not bring the others with it.
  const denial = (name: string) => {
    const own = chosen.filter((rule) => rule.slice(1) === name || rule.slice(1).startsWith(`${name}|`));
    return own.includes(`+${name}`) ? [] : [`-${name}`, ...(own.some((rule) => rule.startsWith('+')) ? own : [])];
  };
  return [
    ...keys.flatMap(keyRules),
    ...channels.map((pattern) => `&${pattern}`),
    '-@all',
    ...chosen,
    ...[...unconfined, ...(props.unsafeCommands ?? [])].flatMap(denial),
    // Any other pattern that matches a control channel is a validation error.
    ...(channels.includes('*') && allowsPublish(chosen) ? publishExceptControlChannels() : []),
  ];
}

/** Returns ACL rules that allow only these commands. Each argument is a space-separated list. */
function commands(...names: readonly string[]): string[] {
  return ['-@all', ...names.flatMap((some) => some.split(' ')).map((name) => `+${name}`)];
}

function lines(users: Readonly<Record<string, readonly string[]>>): string {
  return Object.entries(users)
    .map(([name, permissions]) => `user ${name} ${permissions.join(' ')}\n`)
    .join('');
}
