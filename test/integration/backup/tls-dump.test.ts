import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { CertificateAuthority } from '../../../src/cli/rehearse/certificates.js';
import { SourceLink } from '../../../src/programs/replication/source-link.js';
import { temporary } from '../../support/agent/engine.js';
import { freePort } from '../../support/free-port.js';
import { hasOpenssl } from '../../support/openssl.js';
import { type Program, RELAYED_PROGRAMS } from '../mover/support/plain-server.js';
import { server } from './servers.js';

/** Starts a server with this many keys of 100 bytes, and requests its dump over TLS. */
async function requestDump(program: Program, keys: number) {
  const [folder, port] = [temporary(), await freePort()];
  const { ca, certificate: cert, key } = new CertificateAuthority().issue({ names: ['IP:127.0.0.1'] });
  const tls = { ca, cert, key };
  const files = Object.entries({ 'ca-cert': ca, cert, key }).flatMap(([name, pem]) => {
    writeFileSync(join(folder, name), pem);
    return [`--tls-${name}-file`, join(folder, name)];
  });
  const sync = ['--repl-diskless-sync', 'yes', '--repl-diskless-sync-delay', '0', '--rdbcompression', 'no'];
  const source = await server(program, { config: ['--tls-port', `${port}`, ...files, ...sync] });
  await source.ask('EVAL', "for i = 1, ARGV[1] do redis.call('SET', i, string.rep('x', 100)) end", '0', `${keys}`);
  const link = await SourceLink.open({ ...source.endpoint, port, tls }, { dumpOnly: true });
  onTestFinished(() => link.close());
  return { source, link };
}

// Redis 8 writes the dump from its child process. The parent then ends TLS with an outdated state, which is a read error.
describe.runIf(hasOpenssl()).for(RELAYED_PROGRAMS)('a dump from $name over TLS', (program) => {
  it.for([1, 100, 3000])('with %i keys is whole if the server closes before it is read', async (keys) => {
    const { link } = await requestDump(program, keys);
    async function* slowly() {
      await sleep(400);
      for await (const chunk of link.dump()) yield await sleep(100, chunk);
    }
    const dump = await buffer(slowly());
    expect(dump.toString('latin1').split('x'.repeat(100))).toHaveLength(keys + 1);
    expect(dump.at(-9)).toBe(0xff);
  });

  it('fails if the server stops before the end', async () => {
    const { source, link } = await requestDump(program, 300_000);
    await source.ask('CLIENT', 'KILL', 'TYPE', 'replica');
    await expect(buffer(link.dump())).rejects.toThrow('127.0.0.1');
  });
});
