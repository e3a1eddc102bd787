import { constants } from 'node:fs';
import { type FileHandle, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { MIN_FREE_VOLUME_BYTES } from '../../../contract/conditions.js';
import type { OrderResult } from '../state/observed-state.js';
import { disk } from './file-system.js';

const SECTOR = Buffer.alloc(512);
const NO_SPACE: readonly (string | undefined)[] = ['ENOSPC', 'EDQUOT'];

/** Tests the data volume by overwriting one sector of a file that has no other purpose. */
export class DiskProbe {
  private file?: FileHandle;

  constructor(private readonly dataDir: string) {}

  /** Resolves with `refused` if the volume is full, and with `failed` after any other error. Never rejects. */
  async run(): Promise<OrderResult> {
    try {
      this.file ??= await disk.open(join(this.dataDir, 'disk-probe'), constants.O_WRONLY | constants.O_CREAT, 0o660);
      await this.file.write(SECTOR, 0, SECTOR.length, 0);
      const [{ bavail, bsize }] = await Promise.all([statfs(this.dataDir), this.file.sync()]);
      return bavail * bsize < MIN_FREE_VOLUME_BYTES ? 'refused' : 'done';
    } catch (error) {
      // The handle may stay invalid after a network volume has recovered.
      await this.file?.close().catch(() => {});
      this.file = undefined;
      return NO_SPACE.includes((error as NodeJS.ErrnoException).code) ? 'refused' : 'failed';
    }
  }
}
