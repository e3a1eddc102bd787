// Finds the call after which a server's append-only file first stopped matching its memory.

import { glob, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { AOF_DIR } from '../../../../src/redis/aof-manifest.js';
import { type Info, numberIn, parseInfo } from '../../../../src/redis/info.js';
import { localFiles, readFiles } from '../../../support/audit/fresh-engine.js';
import type { BinaryClient } from '../../../support/binary-client.js';
import { type Contents, differingItems } from '../../../support/compare-servers.js';

interface State {
  readonly fileBytes: number;
  readonly memory: Contents;
}

/** The states of a server after each call. The server must not rewrite its file in the meantime. */
export class FileHistory {
  private readonly states: State[] = [];

  constructor(private readonly server: BinaryClient) {}

  async add(memory: Contents): Promise<void> {
    this.states.push({ fileBytes: bytesIn(await this.info('persistence')), memory });
  }

  /** Returns the number of calls up to the one that made the file differ. Without such a call, it counts them all. */
  async callsUntilDifference(): Promise<number> {
    let [equal, differing] = [0, this.states.length];
    while (differing - equal > 1) {
      const middle = Math.floor((equal + differing) / 2);
      if (await this.differs(this.states[middle - 1] as State)) differing = middle;
      else equal = middle;
    }
    return differing;
  }

  /** Loads the file as it was in this state. */
  private async differs({ fileBytes, memory }: State): Promise<boolean> {
    const info = await this.info('default');
    const files = await localFiles(info);
    const baseBytes = numberIn(info, 'aof_base_size', 0);
    const copyTo = async (folder: string): Promise<void> => {
      await files.copyTo(folder);
      for await (const file of glob(join(folder, AOF_DIR, '*.incr.aof'))) await truncate(file, fileBytes - baseBytes);
    };
    const loaded = await readFiles({ ...files, copyTo }, { isExact: true });
    return typeof loaded === 'string' || differingItems(memory, loaded).size > 0;
  }

  private async info(section: string): Promise<Info> {
    return parseInfo(await this.server.ask<string>('INFO', section));
  }
}

function bytesIn(info: Info): number {
  return numberIn(info, 'aof_current_size', 0);
}
