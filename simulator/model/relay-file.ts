import type { FlushCallback, RelayFile } from '../../src/programs/gateway/release/host.js';
import type { Process } from './process.js';
import type { SimulatedServer } from './server.js';

const SLOW_FSYNC_MS = 250;
const PAUSE_MS = 10_000;

/**
 * The relay's fsync of the master's file.
 *
 * Simplified: fsyncs may overlap, and the server's policy changes without the agent, and so without delay.
 */
export class SimulatedRelayFile implements RelayFile {
  private pausedUntil = 0;

  constructor(
    private readonly gateway: Process,
    private readonly server: SimulatedServer,
  ) {}

  flush(_extent: unknown, done: FlushCallback): void {
    const { gateway, server } = this;
    const { volume, branch, count, life, disk, file, world } = server;
    const { life: gatewayLife } = gateway;
    const ms = disk.fsync();
    const isWritten = server.alive && file.syncsBeforeSending;
    if (ms > SLOW_FSYNC_MS) {
      this.pausedUntil = server.now + ms + PAUSE_MS;
      world.events.after(SLOW_FSYNC_MS, () => this.reset());
    }
    world.events.after(ms, () => {
      const isOnDisk = isWritten && server.alive && server.life === life && !disk.failed;
      if (isOnDisk) file.isSynced(volume, branch, count);
      const finish = () => {
        server.leaveFsyncToRelay(isOnDisk && server.now >= this.pausedUntil);
        done(isOnDisk, ms);
      };
      gateway.receive(finish, undefined, gatewayLife);
    });
  }

  reset(): void {
    this.server.leaveFsyncToRelay(false);
  }
}
