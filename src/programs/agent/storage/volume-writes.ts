import { factPath, repairPath } from '../config/paths.js';
import type { VolumeFact } from '../state/orders.js';
import { baseOf } from './append-only.js';
import { replaceFileOnDisk, setFlagFile } from './durable-files.js';
import { disk } from './file-system.js';

/**
 * Stores flags that must outlive the pod as files on the data volume. Each write is synced to disk before it returns.
 */
export class VolumeFacts {
  /** The values already written, so that they are not written again. */
  private readonly cached = new Map<VolumeFact, boolean>();

  constructor(private readonly dataDir: string) {}

  async write(fact: VolumeFact, holds: boolean): Promise<void> {
    // A file that is up to date lacks nothing that an earlier repair has removed.
    const repair = repairPath(this.dataDir);
    if (fact === 'outdated' && !holds && disk.existsSync(repair)) await setFlagFile(repair, false);
    // The `outdated` file holds the name of the AOF base file, which may have changed, so it is always written again.
    const namesBaseFile = holds && fact === 'outdated';
    if (this.cached.get(fact) === holds && !namesBaseFile) return;
    const path = factPath(this.dataDir, fact);
    if (namesBaseFile) await replaceFileOnDisk(path, await baseOf(this.dataDir));
    else await setFlagFile(path, holds);
    this.cached.set(fact, holds);
  }
}
