import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { CertificateAuthority, contentOf } from '../../../../src/cli/rehearse/certificates.js';
import { readSettings } from '../../../../src/programs/bridge/settings.js';
import { FeedServer } from '../../../../src/programs/replication/feed-server.js';
import { PolledConnection } from '../../../../src/redis/polled-connection.js';
import { freePort } from '../../../support/free-port.js';

const FILES = {
  ...contentOf(new CertificateAuthority('sites').issue({ names: ['DNS:cache-bridge'] })),
  password: 'a',
  other: 'b',
};

/** Connects a bridge to its own port, which requires TLS and a client certificate. */
async function connection(changes: (folder: string) => Record<string, string> = () => ({})): Promise<PolledConnection> {
  const folder = mkdtempSync(join(tmpdir(), 'bridge-'));
  for (const [name, content] of Object.entries(FILES)) writeFileSync(join(folder, name), content);
  const port = `${await freePort()}`;
  const { listener, peer } = readSettings({
    ...Object.fromEntries(['PORT', 'AGENT_PORT', 'FEED_PORT', 'BRIDGE_PORT'].map((name) => [name, port])),
    POD_IP: '127.0.0.1',
    SOCKET: join(folder, 'socket'),
    REQUIRE_CLIENT_CERTIFICATE: 'yes',
    TOPOLOGY_SERVERS: 'cache-0',
    TOPOLOGY_PASSWORD_FILE: join(folder, 'password'),
    TOPOLOGY_TLS_DIR: folder,
    EXTERNAL_SERVER: `127.0.0.1:${port}`,
    EXTERNAL_PASSWORD_FILE: join(folder, 'password'),
    EXTERNAL_TLS_DIR: folder,
    EXTERNAL_TLS_CLIENT: 'yes',
    EXTERNAL_TLS_NAME: 'cache-bridge',
    ...changes(folder),
  }).bridge;
  const server = await FeedServer.listen({ ...listener, host: '127.0.0.1', queries: { SITE: async () => 'status' } });
  const polled = new PolledConnection(peer, 10_000);
  onTestFinished(() => {
    polled.close();
    server.close();
    rmSync(folder, { recursive: true });
  });
  return polled;
}

test("the other site can poll over TLS for longer than the handshake's size limit", async () => {
  const polled = await connection();
  for (let count = 0; count < 1300; count++) expect(await polled.ask('SITE')).toBe('status');
});

test.each<[string, (folder: string) => Record<string, string>, RegExp]>([
  ['a wrong password', (folder) => ({ EXTERNAL_PASSWORD_FILE: join(folder, 'other') }), /WRONGPASS/],
  ['no password', () => ({ EXTERNAL_PASSWORD_FILE: 'none' }), /NOAUTH/],
  ['no client certificate', () => ({ EXTERNAL_TLS_CLIENT: 'no' }), /certificate|closed/],
  ['another name in the certificate', () => ({ EXTERNAL_TLS_NAME: 'other' }), /altnames/],
])('with %s, the other site gets no status', async (_, changes, message) => {
  await expect((await connection(changes)).ask('SITE')).rejects.toThrow(message);
});
