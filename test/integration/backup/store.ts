import { onTestFinished, vi } from 'vitest';
import { RcloneStore } from '../../../src/programs/backup/store.js';
import { RealStore } from './real-store.js';

/** Starts an S3 bucket and an rclone sidecar, and stops both when the test finishes. */
export async function realStore(): Promise<{ real: RealStore; store: RcloneStore }> {
  // By default, rclone retries a failed request for minutes.
  vi.stubEnv('RCLONE_LOW_LEVEL_RETRIES', '1');
  const real = await RealStore.start();
  vi.unstubAllEnvs();
  onTestFinished(() => real.stop());
  const store = new RcloneStore(real.socket, 's3:bucket/cache');
  await store.ready();
  return { real, store };
}
