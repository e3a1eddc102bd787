import { Periodic } from '../common/periodic.js';
import type { TaskContext } from '../connections/task-context.js';
import { runningInfo } from '../state/views.js';
import type { DataDirectory } from '../storage/volume.js';

const CHECK_INTERVAL_MS = 2000;
const COMMAND_TIMEOUT_MS = 2000;

/**
 * Completes a change of `persistence` from the AOF to snapshots. Only a server can read an AOF, so the server starts with
 * its AOF still enabled. This task makes it save a snapshot, and only then turns the AOF off and deletes it. After an
 * interruption at any step, one of the two has the data.
 */
export class SnapshotConversion {
  private readonly checks = new Periodic(CHECK_INTERVAL_MS);

  constructor(
    private readonly context: TaskContext,
    private readonly volume: DataDirectory,
    /** Runs a job after all earlier writes to the volume, and before any later start of the server. */
    private readonly enqueue: (job: () => Promise<void>) => void,
  ) {}

  /** Performs the next step if one is due, and returns the time of the next check. */
  tick(now: number): number {
    const isLoaded = runningInfo(this.context.observed)?.loading === false;
    if (this.checks.startIfDue(now) && isLoaded && this.volume.isConverting) void this.advance();
    return this.checks.due;
  }

  private async advance(): Promise<void> {
    const { context, volume } = this;
    const link = context.transport.localServer;
    // The server refuses this command while it is saving, which is harmless.
    if (!volume.hasSnapshot) await link?.request(['BGSAVE'], COMMAND_TIMEOUT_MS);
    else if (await link?.replyTo(['CONFIG', 'SET', 'appendonly', 'no'], COMMAND_TIMEOUT_MS))
      this.enqueue(() => volume.finishConversion());
  }
}
