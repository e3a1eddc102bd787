import { dirname } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import { discoveryOf } from '../../../../src/cli/rehearse/view.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import { Engine } from '../../../../src/contract/engine/engine.js';
import type { CutoverRequest, MigrationSide, MoverEvent, MoverStatus } from '../../../../src/contract/mover.js';
import { Mover } from '../../../../src/programs/mover/mover.js';
import type { MoverOptions } from '../../../../src/programs/mover/roles.js';
import { SideConnection } from '../../../../src/programs/mover/side.js';
import { query } from '../../../../src/redis/client.js';
import type { Endpoint } from '../../../../src/redis/endpoint.js';
import { internalLogin } from '../../../../src/redis/internal-users.js';
import type { Reply } from '../../../../src/redis/outcome.js';
import { RECEIVING, untilPhase } from '../../../support/feeder-client.js';
import { asAdmin, feederSettings } from '../../../support/logins.js';
import { rehearsed } from '../../topology/support/rehearsed.js';
import { PlainServer, PROGRAMS, type Program } from './plain-server.js';

export const SOON = { timeout: 40_000, interval: 20 };

/** A server, or a link to one. */
export interface Reachable {
  readonly endpoint: Endpoint;
}

export interface Client {
  ask(...command: string[]): Promise<Reply>;
}

/** Starts a server that runs until the end of the test. */
export async function server(program = PROGRAMS[0], config?: readonly string[]): Promise<PlainServer> {
  const one = await PlainServer.start(program as Program, { password: 'old', config });
  onTestFinished(() => one.remove());
  return one;
}

/** Starts a topology that waits for data. @param program the engine; the default is `redis-server` */
export async function receivingTopology(
  props: RedisSentinelProps = {},
  program?: Program,
  secret?: Record<string, string>,
): Promise<Rehearsal> {
  const engine = program?.name.startsWith('valkey') ? Engine.valkey() : Engine.redis();
  const searchPath = program?.path.includes('/') ? dirname(program.path) : undefined;
  const rehearsal = await rehearsed({ ...RECEIVING, engine, ...props }, { searchPath, secret });
  rehearsal.start();
  await untilPhase(rehearsal, 'receiving');
  return rehearsal;
}

export function plainSide(name: string, { endpoint: { host, port, user, password } }: Reachable): SideConnection {
  return new SideConnection({
    name,
    sentinels: [],
    masterName: '',
    server: { host, port },
    login: () => ({ user, password }),
  });
}

export function topologySide(
  name: string,
  { endpoints }: Rehearsal,
  login = endpoints.adminOf(),
  serverPort?: number,
): SideConnection {
  const { masterName, sentinels, server } = discoveryOf(endpoints, 2000, login);
  const { user, password, tls } = server('', 0);
  return new SideConnection({
    name,
    masterName,
    sentinels: sentinels(),
    serverPort,
    login: () => ({ user, password, tls }),
  });
}

/** A client of one server of a topology. */
export function podOf(rehearsal: Rehearsal, pod = 'cache-0'): Client & Reachable {
  return { endpoint: asAdmin(rehearsal, pod), ask: (...command) => rehearsal.view.redis(pod, ...command) };
}

export function acceptsWrites(client: Client): Promise<boolean> {
  return client.ask('DEL', 'never written').then(
    () => true,
    () => false,
  );
}

export async function withReplica(master: PlainServer, config: readonly string[] = []): Promise<PlainServer> {
  const replica = await server(master.program, [...config, '--replicaof', '127.0.0.1', `${master.port}`]);
  await expect.poll(() => query(master.endpoint, 'INFO', 'replication'), SOON).toContain('state=online');
  return replica;
}

/** A mover that runs in this process until the end of the test. */
export class RunningMover {
  readonly mover: Mover;
  readonly events: MoverEvent[] = [];
  private readonly log = (event: MoverEvent) => void this.events.push(event);

  constructor(rehearsal: Rehearsal, external: Reachable | SideConnection, direction: 'from' | 'to' = 'from') {
    const { endpoints } = rehearsal;
    const [externalName, topologyName] = direction === 'from' ? ['source', 'target'] : ['target', 'source'];
    const options: MoverOptions = {
      migration: { direction, external: 'external.example.com' },
      sides: {
        topology: topologySide(
          topologyName,
          rehearsal,
          internalLogin('mover', endpoints.internalPassword),
          endpoints.serverPort,
        ),
        external: external instanceof SideConnection ? external : plainSide(externalName, external),
      },
      ...feederSettings(rehearsal),
    };
    this.mover = new Mover(options, this.log);
    onTestFinished(() => this.mover.stop());
    void this.mover.run();
  }

  /** Waits for a phase whose text includes `text`. */
  async until(phase: MoverStatus['phase'], text = ''): Promise<this> {
    const status = () => `${this.mover.status.phase}: ${this.mover.status.text}`;
    await expect.poll(status, SOON).toSatisfy((line: string) => line.startsWith(`${phase}:`) && line.includes(text));
    return this;
  }

  check(to: MigrationSide = 'target', options: Partial<CutoverRequest> = {}): Promise<void> {
    return this.mover.check({ to, ...options }, 'all', this.log);
  }

  cutOver(to: MigrationSide = 'target', options: Partial<CutoverRequest> = {}): Promise<void> {
    return this.mover.cutOver({ to, ...options }, this.log);
  }

  stop(): void {
    this.mover.stop();
  }
}
