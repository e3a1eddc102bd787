import { open, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { factPath } from '../config/paths.js';
import type { VolumeFact } from '../decide/orders.js';
import { replaceFileOnDisk, syncDirectory } from '../files.js';
import { baseOf } from '../observe/append-only.js';

/**
 * Stores flags that must outlive the pod as files on the data volume. Each write is synced to disk before it returns.
 */
export class VolumeFacts {
  /** The values already written, so that they are not written again. */
  private readonly cached = new Map<VolumeFact, boolean>();

  constructor(private readonly dataDir: string) {}

  async write(fact: VolumeFact, holds: boolean): Promise<void> {
    // The `outdated` file holds the name of the AOF base file, which may have changed, so it is always written again.
    const namesBaseFile = holds && fact === 'outdated';
    if (this.cached.get(fact) === holds && !namesBaseFile) return;
    const path = factPath(this.dataDir, fact);
    if (namesBaseFile) await replaceFileOnDisk(path, await baseOf(this.dataDir));
    else {
      if (holds) await (await open(path, 'a', 0o600)).close();
      else await rm(path, { force: true });
      await syncDirectory(dirname(path));
    }
    this.cached.set(fact, holds);
  }
}
