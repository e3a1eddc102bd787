import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Size } from 'cdk8s';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readCatalog } from '../../../src/programs/backup/find.js';
import { RcloneStore } from '../../../src/programs/backup/store.js';
import { objectsOf } from '../topology/support/rehearsed.js';
import { hasRclone } from './real-store.js';
import { backUp, server } from './servers.js';
import { realStore } from './store.js';

const MIB = 2 ** 20;

describe.skipIf(!hasRclone)('with only the documented permissions (rclone)', () => {
  test('a file is uploaded into a new folder, whether in one request or in parts', async () => {
    const { real, store } = await realStore();
    for (const bytes of [10, 6 * MIB]) {
      const content = randomBytes(bytes);
      await store.within(`archive/${bytes}`).write('file', [content]);
      expect(readFileSync(join(real.folder, `cache/archive/${bytes}/file`)).equals(content)).toBe(true);
    }
  });

  test('an interrupted upload removes its parts', async () => {
    const { real, store } = await realStore();
    const hasSent = (action: string) => real.permissions?.allowed.some((one) => one.action === action);
    async function* interrupted() {
      yield randomBytes(6 * MIB);
      await vi.waitUntil(() => hasSent('s3:PutObject'), 20_000);
      throw new Error('The replica has died.');
    }
    await expect(store.write('file', interrupted())).rejects.toThrow();
    await vi.waitUntil(() => hasSent('s3:AbortMultipartUpload') || real.permissions?.denied.length, 20_000);
    expect(await store.list()).toEqual([]);
  });

  test('a missing bucket is an error, but a missing folder is empty', async () => {
    const [{ real, store }, source] = await Promise.all([realStore(), server()]);
    const at = (folder: string) => new RcloneStore(real.socket, folder);
    for (const folder of ['s3:bukcet', 's3:bukcet/redis/cache', 's3:/bukcet/cache'])
      await expect(readCatalog(at(folder), 'shop')).rejects.toThrow('The bucket bukcet does not exist');
    await expect(backUp(source, at('s3:bukcet/cache'))).rejects.toThrow('The bucket bukcet does not exist');
    expect(existsSync(join(real.folder, '../bukcet'))).toBe(false);

    mkdirSync(join(real.folder, 'volume'));
    for (const empty of [store, at('s3:bucket/redis/cache'), at(join(real.folder, 'volume/redis/cache'))])
      expect((await readCatalog(empty, 'shop')).incarnations).toEqual([]);
  });

  test("an upload and a download outlast rclone's own timeouts", async () => {
    // These stand for the defaults of one hour.
    vi.stubEnv('RCLONE_RC_SERVER_READ_TIMEOUT', '300ms');
    vi.stubEnv('RCLONE_RC_SERVER_WRITE_TIMEOUT', '300ms');
    onTestFinished(() => void vi.unstubAllEnvs());
    const { store } = await realStore();
    async function* slowly() {
      yield Buffer.alloc(4 * MIB);
      await sleep(600);
      yield Buffer.alloc(MIB);
    }
    await store.write('file', slowly());
    let bytes = 0;
    const download = await store.read('file');
    await sleep(600);
    for await (const chunk of download) bytes += chunk.length;
    expect(bytes).toBe(5 * MIB);
  });

  test("the dump of a large topology fits into the 10,000 parts of S3's multipart upload", async () => {
    const memory = 100 * 2 ** 30;
    const objects = objectsOf({ memory: Size.gibibytes(100), backup: { schedule: '0 3 * * *', to: 's3:bucket' } });
    const [, command = ''] =
      /"command":(\["\/bin\/sh","[^"]*serve-rclone.sh".*?\])/.exec(JSON.stringify(objects)) ?? [];
    const { real, store } = await realStore({ sidecarArguments: JSON.parse(command).slice(4) });
    await store.write('file', [Buffer.alloc(12 * MIB)]);
    expect(10_000 * Math.max(...(real.permissions?.allowed ?? []).map(({ bytes }) => bytes))).toBeGreaterThan(memory);
  });
});
