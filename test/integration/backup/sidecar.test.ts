import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { RcloneStore } from '../../../src/programs/backup/store.js';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';
import { removeFolder } from '../../support/remove-folder.js';
import { hasRclone, RCLONE, startSidecar } from './real-store.js';

/** The listening TCP sockets of a process. */
function tcpListeners(pid: number | undefined): string[] {
  const descriptors = readdirSync(`/proc/${pid}/fd`).map((fd) => readlinkSync(`/proc/${pid}/fd/${fd}`));
  const rows = ['tcp', 'tcp6'].flatMap((table) => readFileSync(`/proc/net/${table}`, 'utf8').split('\n'));
  const listening = rows.map((row) => row.trim().split(/\s+/)).filter((columns) => columns[3] === '0A');
  return listening.flatMap((columns) => (descriptors.includes(`socket:[${columns[9]}]`) ? (columns[1] ?? []) : []));
}

test.skipIf(!hasRclone)('the sidecar trusts a private CA, and listens on no port (rclone)', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'sidecar-'));
  onTestFinished(() => removeFolder(folder));
  const [certificate, key, socket] = ['bucket.crt', 'bucket.key', 'socket'].map((name) => join(folder, name)) as [
    string,
    string,
    string,
  ];
  const subject = ['-subj', '/CN=bucket', '-addext', 'subjectAltName=IP:127.0.0.1'];
  execFileSync(
    'openssl',
    ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-keyout', key, '-out', certificate, ...subject],
    { stdio: 'ignore' },
  );
  mkdirSync(join(folder, 'data', 'bucket'), { recursive: true });
  const address = `127.0.0.1:${await freePort()}`;
  const serve = ['serve', 's3', '--addr', address, '--cert', certificate, '--key', key, join(folder, 'data')];
  const bucket = own(spawn(RCLONE, serve, { stdio: 'ignore' }));
  onTestFinished(() => void bucket.kill('SIGKILL'));
  writeFileSync(join(folder, 'rclone.conf'), `[s3]\ntype = s3\nprovider = Rclone\nendpoint = https://${address}\n`);
  vi.stubEnv('RCLONE_LOW_LEVEL_RETRIES', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const store = new RcloneStore(socket, 's3:bucket');

  const untrusting = startSidecar(socket, folder);
  await vi.waitFor(() => expect(store.list()).rejects.toThrow("Add the CA to rclone's Secret"), {
    timeout: 30_000,
    interval: 200,
  });
  // The socket stays behind, as it does when a container is killed.
  untrusting.kill('SIGKILL');
  await once(untrusting, 'exit');

  copyFileSync(certificate, join(folder, 'ca.crt'));
  const trusting = startSidecar(socket, folder);
  onTestFinished(() => void trusting.kill('SIGKILL'));
  await store.ready();
  await store.write('file', [Buffer.from('content')]);
  expect(readFileSync(join(folder, 'data', 'bucket', 'file'), 'utf8')).toBe('content');
  expect([tcpListeners(bucket.pid).length, tcpListeners(trusting.pid)]).toEqual([1, []]);
});
