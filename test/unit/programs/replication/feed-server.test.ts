import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { CertificateAuthority, contentOf } from '../../../../src/cli/rehearse/certificates.js';
import { FeedServer } from '../../../../src/programs/replication/feed-server.js';
import { Connection } from '../../../../src/redis/connection.js';

const files = contentOf(new CertificateAuthority('feed').issue({ names: ['IP:127.0.0.1'] }));
const TLS = { ca: files['ca.crt'], cert: files['tls.crt'], key: files['tls.key'] };

test.each([
  ['without TLS', undefined],
  ['with TLS', TLS],
])('connections that never log in neither lock out nor disconnect a client with the password, %s', async (_, tls) => {
  const options = { host: '127.0.0.1', password: 'secret', tls };
  const server = await FeedServer.listen({ ...options, port: 0 });
  onTestFinished(() => server.close());
  const ping = (client: Connection) => client.send(['PING'], 10_000);
  const earlier = Connection.open({ ...options, port: server.port });
  await ping(earlier);
  for (let count = 0; count < 100; count++) {
    const idle = connect(server.port, options.host).on('error', () => {});
    onTestFinished(() => void idle.destroy());
    await once(idle, 'connect');
  }
  const later = Connection.open({ ...options, port: server.port });
  for (const client of [later, earlier]) expect(await ping(client)).toEqual({ kind: 'reply', reply: 'PONG' });
});
