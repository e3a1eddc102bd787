import { statfs } from 'node:fs/promises';

/** The disk usage of a volume, in bytes. */
export interface DiskUsage {
  readonly size: number;
  /** The number of bytes that an unprivileged process can still use. */
  readonly available: number;
}

/**
 * Measures a volume's disk usage in the background, so that a hung volume cannot block a metrics request. At most one
 * measurement runs at a time.
 */
export class DiskUsageGauge {
  private last?: DiskUsage;
  private isMeasuring = false;

  constructor(private readonly folder: string) {}

  /**
   * Starts a new measurement, and returns the result of the previous one. Returns undefined if there is no result yet,
   * or if the previous measurement failed.
   */
  read(): DiskUsage | undefined {
    if (!this.isMeasuring) void this.measure();
    return this.last;
  }

  private async measure(): Promise<void> {
    this.isMeasuring = true;
    try {
      const { bsize, blocks, bavail } = await statfs(this.folder);
      this.last = { size: bsize * blocks, available: bsize * bavail };
    } catch {
      this.last = undefined;
    }
    this.isMeasuring = false;
  }
}
