// The steps of `cdkrs recover` that read a volume. They change no data.

import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type AgentStatus, parseAgentStatus } from '../../../contract/agent-status.js';
import type { CopySummary, KeyCountPlan, VolumeSummary } from '../../../contract/recovery.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { identity } from '../config/config-files.js';
import type { Memory } from '../loop/decide/memory.js';
import { FIRST_EPOCH, memoryPosition, storedPosition } from '../protocol/local-position.js';
import { readIncarnation } from '../receiving/incarnation.js';
import { status } from '../report/status.js';
import type { ObservedAgent, ObservedState } from '../state/observed-state.js';
import { listFiles } from '../storage/append-only.js';
import { checkData, type DataSource, newestSource } from '../storage/data-files.js';
import { keptCopies, sizeOf } from '../storage/disk-usage.js';
import { keptSource } from '../storage/kept-copies.js';
import { prepareKeyCount } from '../storage/key-count.js';
import { readReceivedNote, receivedPosition } from '../storage/received-note.js';
import { planSalvage, type SalvagePlan } from '../storage/salvage-plan.js';
import { lastSourceStamp, sourceStampId } from '../storage/source-stamps.js';
import { DataDirectory } from '../storage/volume.js';

/** The multiple of its used memory that is left to a running server, for fragmentation and new writes. */
const MEMORY_RESERVE = 1.5;
export const AGENT_POLL_MS = 100;
const CATCH_UP_TIMEOUT_MS = 3000;

export interface ReadOptions {
  readonly stopsAtDamage: boolean;
  /** The name of a kept copy to read instead of the server's data. */
  readonly copy?: string;
}

type FullStatus = AgentStatus & {
  readonly memory?: Memory;
  readonly known?: Pick<ObservedState, 'epochRecord' | 'server'> & { readonly agents: Record<number, ObservedAgent> };
};

/** Returns the state of this pod's running agent. `own` is undefined until the agent has learned the topology's phase. */
export async function observeAgent(settings: AgentSettings) {
  const { known, memory, ...rest } = parseAgentStatus(await status(settings)) as FullStatus;
  if (!known || !rest.incarnation) throw new Error('The agent has not inspected its volume yet. See its log.');
  const { phase } = rest.incarnation;
  return {
    ...rest,
    known,
    own: memory?.member.report,
    peers: Object.values(known.agents).map(({ report }) => report),
    info: known.server.state === 'running' ? known.servers[known.plan.me]?.info : undefined,
    isWritable: phase !== 'receiving' && phase !== 'promoting',
  };
}

/**
 * Like `observeAgent`, but gives a replica time to reach its master's offset. Even an idle master's offset grows, and
 * the last poll or a sync that has just ended can be a second behind.
 */
export async function observeAtOffset(settings: AgentSettings, masterOffset: number): Promise<LocalAgent> {
  let agent = await observeAgent(settings);
  const isBehind = ({ info }: LocalAgent) => info?.linkUp && info.offset < masterOffset;
  for (let waitedMs = 0; isBehind(agent) && waitedMs < CATCH_UP_TIMEOUT_MS; waitedMs += AGENT_POLL_MS) {
    await sleep(AGENT_POLL_MS);
    agent = await observeAgent(settings);
  }
  return agent;
}

export type LocalAgent = Awaited<ReturnType<typeof observeAgent>>;

export async function describeVolume(
  settings: AgentSettings,
  agent: LocalAgent,
  options: ReadOptions,
): Promise<VolumeSummary> {
  const { known, own, peers, isWritable } = agent;
  const live = describeMemory(settings, agent);
  const copy = live ? await withSourceStamp(settings, live) : await describeFiles(settings, agent, options);
  const data = copy?.epoch ? { ...copy, lineage: known.epochRecord?.term.lineage } : undefined;
  const folder = join(settings.dataDir, 'redis');
  const kept = (await keptCopies(folder)).map(async ({ name }) => ({ name, bytes: await sizeOf(folder, [name]) }));
  const role = own?.term.isWritable ? 'master' : 'head';
  return {
    state: identity(JSON.stringify([data, isWritable, peers.map(({ ordinal }) => ordinal)])),
    server: own?.isLeading ? role : known.server.state === 'running' ? 'running' : 'stopped',
    isWritable,
    epoch: own?.term.epoch ?? 0,
    servers: known.plan.servers.length,
    data,
    kept: await Promise.all(kept),
  };
}

/** Returns undefined unless the server has been part of a replication stream since its start. */
function describeMemory({ ordinal }: AgentSettings, { known, own, info }: LocalAgent): CopySummary | undefined {
  const { epochRecord: record, server } = known;
  if (!record || !info || info.loading || server.run === undefined) return undefined;
  const { epoch = 0, stream, file } = own?.position ?? memoryPosition(record, ordinal, { run: server.run, info }) ?? {};
  if (!stream || (info.streamOffset === undefined && !record.term.isWritable)) return undefined;
  return { epoch, stream, isLive: true, mark: file?.epoch === epoch ? file : undefined, keys: info.keys, findings: [] };
}

/** Adds the end of a running standby server's files, so that they can be compared with those of a restarted server. */
async function withSourceStamp({ dataDir }: AgentSettings, copy: CopySummary): Promise<CopySummary> {
  // A rewrite can delete a file during the scan. The comparison then needs another proof.
  const sourceMark = await lastSourceStamp(dataDir, await newestSource(dataDir)).catch(() => undefined);
  return { ...copy, sourceMark };
}

async function describeFiles(
  settings: AgentSettings,
  { known: { epochRecord: record }, own, info }: LocalAgent,
  options: ReadOptions,
): Promise<CopySummary | undefined> {
  const files = await readFiles(settings, options);
  if (!files) return undefined;
  const { data, source, plan } = files;
  const file = data.position.epoch > 0 ? data.position : undefined;
  const noted = await receivedEnd(settings.dataDir, source);
  const stored = { file, received: noted, isOutdated: false, isSynced: false };
  const received = record ? storedPosition(record, settings.ordinal, stored).received : noted;
  const isDamaged = plan.isDamaged || !data.there || own?.position?.isUnreadable;
  const isLoaded = info && !info.loading && !info.hasStoppedAof && !isDamaged;
  // A read-only server joins each term without a sync, so its record does not date its data.
  const assumedEpoch = Math.max(FIRST_EPOCH, record?.term.isWritable ? record.term.epoch : 0);
  const snapshotOffset = source.format === 'snapshot' ? data.position.offset : 0;
  const hasLostEnd = data.repair === 'shortened' && data.fault === undefined;
  return {
    epoch: received?.epoch ?? file?.epoch ?? assumedEpoch,
    stream: received && { id: received.id, offset: received.offset, since: received.since, bounds: received.bounds },
    sourceMark: received && (await lastSourceStamp(settings.dataDir, source)),
    mark: received ? undefined : (file ?? (snapshotOffset > 0 ? { offset: snapshotOffset, bytes: 0 } : undefined)),
    idleFrom: plan.idleFrom,
    incarnation: readIncarnation(settings.dataDir)?.id,
    forcedIn: record?.term.forcedIn,
    keys: isLoaded ? info.keys : undefined,
    lastWrite: data.repair ? undefined : await lastChangeOf(source),
    damage: isDamaged ? 'inside' : data.repair && 'end',
    unreadableBytes: plan.unreadableBytes,
    hasAllCommands: plan.hasAllCommands,
    findings: [...(hasLostEnd ? ['MISSING: the writes at the end of a file.'] : []), ...findingsOf(plan)],
  };
}

/** Returns the position at which received files end. It includes the damaged parts, which `unreadableBytes` counts. */
async function receivedEnd(dataDir: string, source: DataSource) {
  if (!readReceivedNote(dataDir)) return undefined;
  const files = await checkData(source, '');
  const increments = files.increments.map((file) => (file.hasGap ? { ...file, end: file.size } : file));
  return receivedPosition(dataDir, { ...files, increments });
}

function findingsOf({ report }: SalvagePlan): string[] {
  return report.filter((line) => /^Damage|MISSING|ALTERED/.test(line));
}

async function readFiles({ dataDir, persistent, snapshots }: AgentSettings, { stopsAtDamage }: ReadOptions) {
  const volume = new DataDirectory(dataDir, persistent, snapshots);
  const id = readIncarnation(dataDir)?.id;
  const { data } = await volume.read('', undefined, id);
  const source = data.there ? await newestSource(dataDir) : volume.damagedSource();
  return source && { data, source, plan: await planSalvage(source, stampIdOf(dataDir), stopsAtDamage) };
}

/** Returns the ID in the stamps of a volume's files. */
function stampIdOf(dataDir: string): string | undefined {
  const record = readIncarnation(dataDir);
  return sourceStampId(record) ?? record?.id;
}

/** Returns the readable parts of the server's data, or of a kept copy. */
export async function readableParts(settings: AgentSettings, options: ReadOptions): Promise<SalvagePlan> {
  const { dataDir } = settings;
  if (options.copy !== undefined)
    return planSalvage(await keptSource(dataDir, options.copy), stampIdOf(dataDir), options.stopsAtDamage);
  const files = await readFiles(settings, options);
  if (!files) throw new Error('This server has no data files.');
  return files.plan;
}

async function lastChangeOf({ format, path }: DataSource): Promise<string> {
  const name = format === 'snapshot' ? undefined : (await listFiles(path)).increments.at(-1);
  return (await stat(join(path, name ?? ''))).mtime.toISOString();
}

/** Prepares a second server that counts the keys in the server's container. */
export async function prepareCount(settings: AgentSettings, options: ReadOptions): Promise<KeyCountPlan> {
  const plan = await readableParts(settings, options);
  const template = await readFile(join(settings.configDir, 'redis.conf'), 'utf8');
  const config = await prepareKeyCount(settings, template, plan);
  const { known, info, workload } = await observeAgent(settings);
  if (known.server.state === 'running' && (!info || info.loading || info.syncing))
    throw new Error('The server is loading its data.');
  const freeBytes = settings.memory - MEMORY_RESERVE * (workload?.usedMemory ?? settings.memory);
  return {
    command: [`${settings.engine}-server`, config],
    memoryLimit: info?.keys ? Math.max(0, freeBytes) : undefined,
    findings: findingsOf(plan),
  };
}
