import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type AgentStatus, parseAgentStatus } from '../../../contract/agent-status.js';
import type { CopySummary, ElectedData, VolumeSummary } from '../../../contract/recovery.js';
import type { AgentSettings } from '../config/agent-settings.js';
import { identity } from '../config/config-files.js';
import { readIncarnation } from '../receiving/incarnation.js';
import { status } from '../report/status.js';
import type { Memory } from '../state/memory.js';
import type { AgentReport } from '../state/observed-state.js';
import { listFiles } from '../storage/append-only.js';
import { type DataSource, newestSource } from '../storage/data-files.js';
import { keptCopies, sizeOf } from '../storage/disk-usage.js';
import { deleteCopy } from '../storage/kept-copies.js';
import { prepareKeyCount, removeKeyCount } from '../storage/key-count.js';
import { planSalvage } from '../storage/salvage-plan.js';
import { DataDirectory } from '../storage/volume.js';
import { promote, salvage } from './promote.js';

const RESULT_POLL_MS = 200;
const STOP_AT_DAMAGE = '--stop-at-damage';

/** The `recover` subcommand, which performs one step of `cdkrs recover` in this pod. */
export async function recover(settings: AgentSettings, words: readonly string[]): Promise<unknown> {
  const [step, operand = ''] = words;
  const options = words.filter((word) => word === STOP_AT_DAMAGE);
  if (step === 'describe') return describeVolume(settings, options);
  if (step === 'prepare-count') return prepareCount(settings, options);
  if (step === 'apply') return apply(settings, operand, options);
  if (step === 'end-count') await removeKeyCount(settings.dataDir);
  else if (step === 'delete') await deleteKept(settings, operand);
  else throw new Error(`recover has no step '${step}'. Run 'cdkrs recover' instead.`);
  return {};
}

async function describeVolume(settings: AgentSettings, options: readonly string[]): Promise<VolumeSummary> {
  const { known, memory, incarnation } = parseAgentStatus(await status(settings)) as AgentStatus & {
    memory?: Memory;
    known?: { agents: object };
  };
  const report = memory?.member.report;
  if (!known || !report) throw new Error('The agent has not inspected its volume yet. See its log.');
  const isRunning = known.server.state === 'running';
  const { info } = known.servers[known.plan.me] ?? {};
  const data = isRunning
    ? describeMemory(report, info?.loading ? undefined : info?.keys)
    : await describeFiles(settings, report, options);
  const folder = join(settings.dataDir, 'redis');
  const kept = (await keptCopies(folder)).names.map(async (name) => ({ name, bytes: await sizeOf(folder, [name]) }));
  return {
    state: identity(JSON.stringify([data, Object.keys(known.agents)])),
    server: report.isLeading && report.term.isWritable ? 'master' : isRunning ? 'running' : 'stopped',
    isWritable: incarnation?.phase !== 'receiving' && incarnation?.phase !== 'promoting',
    servers: report.size,
    data,
    kept: await Promise.all(kept),
  };
}

function describeMemory({ term, position }: AgentReport, keys: number | undefined): CopySummary | undefined {
  if (position?.epoch === 0) return undefined;
  const { epoch = term.epoch, stream, file } = position ?? {};
  return { lineage: term.lineage, epoch, stream, mark: file?.epoch === epoch ? file : undefined, keys, findings: [] };
}

async function describeFiles(
  settings: AgentSettings,
  { term, position: promised }: AgentReport,
  options: readonly string[],
): Promise<CopySummary | undefined> {
  const files = await readFiles(settings, options);
  if (!files) return undefined;
  const { data, source, plan } = files;
  const mark = data.position.epoch > 0 ? data.position : undefined;
  return {
    lineage: term.lineage,
    epoch: data.received?.epoch ?? mark?.epoch ?? term.epoch,
    mark,
    lastWrite: await lastChangeOf(source),
    damage: plan.isDamaged || promised?.isUnreadable ? 'inside' : data.repair && 'end',
    findings: plan.report.filter((line) => /^Damage|MISSING|ALTERED/.test(line)),
  };
}

async function readFiles({ dataDir, persistent, snapshots }: AgentSettings, options: readonly string[]) {
  const volume = new DataDirectory(dataDir, persistent, snapshots);
  const id = readIncarnation(dataDir)?.id;
  const { data } = await volume.read('', undefined, id);
  const source = data.there ? await newestSource(dataDir) : volume.damagedSource();
  return source && { data, source, plan: await planSalvage(source, id, options.includes(STOP_AT_DAMAGE)) };
}

async function lastChangeOf({ format, path }: DataSource): Promise<string> {
  const name = format === 'snapshot' ? undefined : (await listFiles(path)).increments.at(-1);
  return (await stat(join(path, name ?? ''))).mtime.toISOString();
}

/** Returns the command that counts the keys in the server's container. */
async function prepareCount(settings: AgentSettings, options: readonly string[]): Promise<string[]> {
  const files = await readFiles(settings, options);
  if (!files) throw new Error('This server has no data files.');
  const template = await readFile(join(settings.configDir, 'redis.conf'), 'utf8');
  const config = await prepareKeyCount(settings, template, files.plan);
  // The container has memory for only one copy of the data.
  if (!existsSync(join(settings.runDir, 'redis.waiting'))) throw new Error('The server has started.');
  return [`${settings.engine}-server`, config];
}

/** Makes this server the master, if the volume is still in the state that the user has seen. */
async function apply(settings: AgentSettings, seen: string, options: readonly string[]): Promise<ElectedData> {
  const electedData = async () => parseAgentStatus(await status(settings)).electedWith;
  const before = await electedData();
  const { state, data } = await describeVolume(settings, options);
  if (state !== seen)
    throw new Error(
      'Nothing was done, because the data or the set of running pods has changed. Run the command again.',
    );
  if (data?.damage === 'inside') await salvage(settings, ['--apply', ...options], () => {});
  else await promote(settings, data ? undefined : '--empty');
  // The agent removes the request once the server is the master, or if the request cannot take effect now.
  for (let isOpen = true; isOpen; await sleep(RESULT_POLL_MS)) {
    isOpen = existsSync(join(settings.runDir, 'promote'));
    const elected = await electedData();
    if (elected && elected.epoch !== before?.epoch) return elected;
  }
  throw new Error(
    "The server was not promoted, and the request is withdrawn. See the agent's log, and run the command again.",
  );
}

async function deleteKept({ dataDir }: AgentSettings, name: string): Promise<void> {
  const { names } = await keptCopies(join(dataDir, 'redis'));
  if (!names.includes(name)) throw new Error(`There is no kept copy named '${name}'.`);
  await deleteCopy(dataDir, name);
}
