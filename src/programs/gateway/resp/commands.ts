import { TERM_COMMAND } from '../../../contract/relay.js';
import { type KeySpec, keysIn, type ReadCommand } from './key-specs.js';
import type { Request } from './request.js';

/** Commands that can read or change data. A session must be admitted before it sends one. */
const DATA_COMMANDS = {
  /** Has no effect, and depends only on the keys that `keysOf` returns. The server's own table names these commands. */
  lookup: [],
  /** Has no effect, but may depend on any key. The server's table adds to these. */
  read: ['echo time'],
  /** Never blocks and has a short reply, so it can run on a shared connection. */
  update: [
    'set setex psetex setnx mset msetnx del unlink incr decr incrby decrby append setbit pfadd publish',
    'expire pexpire expireat pexpireat persist hset hsetnx hmset hdel hincrby',
    'lpush rpush ltrim lrem sadd srem zadd zrem zincrby xadd xack',
  ],
  /** Removes the elements that it returns. If its reply is dropped, a job is lost. */
  pop: ['lpop rpop lmpop blpop brpop blmpop spop zpopmin zpopmax zmpop bzpopmin bzpopmax bzmpop'],
  /** Counts the replicas that have the writes of its connection. */
  wait: ['wait waitaof'],
  /** Makes the server watch keys for this connection. Its reply shows nothing about them. */
  watch: ['watch unwatch'],
  /** `CLIENT TRACKING`, after which the server reports changed keys. */
  tracking: [],
  /** After this command, the server may send more or fewer replies than it gets requests. */
  opaque: ['subscribe psubscribe ssubscribe unsubscribe punsubscribe sunsubscribe reset debug'],
  /** Any command that is not listed. */
  other: [],
};

/** Commands that neither return nor change data. The Sentinels and operators need them even if there is no majority. */
const CONTROL_COMMANDS = {
  control: ['ping quit command config acl slowlog latency replicaof slaveof failover', 'bgsave bgrewriteaof lastsave'],
  /** Sets the connection's user, protocol, database or name. */
  login: ['auth hello select'],
  /** Changes the connection in a way that a shared connection would lack. */
  stateful: ['readonly readwrite asking client'],
  /** Has ports in its reply. */
  discovery: ['info role'],
  multi: ['multi'],
  /** Ends a transaction. Before its session is admitted, a transaction can contain only control commands. */
  exec: ['exec'],
  discard: ['discard'],
  /** Gets its reply from the relay. */
  term: [TERM_COMMAND],
  /** Starts a copy of the replication stream or of all commands. Confirming that copy would add to it, without end. */
  feed: ['replconf psync sync monitor'],
};

export type CommandKind = keyof typeof DATA_COMMANDS | keyof typeof CONTROL_COMMANDS;

const HELLO_CHANNEL = '__sentinel__:hello';
const CLIENT_CONTROL = /^(setinfo|getname|id|info|list|kill|pause|unpause|unblock|no-evict|help)$/i;

/** The commands whose kind depends on their arguments. Undefined means the kind that the tables give. */
const BY_ARGUMENTS: Readonly<Record<string, (request: Request) => CommandKind | undefined>> = {
  set: (request) => {
    for (let index = 3; index < request.count; index++) if (/^get/i.test(request.text(index))) return 'other';
    return undefined;
  },
  publish: (request) => (request.text(1) === HELLO_CHANNEL ? 'control' : undefined),
  subscribe: (request) => (request.count === 2 && request.text(1) === HELLO_CHANNEL ? 'feed' : undefined),
  function: (request) => (/^(kill|stats)$/i.test(request.text(1)) ? 'control' : undefined),
  script: (request) => {
    if (/^debug$/i.test(request.text(1))) return 'opaque';
    return /^kill$/i.test(request.text(1)) ? 'control' : undefined;
  },
  client: (request) => {
    const subcommand = request.text(1);
    if (/^setname$/i.test(subcommand)) return 'login';
    if (/^reply$/i.test(subcommand)) return 'opaque';
    if (/^tracking$/i.test(subcommand)) return 'tracking';
    return CLIENT_CONTROL.test(subcommand) ? 'control' : undefined;
  },
};

/** A node of a trie of command names. Unlike a map, a trie needs no string for each request. */
interface NameNode {
  readonly next: (NameNode | undefined)[];
  kind: CommandKind;
  byArguments?: (request: Request) => CommandKind | undefined;
  keys?: readonly KeySpec[];
}

const newNode = (): NameNode => ({ next: [], kind: 'other', byArguments: undefined, keys: undefined });
const letterOf = (byte: number): number => (byte >= 0x41 && byte <= 0x5a ? byte + 0x20 : byte);

/** Classifies requests. An unknown command may read and write any key, so its reply needs a confirmation. */
export class CommandTable {
  private readonly names = newNode();

  constructor() {
    for (const [kind, lines] of Object.entries({ ...DATA_COMMANDS, ...CONTROL_COMMANDS }))
      for (const name of lines.flatMap((line) => line.split(' '))) this.add(name).kind = kind as CommandKind;
    for (const [name, byArguments] of Object.entries(BY_ARGUMENTS)) this.add(name).byArguments = byArguments;
  }

  /** Adds the server's reads. */
  learn(reads: readonly ReadCommand[]): void {
    for (const { name, keys } of reads) {
      const node = this.add(name);
      if (node.kind !== 'other') continue;
      node.kind = keys ? 'lookup' : 'read';
      node.keys = keys;
    }
  }

  /** Returns the kind of a request, whose name must be complete. */
  kindOf(request: Request): CommandKind {
    const node = this.find(request);
    return node ? (node.byArguments?.(request) ?? node.kind) : 'other';
  }

  /** Returns the keys of a lookup. Undefined for any other request. */
  keysOf(request: Request): string[] | undefined {
    const specs = this.find(request)?.keys;
    return specs && keysIn(request, specs);
  }

  private add(name: string): NameNode {
    let node = this.names;
    for (const letter of Buffer.from(name)) node = node.next[letter] ??= newNode();
    return node;
  }

  private find({ bytes, bounds }: Request): NameNode | undefined {
    let node: NameNode | undefined = this.names;
    for (let at = bounds[0] as number; node && at < (bounds[1] as number); at++)
      node = node.next[letterOf(bytes[at] as number)];
    return node;
  }
}

export function touchesData(kind: CommandKind): boolean {
  return kind in DATA_COMMANDS;
}

export function onlyReads(kind: CommandKind): boolean {
  return kind === 'lookup' || kind === 'read';
}

/** Whether no reply to such a command acknowledges a write, or shows data. */
export function showsNoData(kind: CommandKind): boolean {
  return kind === 'control' || kind === 'stateful' || kind === 'watch' || kind === 'tracking' || kind === 'multi';
}

/** Whether the relay need not know anything about a command but its end. */
export function isOrdinary(kind: CommandKind): boolean {
  return onlyReads(kind) || kind === 'update' || kind === 'pop' || kind === 'other';
}
