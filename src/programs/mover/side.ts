import { createHmac } from 'node:crypto';
import { ask, Connection } from '../../redis/connection.js';
import type { Endpoint } from '../../redis/endpoint.js';
import { findMaster } from '../../redis/find-master.js';
import { type Info, parseInfo, replicasIn } from '../../redis/info.js';
import { describe, type Reply } from '../../redis/outcome.js';
import { sentinelPeers } from '../../redis/sentinel.js';
import { MARKER, type Marker, parseMarker } from './marker.js';
import { OWN_USER } from './write-access.js';

/** How one is let in. */
export type Login = Pick<Endpoint, 'user' | 'password' | 'tls'>;

/** Where the servers of one side are. */
export interface SideProps {
  /** In messages, at the beginning of a sentence. */
  readonly name: string;
  /** Asked for the master. Empty: `server` is. */
  readonly sentinels: readonly Endpoint[];
  /** It begins empty, and is to take the other one's place. @default false */
  readonly isSuccessor?: boolean;
  /** Under which they know it. */
  readonly masterName: string;
  /** One of the servers, where there are no Sentinels. */
  readonly server?: { readonly host: string; readonly port: number };
  /** Read again each time, as passwords change. */
  login(): Login;
}

const ANSWER_MS = 2000;
/** One name may stand for several Sentinels, and lead to another one each time. */
const MIN_ATTEMPTS = 3;

/** A master and its replicas, on either side of the cut. */
export class Side {
  private turn = 0;

  constructor(private readonly props: SideProps) {}

  get name(): string {
    return this.props.name;
  }

  get isSuccessor(): boolean {
    return this.props.isSuccessor === true;
  }

  /** Whether Sentinels watch over it: then there are replicas too, where all is well. */
  get hasSentinels(): boolean {
    return this.props.sentinels.length > 0;
  }

  /** @throws Error - where there is none, with the reason */
  async master(): Promise<Server> {
    const { sentinels, masterName, server } = this.props;
    if (server) return this.masterBehind(server);
    let failure = '';
    for (let attempt = 0; attempt < Math.max(sentinels.length, MIN_ATTEMPTS); attempt++) {
      const whereabouts = {
        masterName,
        sentinels: () => sentinels,
        server: (host: string, port: number) => this.endpoint({ host, port }),
      };
      const found = await findMaster(whereabouts, this.turn++);
      if (found instanceof Connection) return new Server(found);
      failure = describe(found);
    }
    throw new Error(`${this.name} has no master: ${failure}`);
  }

  /** Over a connection that lasts as long as the work. */
  async onMaster<T>(work: (master: Server) => Promise<T>): Promise<T> {
    const master = await this.master();
    return work(master).finally(() => master.close());
  }

  /** @throws Error - where it fails on the master; a replica that is away keeps nobody from the others */
  async onServers(work: (server: Server) => Promise<void>): Promise<void> {
    const servers = await this.servers();
    const [ofMaster] = await Promise.allSettled(servers.map((server) => work(server).finally(() => server.close())));
    if (ofMaster?.status === 'rejected') throw ofMaster.reason;
  }

  /**
   * Whom to follow: a replica that is in step, another one each time, which costs the master nothing. Sentinels take whoever
   * follows the master for a replica that they may promote, and never forget it: so where there are some, nobody follows it.
   * @throws Error - where there is nobody to follow now
   */
  async source(): Promise<Endpoint> {
    const [first, ...others] = await this.sources();
    return others[this.turn++ % (others.length + 1)] ?? first;
  }

  /** All whom one may follow. @throws Error - where there is nobody now */
  async sources(): Promise<[Endpoint, ...Endpoint[]]> {
    const master = await this.master();
    try {
      const inStep = replicasIn(await master.info('replication')).filter(
        ({ state, port, lagMs }) => state === 'online' && port > 0 && lagMs <= 2000,
      );
      const [first, ...others] = inStep.map((replica) => this.endpoint(replica));
      if (first) return [first, ...others];
      if (this.hasSentinels) throw new Error(`${this.name} has no replica in step that could be followed`);
      return [master.endpoint];
    } finally {
      master.close();
    }
  }

  /** The master first, then all replicas that it knows. */
  async servers(): Promise<Server[]> {
    const master = await this.master();
    const replicas = replicasIn(await master.info('replication')).filter(({ port }) => port > 0);
    return [master, ...replicas.map((one) => new Server(Connection.open(this.endpoint(one))))];
  }

  /** All its Sentinels, also where they share one name; none where none answers. */
  async sentinels(): Promise<Server[]> {
    const { sentinels, masterName } = this.props;
    for (let attempt = 0; attempt < Math.max(sentinels.length, MIN_ATTEMPTS); attempt++) {
      const endpoint = sentinels[attempt % sentinels.length];
      if (!endpoint) return [];
      const sentinel = Server.at(endpoint);
      const others = await sentinel.ask('SENTINEL', 'SENTINELS', masterName).catch(() => undefined);
      if (others !== undefined) {
        const known = sentinelPeers(others).filter(({ host, port }) => host !== '' && port > 0);
        return [sentinel, ...known.map(({ host, port }) => Server.at({ ...endpoint, host, port }))];
      }
      sentinel.close();
    }
    return [];
  }

  /** Replication ids, which all servers of a side share, and no other side has: the present one, and that before a failover. */
  async history(): Promise<string[]> {
    const info = await this.onMaster((master) => master.info('replication'));
    return ['master_replid', 'master_replid2'].flatMap((key) => info.get(key) ?? []).filter((id) => !/^0+$/.test(id));
  }

  async marker(): Promise<Marker | undefined> {
    const text = await this.onMaster((master) => master.ask('GET', MARKER));
    return typeof text === 'string' ? parseMarker(text) : undefined;
  }

  /** The user that may still write where nobody else may; of a password that is sent to nobody. */
  get ownPassword(): string {
    return createHmac('sha256', this.props.login().password ?? '')
      .update('redis-sentinel origin')
      .digest('base64url');
  }

  /** That endpoint as this user. */
  asOwner(endpoint: Endpoint): Endpoint {
    return { ...endpoint, user: OWN_USER, password: this.ownPassword };
  }

  private endpoint({ host, port }: { readonly host: string; readonly port: number }): Endpoint {
    return { host, port, connectTimeoutMs: ANSWER_MS, ...this.props.login() };
  }

  private async masterBehind(server: { readonly host: string; readonly port: number }): Promise<Server> {
    const first = new Server(Connection.open(this.endpoint(server)));
    const info = await first.info('replication').catch((error: Error) => {
      first.close();
      throw new Error(`${this.name} does not answer: ${error.message}`);
    });
    if (info.get('role') === 'master') return first;
    first.close();
    const host = info.get('master_host') ?? '';
    return new Server(Connection.open(this.endpoint({ host, port: Number(info.get('master_port')) })));
  }
}

/** One of them, asked by itself. */
export class Server {
  static at(endpoint: Endpoint): Server {
    return new Server(Connection.open(endpoint));
  }

  constructor(private readonly connection: Connection) {}

  get endpoint(): Endpoint {
    return this.connection.endpoint;
  }

  get address(): string {
    return `${this.endpoint.host}:${this.endpoint.port}`;
  }

  /** @throws Error - with what it said */
  async ask(...command: string[]): Promise<Reply> {
    const outcome = await this.connection.send(command, ANSWER_MS);
    if (outcome.kind === 'reply') return outcome.reply;
    throw new Error(`${this.address} answers ${command.slice(0, 2).join(' ')} with: ${describe(outcome)}`);
  }

  async info(section: string): Promise<Info> {
    return parseInfo(String(await this.ask('INFO', section)));
  }

  close(): void {
    this.connection.close();
  }
}

/** One command, over a connection of its own. */
export async function once(endpoint: Endpoint, ...command: string[]): Promise<Reply> {
  const outcome = await ask(endpoint, command, ANSWER_MS);
  if (outcome.kind === 'reply') return outcome.reply;
  throw new Error(`${endpoint.host}:${endpoint.port} answers ${command[0]} with: ${describe(outcome)}`);
}
