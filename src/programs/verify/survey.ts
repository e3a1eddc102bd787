import { lookup } from 'node:dns/promises';
import { OPERATION_TIMEOUT_MS } from '../../contract/verification-limits.js';
import { type Address, formatAddress, parseAddress } from '../../redis/endpoint.js';
import { parseInfo, replicasIn } from '../../redis/info.js';
import { type FullSentinelView, queryFullView, reportedAddress, type SentinelPeer } from '../../redis/sentinel.js';
import { type CheckConnection, type CheckLogin, connected, failure, replyIn } from './connection.js';
import { messageOf, Unknown } from './finding.js';
import type { ProgramSettings } from './job-settings.js';

export interface SentinelReplies extends FullSentinelView {
  /** The reply to `SENTINEL MYID`. */
  readonly id: string;
  /** The master's address as the Sentinel reports it to clients. */
  readonly named: string;
  /** The reply to `SENTINEL CKQUORUM`, or its error message. */
  readonly ckquorumReply: string;
}

export interface SurveyedServer {
  readonly role: string;
  /** The address of a replica's master. Empty for a master. */
  readonly follows: string;
  /** The state of a replica's link, such as `connected`. Empty for a master. */
  readonly link: string;
  /** The addresses of a master's online replicas. */
  readonly online: readonly string[];
  /** The number of replicas that count towards `min-replicas-to-write`. Undefined if that setting is off. */
  readonly goodReplicas: number | undefined;
}

export type Observed<T> = { readonly address: string } & (
  | { readonly view: T; readonly failure?: undefined }
  | { readonly view?: undefined; readonly failure: string }
);

/** The state of all Sentinels and servers at one time. */
export interface Survey {
  readonly sentinels: readonly Observed<SentinelReplies>[];
  /** Every server that any Sentinel reports as the master or as a replica. */
  readonly servers: readonly Observed<SurveyedServer>[];
}

/**
 * Queries all Sentinels, and then all servers that they report. A failure is recorded in the result instead of thrown.
 */
export async function takeSurvey(settings: ProgramSettings): Promise<Survey> {
  const sentinels = await Promise.all(
    settings.sentinels.map((address) => observe(address, settings, (one) => querySentinel(one, settings.masterName))),
  );
  const servers = await Promise.all(
    serverAddresses({ sentinels }).map((address) => observe(address, settings, queryServer)),
  );
  return { sentinels, servers: await normalizeAddresses(servers) };
}

/**
 * Rewrites the master address that each replica reports to the form that the Sentinels use. While TLS is being enabled
 * or disabled, a replica may use the master's hostname while the Sentinels use its IP address, or the reverse.
 */
async function normalizeAddresses(servers: readonly Observed<SurveyedServer>[]): Promise<Observed<SurveyedServer>[]> {
  const known = servers.map(({ address }) => address);
  const isOther = ({ view }: Observed<SurveyedServer>) => view && view.follows !== '' && !known.includes(view.follows);
  if (!servers.some(isOther)) return [...servers];
  const resolved = await Promise.all(known.map(resolve));
  return Promise.all(
    servers.map(async (server) => {
      if (!server.view || !isOther(server)) return server;
      const index = resolved.indexOf(await resolve(server.view.follows));
      return index < 0 ? server : { ...server, view: { ...server.view, follows: known[index] as string } };
    }),
  );
}

async function resolve(text: string): Promise<string> {
  const { host = '', port = 0 } = parseAddress(text) ?? {};
  const { address } = await lookup(host).catch(() => ({ address: host }));
  return formatAddress({ host: address, port });
}

export function mastersOf({ sentinels }: Pick<Survey, 'sentinels'>): string[] {
  return [...new Set(sentinels.flatMap(({ view }) => (view ? [view.named] : [])))];
}

/**
 * The addresses of all servers that the Sentinels report.
 * @throws Unknown if there are none, so that a check cannot pass without checking anything
 */
export function knownServers(survey: Survey): Address[] {
  const addresses = serverAddresses(survey);
  if (addresses.length === 0) throw new Unknown('the Sentinels no longer report any server addresses');
  return addresses;
}

function serverAddresses(survey: Pick<Survey, 'sentinels'>): Address[] {
  const replicas = survey.sentinels.flatMap(({ view }) => view?.replicas.map(formatAddress) ?? []);
  const addresses = [...new Set([...mastersOf(survey), ...replicas])].map(parseAddress);
  return addresses.filter((address) => address !== undefined);
}

async function observe<T>(
  address: Address,
  login: CheckLogin,
  view: (connection: CheckConnection) => Promise<T>,
): Promise<Observed<T>> {
  const text = formatAddress(address);
  try {
    return { address: text, view: await connected(address, login, view) };
  } catch (error) {
    return { address: text, failure: messageOf(error).replace(`${text}: `, '') };
  }
}

export async function querySentinel(
  sentinel: Pick<CheckConnection, 'send' | 'address'>,
  masterName: string,
): Promise<SentinelReplies> {
  const ask = (...args: string[]) => sentinel.send(['SENTINEL', ...args]);
  const [id, address, whole, quorum] = await Promise.all([
    ask('MYID'),
    ask('GET-MASTER-ADDR-BY-NAME', masterName),
    queryFullView(sentinel, masterName, OPERATION_TIMEOUT_MS),
    ask('CKQUORUM', masterName),
  ]);
  const named = reportedAddress(replyIn(address, sentinel.address));
  if (named === undefined) throw new Error(`does not monitor a master '${masterName}'`);
  if ('kind' in whole) throw failure(whole, sentinel.address);
  return {
    ...whole,
    id: String(replyIn(id, sentinel.address)),
    named: formatAddress(named),
    ckquorumReply: quorum.kind === 'error' ? quorum.message : String(replyIn(quorum, sentinel.address)),
  };
}

async function queryServer(server: CheckConnection): Promise<SurveyedServer> {
  const [role, info] = await Promise.all([server.ask('ROLE'), server.ask('INFO', 'replication')]);
  const [name, second, third, link] = role as [string, string, number, string];
  const isReplica = name === 'slave';
  const fields = parseInfo(String(info));
  const good = fields.get('min_slaves_good_slaves');
  return {
    role: isReplica ? 'replica' : name,
    follows: isReplica ? formatAddress({ host: second, port: third }) : '',
    link: isReplica ? link : '',
    // `ROLE` would also list a replica that is still in its first full sync, so use `INFO`.
    online: replicasIn(fields)
      .filter(({ state }) => name === 'master' && state === 'online')
      .map(formatAddress),
    goodReplicas: good === undefined ? undefined : Number(good),
  };
}

/** The flags that indicate a problem with a peer, separated by commas. Empty if there are none. */
export function downFlags({ flags }: Pick<SentinelPeer, 'flags'>): string {
  const down = ['s_down', 'o_down', 'disconnected', 'failover_in_progress'];
  return flags.filter((flag) => down.includes(flag)).join(',');
}
