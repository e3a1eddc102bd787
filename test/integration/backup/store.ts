import { expect, onTestFinished, vi } from 'vitest';
import { RcloneStore } from '../../../src/programs/backup/store.js';
import { RealStore, type RealStoreOptions } from './real-store.js';

/**
 * Starts an S3 bucket and an rclone sidecar, and stops both when the test finishes. The test fails if a request needs a
 * permission that the manual does not list.
 */
export async function realStore(options: RealStoreOptions = {}): Promise<{ real: RealStore; store: RcloneStore }> {
  // By default, rclone retries a failed request for minutes.
  vi.stubEnv('RCLONE_LOW_LEVEL_RETRIES', '1');
  const real = await RealStore.start({ isRestricted: true, ...options });
  vi.unstubAllEnvs();
  onTestFinished(() => {
    real.stop();
    expect(real.permissions?.denied, 'docs/backups.md lacks these permissions').toEqual([]);
  });
  const store = new RcloneStore(real.socket, 's3:bucket/cache');
  await store.ready();
  return { real, store };
}
