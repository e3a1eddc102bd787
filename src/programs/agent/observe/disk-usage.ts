import { statfs } from 'node:fs/promises';

/** The disk usage of a volume, in bytes. */
export interface DiskUsage {
  readonly size: number;
  /** The number of bytes that an unprivileged process can still use. */
  readonly available: number;
}

/** Measures a volume's disk usage. At most one measurement runs at a time, because a volume can hang. */
export class DiskUsageGauge {
  /** The result of the last measurement. Undefined if there is none yet, or if it failed. */
  last?: DiskUsage;
  private measuring?: Promise<void>;

  constructor(private readonly folder: string) {}

  refresh(): Promise<void> {
    this.measuring ??= this.measure();
    return this.measuring;
  }

  private async measure(): Promise<void> {
    const usage = await statfs(this.folder).catch(() => undefined);
    this.last = usage && { size: usage.bsize * usage.blocks, available: usage.bsize * usage.bavail };
    this.measuring = undefined;
  }
}
