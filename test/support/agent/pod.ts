import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import program from 'program:programs/agent/main.ts';
import { onTestFinished } from 'vitest';
import { redisTemplate, sentinelTemplate } from '../../../src/constructs/agent/config-templates.js';
import launch from '../../../src/constructs/agent/scripts/launch.sh';
import switchover from '../../../src/constructs/agent/scripts/switchover.sh';
import { ask, type Endpoint } from '../../../src/redis/connection.js';
import { parseInfo } from '../../../src/redis/info.js';
import { freshAddress } from './addresses.js';
import { PASSWORD, temporary } from './engine.js';
import { TEMPLATE_FACTS, writeAclTemplates } from './template-facts.js';
import { sleep, until } from './wait.js';

const REDIS_CONF = `protected-mode no
save ""
appendonly yes
appendfsync always
aof-use-rdb-preamble yes
repl-diskless-sync yes
repl-diskless-sync-delay 0
min-replicas-to-write 0
`;

const SENTINEL_CONF = `protected-mode no
sentinel down-after-milliseconds mymaster 3000
sentinel failover-timeout mymaster 10000
sentinel parallel-syncs mymaster 1
sentinel resolve-hostnames no
sentinel deny-scripts-reconfig yes
`;

export interface PodsOptions {
  readonly count?: number;
  readonly env?: Readonly<Record<string, string>>;
  readonly redisConf?: string;
  /** The content of the password file. If null, the file is not created. */
  readonly secret?: string | null;
}

/**
 * Creates the pods of a topology as local folders and loopback addresses. They run the real agent, launcher and engine
 * once started.
 */
export function makePods(options: PodsOptions = {}): Pod[] {
  const { count = 3 } = options;
  const facts = { ...TEMPLATE_FACTS, quorum: Math.floor(count / 2) + 1 };
  const folder = temporary();
  const config = join(folder, 'config');
  mkdirSync(config);
  writeFileSync(join(config, 'agent.cjs'), program);
  writeFileSync(join(config, 'launch.sh'), launch);
  writeFileSync(join(config, 'switchover.sh'), switchover);
  writeFileSync(join(config, 'redis.conf'), redisTemplate(facts, options.redisConf ?? REDIS_CONF));
  writeFileSync(join(config, 'sentinel.conf'), sentinelTemplate(facts, SENTINEL_CONF));
  writeAclTemplates(config);
  const addresses = Array.from({ length: count }, freshAddress);
  return addresses.map(
    (address, ordinal) => new Pod(join(folder, `cache-${ordinal}`), config, ordinal, address, addresses, options),
  );
}

export class Pod {
  readonly env: NodeJS.ProcessEnv;
  readonly agent: Program;
  readonly redis: Program;
  readonly sentinel: Program;

  constructor(
    readonly folder: string,
    config: string,
    ordinal: number,
    readonly address: string,
    addresses: readonly string[],
    { env = {}, secret = PASSWORD }: PodsOptions,
  ) {
    for (const part of ['run', 'data', 'auth', 'kept']) mkdirSync(join(folder, part), { recursive: true });
    this.env = {
      PATH: process.env.PATH,
      NAMESPACE: 'test',
      POD_NAME: `cache-${ordinal}`,
      TOPOLOGY: 'cache',
      MASTER_NAME: 'mymaster',
      ENGINE: 'redis',
      PARTS: 'server sentinel',
      REDIS_PORT: '6379',
      SENTINEL_PORT: '26379',
      AGENT_PORT: '8379',
      ROLE_PORT: '8380',
      PEER_PORT: '8381',
      BIND: address,
      LOCAL: address,
      SERVERS: addresses.join(' '),
      SENTINELS: addresses.join(' '),
      QUORUM: String(Math.floor(addresses.length / 2) + 1),
      DOWN_AFTER_MS: '3000',
      FAILOVER_TIMEOUT_MS: '10000',
      SENTINEL_DEBUG: 'TILT-PERIOD 5000 INFO-PERIOD 1000 ASK-PERIOD 500 PING-PERIOD 500',
      WHEN_EMPTY: 'stay-down',
      WHEN_EMPTY_AFTER: '30',
      HOLDS_REPLIES: 'yes',
      SYNCS_WRITES: 'yes',
      WHEN_ABANDONED_AFTER: '5',
      PERSISTENT: 'yes',
      MIN_REPLICAS: '1',
      MAX_LAG: '2',
      DETECT_NODE_LOSS: 'no',
      SWITCH_OVER_ON_SLOW_DISK: 'yes',
      GRACE: '60',
      MEMORY_MIB: '1024',
      // The default user and the internal users share one Secret here.
      INTERNAL_PASSWORD_FILE: join(folder, 'auth', 'password'),
      USERS_DIR: join(folder, 'users'),
      ACL_DIR: join(folder, 'acl'),
      KEPT_DIR: join(folder, 'kept'),
      PASSWORD_FILE: join(folder, 'auth', 'password'),
      CONFIG_DIR: config,
      DATA_DIR: join(folder, 'data'),
      RUN_DIR: join(folder, 'run'),
      ...env,
    };
    this.agent = new Program(this, 'agent', [process.execPath, join(config, 'agent.cjs')]);
    this.redis = new Program(this, 'redis', ['sh', join(config, 'launch.sh'), 'redis']);
    this.sentinel = new Program(this, 'sentinel', ['sh', join(config, 'launch.sh'), 'sentinel']);
    if (secret !== null) this.secret(secret);
  }

  get runDir(): string {
    return this.env.RUN_DIR as string;
  }

  get dataDir(): string {
    return this.env.DATA_DIR as string;
  }

  secret(text: string): void {
    writeFileSync(this.env.PASSWORD_FILE as string, text);
  }

  start(): void {
    this.agent.start();
    this.sentinel.start();
    this.redis.start();
  }

  /** Returns the agent's log so far. */
  log(): string {
    return this.agent.log();
  }

  async said(words: string, limitMs?: number): Promise<void> {
    await until(() => this.log().includes(words), `agent of ${this.address} says '${words}'`, limitMs).catch(
      (error: Error) => {
        throw new Error(`${error.message}; it said:\n${this.log()}`);
      },
    );
  }

  get server(): Endpoint {
    return { host: this.address, port: 6379, password: PASSWORD };
  }

  async info(): Promise<ReadonlyMap<string, string>> {
    const outcome = await ask(this.server, ['INFO']);
    return parseInfo(outcome.kind === 'reply' ? String(outcome.reply) : '');
  }

  async role(): Promise<string> {
    return (await this.info()).get('role') ?? 'down';
  }

  /** Returns the process ID of the launcher's child. */
  pid(part: 'redis' | 'sentinel'): number {
    const parent = this[part].pid;
    return Number(readFileSync(`/proc/${parent}/task/${parent}/children`, 'utf8').trim().split(' ')[0]);
  }
}

/** The process of one container. It is restarted after it exits, as the kubelet would do. */
export class Program {
  private child?: ChildProcess;
  private stopped = false;
  private readonly logFile: string;
  starts = 0;

  constructor(
    private readonly pod: Pod,
    name: string,
    private readonly command: readonly string[],
  ) {
    this.logFile = join(pod.folder, `${name}.log`);
  }

  get pid(): number {
    return this.child?.pid as number;
  }

  start(): void {
    this.stopped = false;
    this.starts++;
    const [program = '', ...args] = this.command;
    const child = spawn(program, args, { env: this.pod.env, stdio: ['ignore', 'pipe', 'pipe'], detached: true });
    this.child = child;
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (data) => appendFileSync(this.logFile, data));
    child.once('exit', () => {
      if (!this.stopped) setTimeout(() => this.stopped || this.start(), 300);
    });
    onTestFinished(() => this.kill());
  }

  /** Kills the process group without restarting it. */
  async kill(): Promise<void> {
    this.stopped = true;
    await this.end('SIGKILL');
  }

  /** Signals the process group and waits up to 5 s for the exit. The program restarts unless `kill()` was called. */
  async end(signal: NodeJS.Signals): Promise<void> {
    const { child } = this;
    if (!child?.pid || child.exitCode !== null || child.signalCode !== null) return;
    const ended = new Promise((resolve) => child.once('exit', resolve));
    try {
      process.kill(-child.pid, signal);
    } catch {
      // The process has already exited.
    }
    await Promise.race([ended, sleep(5000)]);
  }

  log(): string {
    return existsSync(this.logFile) ? readFileSync(this.logFile, 'utf8') : '';
  }
}
