import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../common/files.js';
import type { AgentSettings } from '../config/agent-settings.js';
import type { Memory } from '../decide/memory.js';
import { newestSource } from '../observe/data-files.js';
import { readIncarnation } from '../observe/incarnation.js';
import { planSalvage } from '../observe/salvage-plan.js';
import { DataDirectory } from '../observe/volume.js';
import type { Position } from '../protocol/position.js';
import { status } from '../report/status.js';

const OPTIONS = ['--apply', '--stop-at-damage'];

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
  const unknown = options.find((option) => !OPTIONS.includes(option));
  if (unknown !== undefined) throw new Error(`salvage has no option '${unknown}'. Use ${OPTIONS.join(' or ')}.`);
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
