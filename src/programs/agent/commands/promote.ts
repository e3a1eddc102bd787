import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseAgentStatus } from '../../../contract/agent-status.js';
import type { IncarnationStatus } from '../../../contract/receiving.js';
import { type DataSummary, describeReplacement, whyNotReplace } from '../../../contract/replacement.js';
import { ask } from '../../../redis/connection.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import { keysIn, serverInfo } from '../../../redis/info.js';
import { type MemberAddresses, readSavedAddresses } from '../../runtime/member-addresses.js';
import { replaceFile } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { loginOf } from '../credentials/accounts.js';
import { Passwords, readSecret } from '../credentials/passwords.js';
import { whyNotForce } from '../election/decide/forced-promotion.js';
import { AGENT_LIMITS } from '../engine/link.js';
import type { Position } from '../protocol/position.js';
import { readIncarnation } from '../receiving/incarnation.js';
import { status } from '../report/status.js';
import { type AgentEvent, event } from '../state/events.js';
import type { Memory } from '../state/memory.js';
import type { ObservedAgent } from '../state/observed-state.js';
import { hasData, hasUnreadableData } from '../state/position.js';
import { newestSource } from '../storage/data-files.js';
import { RecordFile } from '../storage/record-file.js';
import { planSalvage } from '../storage/salvage-plan.js';
import { DataDirectory } from '../storage/volume.js';
import { readCertificate } from '../tls/certificate.js';
import { endpointResolver } from '../tls/endpoints.js';
import type { EndpointResolver } from '../tls/tls-store.js';
import { announcedAddresses, certificateRequirements, TlsStore } from '../tls/tls-store.js';

const REQUEST_TIMEOUT_MS = 1000;
const INFO_COMMAND = ['INFO', 'replication', 'persistence', 'keyspace'];

/**
 * The `promote` subcommand. Orders the agent to make this pod's server the master, even if newer data on another server
 * is lost. The subcommand is meant for the two cases that the agents do not decide automatically:
 * - No server has any data left.
 * - The last master does not return, and a strict topology cannot determine which server has every confirmed write.
 *
 * If the topology is importing data, the subcommand instead ends the import and makes the topology writable.
 * @param consent `--incomplete` ends an import even if it has failed or has not finished. `--empty` promotes a server
 *   without data.
 * @throws Error if nothing was done. The message gives the reason.
 */
export async function promote(settings: AgentSettings, consent?: string): Promise<AgentEvent> {
  const { runDir, passwordsDir, podName, redisPort } = settings;
  const record = readIncarnation(settings.dataDir);
  const isReceiving = record?.phase === 'receiving' || record?.phase === 'promoting';
  if (isReceiving) await checkReceiving(settings, consent === '--incomplete');
  // On a new volume, the request only ends the wait for the other agents, which is useful even if a master exists.
  const isRecovering = new RecordFile(settings.dataDir).read() === undefined;
  // A sealed master still reports its role, although it accepts no writes.
  const isCandidate = await status(settings).then(
    (text) => parseAgentStatus(text).isCandidate,
    () => false,
  );
  const addresses = readSavedAddresses(settings);
  if (!addresses)
    throw new Error("The pod's agent has not resolved the members' addresses yet, so nothing was done. See its log.");
  const file = settings.passwordFile;
  const passwords = file === undefined ? Passwords.none() : Passwords.load(passwordsDir, readSecret(file));
  if (!passwords) throw new Error("The pod has no password yet, so nothing was done. See the agent's log.");
  const endpointOf = endpointResolverOf(settings, addresses);
  const servers: DataSummary[] = [];
  for (const [ordinal, host] of announcedAddresses(settings, addresses).servers.entries()) {
    const text = await infoOf(settings, endpointOf(host, redisPort), passwords);
    const info = serverInfo(text);
    if (info?.role === 'master' && !isRecovering && !isCandidate)
      throw new Error(`${host} is master, so there is nothing to promote. To move the master, run 'cdkrs switchover'.`);
    servers.push({ name: `server ${ordinal}`, keys: info && !info.loading ? keysIn(text) : undefined });
  }
  const isWaiting = existsSync(join(runDir, 'redis.waiting'));
  if (!isReceiving && !isWaiting && !isCandidate) {
    throw new Error(
      "Nothing was done, because this pod's server is neither waiting to start nor a candidate for promotion. See the agent's log.",
    );
  }
  if (!isReceiving) await checkHasData(settings, consent === '--empty');
  if (!isReceiving && !isRecovering) await checkSentinels(settings);
  const effect = isReceiving ? '' : checkReplacement(servers, settings.ordinal);
  replaceFile(join(runDir, 'promote'), consent ?? '');
  return event('promote', { pod: podName }, `: requested.${effect} Follow the log of this pod's agent`);
}

/** Throws if the election cannot get the Sentinels' votes now. The request would otherwise take effect later. */
async function checkSentinels(settings: AgentSettings): Promise<void> {
  const { known } = (await status(settings).then(parseAgentStatus, () => undefined)) ?? {};
  const replying = Object.values(known?.sentinels ?? {}).filter(({ contact }) => contact === 'answered').length;
  if (!known || replying > known.plan.sentinels.length / 2) return;
  throw new Error(
    `Nothing was done, because only ${replying} of ${known.plan.sentinels.length} Sentinels reply, and a promotion needs a majority. Start the other pods, if necessary with empty volumes.`,
  );
}

/** Returns a server's reply to INFO, or an empty string if there is none. */
async function infoOf(settings: AgentSettings, server: Endpoint, { used, accepted }: Passwords): Promise<string> {
  for (const password of accepted === undefined ? [used] : [used, accepted]) {
    const endpoint = { ...server, ...loginOf(settings, 'agent', password) };
    const outcome = await ask(endpoint, INFO_COMMAND, REQUEST_TIMEOUT_MS, AGENT_LIMITS);
    if (outcome.kind !== 'denied') return outcome.kind === 'reply' ? String(outcome.reply) : '';
  }
  return '';
}

/**
 * Compares the server `ordinal` with the other server that has the most keys. Only a running server reports its keys.
 * @throws Error if the promotion would replace keys with none
 */
function checkReplacement(servers: readonly DataSummary[], ordinal: number): string {
  const kept = servers[ordinal];
  const [destroyed] = servers.toSpliced(ordinal, 1).toSorted((a, b) => (b.keys ?? -1) - (a.keys ?? -1));
  if (!kept || !destroyed) return '';
  const refusal = kept.keys === 0 && destroyed.keys ? whyNotReplace({ kept, destroyed }) : undefined;
  if (refusal) throw new Error(`Nothing was done. ${refusal}`);
  return ` ${describeReplacement({ kept, destroyed }).replace('\n', '. ').replace(/ +/g, ' ')}.`;
}

/** Throws if the request would promote an empty server. The agent checks that again, because its peers may change. */
async function checkHasData(settings: AgentSettings, acceptsEmpty: boolean): Promise<void> {
  const { memory, known } = JSON.parse(await status(settings).catch(() => '{}')) as {
    memory?: Memory;
    known?: { agents: Record<number, ObservedAgent> };
  };
  const { report } = memory?.member ?? {};
  const peers = Object.values(known?.agents ?? {}).map((agent) => agent.report);
  const refusal = report && whyNotForce(report, peers, true);
  if (refusal) throw new Error(`Nothing was done. ${refusal}`);
  if (report?.server === 'recovering') return;
  const volume = new DataDirectory(settings.dataDir, settings.persistent, settings.snapshots);
  // A server has a position only during an election.
  const { position } = report ?? {};
  const stored = position || !settings.persistent ? undefined : await volume.read('', undefined);
  if (stored ? hasUnreadableData(stored) : position?.isUnreadable) {
    throw new Error(
      "Nothing was done, because this server's data files cannot be read. To recover their data, see the runbook 'A damaged data file'.",
    );
  }
  const isEmpty = stored ? !hasData(stored) : position?.epoch === 0;
  if (!isEmpty || acceptsEmpty) return;
  throw new Error(
    "Nothing was done, because this server has no usable data. Promote a server that has data. See the runbook 'Manual promotion'.",
  );
}

/**
 * Checks that an operator may end the topology's data import by hand.
 * @throws Error if that would lose data that the operator has not agreed to lose
 */
async function checkReceiving(settings: AgentSettings, acceptsIncomplete: boolean): Promise<void> {
  const { incarnation } = JSON.parse(await status(settings)) as { incarnation?: IncarnationStatus };
  if (incarnation?.phase !== 'receiving') throw new Error('The agent is starting, or is already promoting. Try again.');
  const { head = settings.ordinal } = incarnation;
  if (!settings.hasServer || settings.ordinal !== head) {
    throw new Error(
      `While the topology imports data, only server ${head} can be promoted. Run promote in the pod of server ${head}.`,
    );
  }
  if (incarnation.attached) {
    throw new Error(
      "A mover or a restore Job is still attached to this server. Run 'cdkrs cutover' for a migration, or wait for the restore Job. To detach either instead, remove 'migrateFrom' or 'restore' from the topology, and wait 30 s.",
    );
  }
  const { load } = incarnation;
  if (load && load.state !== 'complete' && !acceptsIncomplete) {
    const problem = load.problem === undefined ? '' : ` (${load.problem})`;
    throw new Error(
      `The copy of ${load.source} is incomplete${problem}. Run 'promote --incomplete' to use the partial data anyway.`,
    );
  }
}

/**
 * Returns a resolver with which the subcommand connects to members in the same way as the running agent.
 * @throws Error if the certificate is invalid
 */
function endpointResolverOf(settings: AgentSettings, addresses: MemberAddresses): EndpointResolver {
  const { tls, runDir, local } = settings;
  if (!tls) return endpointResolver(settings, undefined, addresses);
  const { value, fault } = readCertificate(tls.dir, certificateRequirements(settings, tls));
  if (!value) throw new Error(`tls: ${fault}. Nothing was done.`);
  return endpointResolver(settings, new TlsStore({ tls, runDir, local }, value), addresses);
}

const SALVAGE_OPTIONS = ['--apply', '--stop-at-damage'];

/**
 * The `salvage` subcommand. Reports which parts of this pod's data files are readable, and which data is missing.
 * With `--apply`, it copies those parts to new files, and orders the agent to promote the server with them.
 * @throws Error if nothing was done. The message gives the reason.
 */
export async function salvage(
  settings: AgentSettings,
  options: readonly string[],
  print: (line: string) => void,
): Promise<void> {
  const unknown = options.find((option) => !SALVAGE_OPTIONS.includes(option));
  if (unknown !== undefined)
    throw new Error(`salvage has no option '${unknown}'. Use ${SALVAGE_OPTIONS.join(' or ')}.`);
  const { dataDir, runDir, persistent, snapshots } = settings;
  const volume = new DataDirectory(dataDir, persistent, snapshots);
  const id = readIncarnation(dataDir)?.id;
  const { data } = await volume.read('', undefined, id);
  const source = data.there ? await newestSource(dataDir) : volume.damagedSource();
  if (!source) throw new Error('This server has no data files, so there is nothing to salvage.');
  const plan = await planSalvage(source, id, options.includes('--stop-at-damage'));
  if (data.repair === 'shortened' && data.fault === undefined)
    print('MISSING: the last writes, which were lost with the end of a file.');
  for (const line of plan.report) print(line);
  if (!options.includes('--apply')) return print('Nothing was changed. With --apply, this server becomes the master.');
  const { isUnreadable } = await waitingPosition(settings);
  if (plan.isDamaged || isUnreadable) {
    await volume.stageSalvaged(plan.write);
    // The copy takes time, in which a server with intact data may have returned.
    await waitingPosition(settings);
  }
  // To the election, a server with unreadable files has no data.
  replaceFile(join(runDir, 'promote'), isUnreadable ? '--empty' : '');
  print("The server will become the master with this data. Follow the log of this pod's agent.");
}

/** Returns the server's position. Throws unless the server waits in an election that has not chosen a master. */
async function waitingPosition(settings: AgentSettings): Promise<Position> {
  const { memory } = JSON.parse(await status(settings)) as { memory?: Memory };
  const { report } = memory?.member ?? {};
  const isWaiting = existsSync(join(settings.runDir, 'redis.waiting')) && report?.server === 'stopped';
  if (!isWaiting || !report.position || report.choice || !report.ballot.isWritable) {
    throw new Error(
      'Nothing was done, because this server is not waiting for a master. If the topology has a master, the server syncs from it. Otherwise, delete this pod, and run the command again.',
    );
  }
  return report.position;
}
