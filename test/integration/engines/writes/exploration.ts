// Sends every write command to a master, and reports each change that a replica or the files do not get.

import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { Random } from '../../../../simulator/model/random.js';
import { audit } from '../../../support/audit/audit.js';
import { localFiles } from '../../../support/audit/fresh-engine.js';
import { BinaryClient, isError } from '../../../support/binary-client.js';
import { type Contents, differingItems, readContentsOn } from '../../../support/compare-servers.js';
import type { PlainServer, Program } from '../../mover/support/plain-server.js';
import { bareServer, untilInfo } from '../support.js';
import { tokensOf, type WriteCommand, writeCommandsOf } from './command-table.js';
import { FileHistory } from './file-history.js';
import { FOREIGN_KEY, Generator, LIBRARY, MEMBERS, MISSING_KEY, SHORT_TTL_MS, type Surroundings } from './generator.js';

/** A change that a copy lacks. */
export interface Divergence {
  /**
   * `replica` if a replica differed just after the last of `calls`, and `replies` if that call got two replies.
   * `process` if that call has crashed a server, and `files` if a restart would change the data.
   * If the master's files differ, `calls` ends with the call after which they first did.
   */
  readonly copy: 'replica' | 'files' | 'replies' | 'process';
  /** The calls since the data was last reset, without the first values. */
  readonly calls: readonly (readonly string[])[];
  /** The item that differs, as `readContents` names it. */
  readonly item: string;
  readonly description: string;
}

const CALLS_PER_ROUND = 50;
const EXTRA_ROUNDS = 30;
/** How often the missing key is deleted again, in calls. */
const DELETE_INTERVAL = 4;
/** The number of calls of a command in one pass: a base, and more for each of its options. */
const CALLS = { base: 16, perOption: 8 };
/** Small limits give the few values both of their encodings. */
const CONFIGURATION = [
  ...['--appendonly', 'yes', '--appendfsync', 'no', '--hz', '500', '--stream-node-max-entries', '3'],
  ...['hash-max-listpack-entries', 'zset-max-listpack-entries', 'list-max-listpack-size'].flatMap((name) => [
    `--${name}`,
    '4',
  ]),
];
/** The commands that give a key its first value, by the group of commands. `$` is the key, and `&` each member in turn. */
const FIRST_VALUES: Readonly<Record<string, readonly string[]>> = {
  string: ['APPEND $ 1'],
  list: ['RPUSH $ &'],
  set: ['SADD $ &'],
  'sorted-set': ['ZADD $ # &'],
  hash: ['HSET $ & #'],
  hyperloglog: ['PFADD $ &'],
  geo: ['GEOADD $ 5.# 5 &'],
  stream: ['XADD $ #-0 & 1', 'XGROUP CREATE $ readers 0', 'XREADGROUP GROUP readers one COUNT 3 STREAMS $ >'],
};
/** The groups whose commands apply to keys of every type. */
const GENERIC_GROUPS = ['generic', 'server'];
/** If the scores differ, each load of a file can remove other members. Its key is therefore always sent again. */
const HAS_RANDOM_RESULT = 'ZREMRANGEBYLEX';
/** The errors of commands that no topology can execute. */
const NEEDS_CLUSTER = /cluster (support|mode)|unknown command/i;

export class Exploration {
  readonly divergences: Divergence[] = [];
  private readonly effective = new Set<string>();
  private calls: string[][] = [];
  private contents: Contents = new Map();

  /** Starts a master, a replica and a target for MIGRATE, which are removed when the test finishes. */
  static async start(program: Program): Promise<Exploration> {
    const [master, spare] = await Promise.all([bareServer(program, ...CONFIGURATION), bareServer(program)]);
    const replica = await bareServer(program, ...CONFIGURATION, '--replicaof', `127.0.0.1 ${master.port}`);
    await untilInfo(replica, 'master_link_status:up');
    const clients = clientsOf(master, replica);
    onTestFinished(() => {
      for (const client of Object.values(clients)) client.close();
    });
    return new Exploration({ master, replica, spare }, clients, await writeCommandsOf(clients.writer));
  }

  private constructor(
    private readonly servers: Readonly<Record<'master' | 'replica' | 'spare', PlainServer>>,
    private readonly clients: Record<'writer' | 'ofMaster' | 'ofReplica', BinaryClient>,
    private readonly commands: readonly WriteCommand[],
  ) {}

  /** The write commands of which no call has changed or replicated anything. */
  get ineffective(): string[] {
    return this.commands.map(({ name }) => name).filter((name) => !this.effective.has(name));
  }

  /** Calls every command, in rounds that each concern one kind of data. */
  async pass(seed: number, hasShortTtls: boolean): Promise<void> {
    const random = new Random(seed);
    const countOf = (command: WriteCommand) => CALLS.base + CALLS.perOption * tokensOf(command.arguments).length;
    for (const [group, commands] of Map.groupBy(this.commands, (command) => command.group)) {
      const planned = commands.flatMap((command) => Array<WriteCommand>(countOf(command)).fill(command));
      while (planned.length > 0) await this.round(group, planned, random, hasShortTtls);
    }
    // A command such as HPERSIST has an effect only with rare arguments, or after another command of its group.
    for (const command of this.commands) {
      for (let rounds = 0; rounds < EXTRA_ROUNDS && !this.effective.has(command.name); rounds++) {
        const related = this.commands.filter(({ group }) => group === command.group);
        const planned = Array.from({ length: CALLS_PER_ROUND }, () => random.pick([command, random.pick(related)]));
        await this.round(command.group, planned, random, hasShortTtls);
      }
    }
  }

  /** Takes calls from `planned` in random order, with some generic commands between them. */
  private async round(group: string, planned: WriteCommand[], random: Random, hasShortTtls: boolean): Promise<void> {
    const generic = this.commands.filter((command) => command.group === 'generic');
    const surroundings = { ...(await this.reset(group)), hasShortTtls };
    const history = new FileHistory(this.clients.ofMaster);
    for (let call = 0; call < CALLS_PER_ROUND && planned.length > 0; call++) {
      const [command] = random.chance(0.05) ? [random.pick(generic)] : planned.splice(random.below(planned.length), 1);
      try {
        await this.call(command as WriteCommand, surroundings, random);
      } catch (error) {
        return this.reportCrash(error as Error);
      }
      await history.add(this.contents);
      if (call % DELETE_INTERVAL === 0) await this.clients.writer.ask('DEL', MISSING_KEY);
      // Otherwise, the rest of the round would find no data.
      if (this.contents.size <= 2) await this.fill(group);
    }
    await this.auditFiles(history, hasShortTtls);
  }

  private async reset(group: string): Promise<Omit<Surroundings, 'hasShortTtls'>> {
    const { writer } = this.clients;
    await Promise.all([writer.ask('FLUSHALL'), this.servers.spare.ask('FLUSHALL')]);
    await rewrite(this.servers.master);
    this.calls = [];
    await writer.ask('FUNCTION', 'LOAD', 'REPLACE', LIBRARY);
    await writer.ask(group === 'list' ? 'SADD' : 'RPUSH', FOREIGN_KEY, 'a');
    // HIMPORT SET refers to these fields. Other versions reply with an error.
    await writer.send('HIMPORT', 'PREPARE', 'fields', 'a');
    const keys = await this.fill(group);
    const [value, functions] = await Promise.all([
      writer.ask<string>('DUMP', FOREIGN_KEY),
      writer.ask<string>('FUNCTION', 'DUMP'),
    ]);
    return { keys, dumps: { value, functions }, sparePort: this.servers.spare.port, recent: new Map() };
  }

  /** Creates a small and a larger key for a group of commands, or one key of each type, and returns their names. */
  private async fill(group: string): Promise<string[]> {
    const { writer, ofMaster } = this.clients;
    const sizes: [string, number][] = GENERIC_GROUPS.includes(group)
      ? Object.keys(FIRST_VALUES).map((kind) => [kind, 3])
      : [3, MEMBERS.length].map((size) => [group === 'bitmap' ? 'string' : group, size]);
    const lines = sizes.flatMap(([kind, size]) =>
      (FIRST_VALUES[kind] ?? []).flatMap((line) =>
        MEMBERS.slice(0, /[&#]/.test(line) ? size : 1).map((member, index) =>
          line
            .replace('$', `${kind}:${size}`)
            .replace('&', member)
            .replace('#', String(index + 1)),
        ),
      ),
    );
    await Promise.all(lines.map((line) => writer.send(...line.split(' '))));
    this.contents = await readContentsOn(ofMaster, { isExact: true });
    return sizes.map(([kind, size]) => `${kind}:${size}`);
  }

  /** Sends a call directly, in a transaction or in a script, and compares the replica with the master. */
  private async call(command: WriteCommand, surroundings: Surroundings, random: Random): Promise<void> {
    const { writer, ofMaster, ofReplica } = this.clients;
    const words = new Generator(command, surroundings, random).call();
    const transaction = [['MULTI'], words, ['EXEC']];
    const script = [['EVAL', 'return redis.call(unpack(ARGV))', '0', ...words]];
    // A command does not block in a transaction.
    const form = command.mayBlock ? transaction : random.pick([[words], [words], [words], transaction, script]);
    this.calls.push(words);
    const [before, replies, after] = await Promise.all([
      writer.ask<[string, number]>('ROLE'),
      Promise.all(form.map((one) => writer.send(...one))),
      writer.send<[string, number]>('ROLE'),
    ]);
    if (after?.[0] !== 'master') return this.reportExtraReply(after);
    const errors = replies.flat().filter(isError);
    const isUnavailable =
      form.length === 1 && form[0] === words && errors.some(({ error }) => NEEDS_CLUSTER.test(error));
    if (isUnavailable || (errors.length === 0 && after[1] > before[1])) this.effective.add(command.name);
    await writer.ask('WAIT', '1', '0');
    const [master, replica] = await Promise.all(
      [ofMaster, ofReplica].map((one) => readContentsOn(one, { isExact: true })),
    );
    this.contents = master as Contents;
    const differing = differingItems(this.contents, replica as Contents);
    for (const [item, description] of differing)
      this.divergences.push({ copy: 'replica', calls: [...this.calls], item, description });
    const keys = new Set([...differing.keys()].map((item) => item.split(' ', 2).join(' ')));
    if (words[0] === HAS_RANDOM_RESULT) keys.add(`db0 ${words[1]}`);
    for (const key of keys) await this.resend(key);
  }

  /** Replaces the writer's connection, whose replies no longer match its commands. */
  private reportExtraReply(reply: unknown): void {
    this.divergences.push({
      copy: 'replies',
      calls: [...this.calls],
      item: 'reply',
      description: JSON.stringify(reply),
    });
    this.clients.writer.close();
    this.clients.writer = new BinaryClient(this.servers.master.endpoint);
  }

  /** Restarts the servers if one has closed its connection. Throws any other error again. */
  private async reportCrash(error: Error): Promise<void> {
    if (!/closed/.test(error.message)) throw error;
    this.divergences.push({ copy: 'process', calls: [...this.calls], item: 'crash', description: error.message });
    const { master, replica } = this.servers;
    for (const client of Object.values(this.clients)) client.close();
    for (const server of [master, replica]) await server.end();
    for (const server of [master, replica]) await server.start();
    await untilInfo(replica, 'master_link_status:up');
    Object.assign(this.clients, clientsOf(master, replica));
  }

  /** Replicates the master's value of a key, so that the round can continue with equal servers. */
  private async resend(databaseAndKey: string): Promise<void> {
    const { ofMaster } = this.clients;
    const [database = '', key = ''] = databaseAndKey.slice('db'.length).split(' ');
    await ofMaster.ask('SELECT', database);
    const [dump, deadline] = await Promise.all([
      ofMaster.ask<string | null>('DUMP', key),
      ofMaster.ask<number>('PEXPIRETIME', key),
    ]);
    await Promise.all([ofMaster.ask('SET', key, ''), ofMaster.ask('DEL', key)]);
    if (dump !== null) await ofMaster.send('RESTORE', key, String(Math.max(0, deadline)), dump, 'ABSTTL');
  }

  /** The master's files have the round's commands, and the replica's have a snapshot of their result. */
  private async auditFiles(history: FileHistory, hasShortTtls: boolean): Promise<void> {
    const { master, replica } = this.servers;
    if (hasShortTtls) await sleep(SHORT_TTL_MS);
    await rewrite(replica);
    const servers = Object.entries({ master, replica }).map(([name, { endpoint }]) => ({
      name,
      endpoint,
      files: localFiles,
    }));
    const { differences, skipped } = await audit(servers);
    if (skipped.length > 0) throw new Error(`The audit is incomplete: ${skipped.join(', ')}`);
    for (const [copy, items] of Map.groupBy(differences, ({ copy }) => copy)) {
      const calls = this.calls.slice(
        0,
        copy === 'the files of master' ? await history.callsUntilDifference() : undefined,
      );
      for (const { item, description } of items)
        this.divergences.push({ copy: 'files', calls, item, description: `${copy}: ${description}` });
    }
  }
}

function clientsOf(master: PlainServer, replica: PlainServer) {
  const open = ({ endpoint }: PlainServer) => new BinaryClient(endpoint);
  return { writer: open(master), ofMaster: open(master), ofReplica: open(replica) };
}

async function rewrite(server: PlainServer): Promise<void> {
  const isIdle = 'aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0';
  await untilInfo(server, isIdle);
  await server.ask('BGREWRITEAOF');
  await untilInfo(server, isIdle);
}
