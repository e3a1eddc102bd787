import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseAgentStatus } from '../../contract/agent-status.js';
import type { IncarnationStatus } from '../../contract/receiving.js';
import { ask } from '../../redis/connection.js';
import { serverInfo } from '../../redis/info.js';
import { RecordFile } from './act/record-file.js';
import { loginOf } from './auth/accounts.js';
import { Passwords, readSecret } from './auth/passwords.js';
import type { AgentSettings } from './config/agent-settings.js';
import type { Memory } from './decide/memory.js';
import { hasData } from './decide/position.js';
import { type AgentEvent, event } from './events.js';
import { writePrivate } from './files.js';
import { readIncarnation } from './incarnation.js';
import { type MemberAddresses, readSavedAddresses } from './observe/dns.js';
import { AGENT_LIMITS } from './observe/link.js';
import { DataDirectory } from './observe/volume.js';
import { status } from './report/status.js';
import { readCertificate } from './tls/certificate.js';
import { announcedAddresses, certificateRequirements, type EndpointResolver, TlsStore } from './tls/tls-store.js';
import { endpointResolver } from './tls/transition.js';

const REQUEST_TIMEOUT_MS = 1000;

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
  for (const host of announcedAddresses(settings, addresses).servers) {
    const passwordsToTry = passwords.accepted === undefined ? [passwords.used] : [passwords.used, passwords.accepted];
    for (const password of passwordsToTry) {
      const outcome = await ask(
        { ...endpointOf(host, redisPort), ...loginOf(settings, 'agent', password) },
        ['INFO', 'replication'],
        REQUEST_TIMEOUT_MS,
        AGENT_LIMITS,
      );
      const isMaster = outcome.kind === 'reply' && serverInfo(String(outcome.reply))?.role === 'master';
      if (isMaster && !isRecovering && !isCandidate) {
        throw new Error(
          `${host} is master, so there is nothing to promote. To move the master, run 'cdkrs switchover'.`,
        );
      }
      if (outcome.kind !== 'denied') break;
    }
  }
  const isWaiting = existsSync(join(runDir, 'redis.waiting'));
  if (!isReceiving && !isWaiting && !isCandidate) {
    throw new Error(
      "Nothing was done, because this pod's server is neither waiting to start nor a candidate for promotion. See the agent's log.",
    );
  }
  if (!isReceiving && consent !== '--empty') await checkHasData(settings);
  writePrivate(join(runDir, 'promote'), '');
  return event('promote', { pod: podName }, ": requested. Follow the log of this pod's agent");
}

/** Throws if the request would promote an empty server, as a repeated request on a new volume would. */
async function checkHasData(settings: AgentSettings): Promise<void> {
  const { memory } = JSON.parse(await status(settings).catch(() => '{}')) as { memory?: Memory };
  const { report } = memory?.member ?? {};
  if (report?.server === 'recovering') return;
  const volume = new DataDirectory(settings.dataDir, settings.persistent, settings.snapshots);
  // A server has a position only during an election.
  const isEmpty = report?.position
    ? report.position.epoch === 0
    : settings.persistent && !hasData(await volume.read('', undefined));
  if (!isEmpty) return;
  throw new Error(
    "Nothing was done, because this server has no usable data. Promote a server that has data. If none has, run 'promote --empty', which erases the data of every server that returns later.",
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
  const plain: EndpointResolver = (host, port) => ({ host, port });
  if (!tls) return plain;
  const { value, fault } = readCertificate(tls.dir, certificateRequirements(settings, tls));
  if (!value) throw new Error(`tls: ${fault}. Nothing was done.`);
  const endpointOf = endpointResolver(settings, new TlsStore({ tls, runDir, local }, value), addresses);
  return endpointOf ?? plain;
}
