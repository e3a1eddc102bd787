import { onTestFinished, vi } from 'vitest';
import { RcloneStore } from '../../../src/programs/backup/rclone-store.js';
import { RealStore } from './real-store.js';

/** A new one, until the test ends, and the folder of a topology's backups in it. */
export async function realStore(): Promise<{ real: RealStore; store: RcloneStore }> {
  // It repeats what fails for minutes otherwise.
  vi.stubEnv('RCLONE_LOW_LEVEL_RETRIES', '1');
  const real = await RealStore.start();
  vi.unstubAllEnvs();
  onTestFinished(() => real.stop());
  const store = new RcloneStore(real.socket, 's3:bucket/cache');
  await store.ready();
  return { real, store };
}
