// @module-tag long
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Tls } from '../../../src/index.js';
import { hasOpenssl } from '../../support/openssl.js';
import { healthyRehearsal, rehearsed } from './support/rehearsed.js';

function logs(rehearsal: Rehearsal): string {
  return rehearsal.pods.map((pod) => rehearsal.log(pod, 'agent')).join('\n');
}

describe.skipIf(!hasOpenssl())('a topology with TLS (needs openssl)', () => {
  it('rejects an invalid certificate without killing a server or failing over', async () => {
    const { rehearsal, master } = await healthyRehearsal({ tls: Tls.fromSecret() });
    const [pod = ''] = rehearsal.servers.filter((one) => one !== master);
    // Give one pod a certificate of another topology.
    const stranger = await healthyStranger();
    for (const file of ['tls.crt', 'tls.key', 'ca.crt']) {
      cpSync(join(stranger, file), join(rehearsal.folder, pod, 'volumes/tls', file), { force: true });
    }
    await rehearsal.until(
      () => /certificate-ignored .*does not include this pod's host name/.test(rehearsal.log(pod, 'agent')),
      'was taken',
      {
        timeoutMs: 30_000,
      },
    );
    rehearsal.signalAgent(pod, 'SIGKILL');
    await rehearsal.until(
      () => /error tls: .*does not include this pod's host name/.test(rehearsal.log(pod, 'agent')),
      'was taken',
    );
    await new Promise((resolve) => setTimeout(resolve, 8000));
    expect(await rehearsal.view.master()).toBe(master);
    expect(rehearsal.pods.map((each) => rehearsal.container(each, 'redis').restarts)).toEqual([0, 0, 0]);
    expect(logs(rehearsal)).not.toMatch(/server-killed|failover-completed |demote/);
  });

  it('keeps its data when it is stopped without TLS and started with TLS', async () => {
    const { rehearsal: plain, master } = await healthyRehearsal();
    await plain.view.redis(master, 'SET', 'before', 'kept');
    for (const pod of plain.pods) await plain.deletePod(pod);
    const secure = await rehearsed({ tls: Tls.fromSecret() });
    for (const pod of secure.pods) {
      const data = (of: Rehearsal) => join(of.folder, pod, 'volumes/data');
      cpSync(data(plain), data(secure), { recursive: true });
    }
    secure.start();
    const now = await secure.healthy();
    expect(await secure.view.redis(now, 'GET', 'before')).toBe('kept');
  });
});

/** Returns the folder with another topology's TLS files. */
async function healthyStranger(): Promise<string> {
  const other = await rehearsed({ tls: Tls.fromSecret() });
  other.start([other.servers[0] as string]);
  return join(other.folder, other.servers[0] as string, 'volumes/tls');
}
