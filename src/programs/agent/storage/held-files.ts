// A Sentinel, an operator or a feeder can start a full sync without asking the agent, even while the agent is down. The
// agent therefore holds hard links to the server's files in advance. They use no space until the server replaces those files.

import { join } from 'node:path';
import { PRIVATE_MODE } from '../common/files.js';
import { listFiles } from './append-only.js';
import { type DataSource, fingerprintOf, newestSource } from './data-files.js';
import type { DataNote } from './decide/replacement.js';
import { formatChecked, parseChecked, syncFile } from './durable-files.js';
import { disk, readIfExists } from './file-system.js';
import { deleteCopy, linkFiles, NOTE_FILE, renameCopy, sourceIn, versionOf } from './kept-copies.js';

const FOLDER = 'held';

/** The links to a server's data files, and the note that describes their data. */
export class HeldFiles {
  private readonly folder: string;
  private readonly notePath: string;

  constructor(private readonly dataDir: string) {
    this.folder = join(dataDir, 'redis', FOLDER);
    this.notePath = `${this.folder}.json`;
  }

  private get source(): DataSource | undefined {
    return disk.existsSync(this.folder) ? sourceIn(this.folder) : undefined;
  }

  get isAof(): boolean {
    return this.source?.format === 'append-only';
  }

  /** Returns a value that changes whenever the server adds or replaces a file, or undefined if it has no files. */
  async currentVersion(): Promise<string | undefined> {
    return versionOf(await newestSource(this.dataDir));
  }

  heldVersion(): Promise<string | undefined> {
    return versionOf(this.source);
  }

  /** Whether the held files have all of the current content. Unlike links, copies do not grow with their originals. */
  async areComplete(): Promise<boolean> {
    const [held, current] = [this.source, await newestSource(this.dataDir)];
    return !!held && !!current && (await fingerprintOf(held)) === (await fingerprintOf(current));
  }

  /** Whether the server has replaced the held files. */
  async areReplaced(): Promise<boolean> {
    const [held, current] = [this.source, await newestSource(this.dataDir)];
    if (!held) return false;
    if (held.format !== current?.format) return true;
    if (held.format === 'snapshot') return (await versionOf(held)) !== (await versionOf(current));
    return (await listFiles(held.path)).base !== (await listFiles(current.path)).base;
  }

  /** Holds the server's current files instead of any earlier ones. See `linkFiles` for the parameters. */
  async hold(mayCopy: boolean, version?: string): Promise<void> {
    const source = await newestSource(this.dataDir);
    if (source) await linkFiles(source, this.folder, mayCopy, version);
  }

  async release(): Promise<void> {
    if (this.source) await deleteCopy(this.dataDir, FOLDER);
  }

  /** Turns the held files and their note into a kept copy. That needs no free space. */
  async keep(name: string): Promise<void> {
    for (const file of await disk.readdir(this.folder)) await syncFile(join(this.folder, file));
    if (disk.existsSync(this.notePath)) await disk.rename(this.notePath, join(this.folder, NOTE_FILE));
    await renameCopy(this.dataDir, FOLDER, name);
  }

  readNote(): DataNote | undefined {
    return parseChecked(readIfExists(this.notePath)) as DataNote | undefined;
  }

  /** The note changes during a failover, so it is not flushed. A copy without a note never counts as covered. */
  async writeNote(note: DataNote): Promise<void> {
    const file = await disk.open(this.notePath, 'w', PRIVATE_MODE);
    await file.writeFile(formatChecked(note)).finally(() => file.close());
  }
}
