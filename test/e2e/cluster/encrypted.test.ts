import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { within } from './support/environment.js';
import { type MasterFault, POD_DELETED, SIGKILL, TIMES, underLoad } from './support/faults.js';
import { START_LIMIT } from './support/start.js';
import { synthesized } from './support/synth.js';
import { Pending, until } from './support/wait.js';

let encrypted: Deployment;

beforeAll(async () => {
  encrypted = await Deployment.create(await synthesized('encrypted.yaml'), 'encrypted');
});

afterAll(() => encrypted?.delete());

describe('a topology with TLS', () => {
  it('starts and passes the verification with hostnames', () =>
    withDiagnostics([encrypted], async () => {
      await encrypted.apply();
      await encrypted.ready(START_LIMIT);
      await encrypted.verified(START_LIMIT);
      await encrypted.client.start();
      await encrypted.healthy(30);
    }));

  it('recovers from a killed master within 0.6 s, and loses no write', () =>
    withDiagnostics([encrypted], async () => {
      const limit = within(600);
      const { report } = await underLoad(encrypted, SIGKILL, { times: TIMES, limit });
      expect(report.lost).toEqual([]);
    }));

  it("switches over within 0.3 s and loses no write when the master's pod is deleted", () =>
    withDiagnostics([encrypted], async () => {
      const limit = within(300);
      const { report } = await underLoad(encrypted, POD_DELETED, { times: TIMES, limit });
      expect(report.lost).toEqual([]);
    }));

  // This test also depends on the disk, because `durable` calls fsync before each reply. A renewal restarts every
  // Sentinel, and containerd syncs the node's whole file system when a container exits. If the volumes share a slow
  // disk with the node, compare a gap with `aof-fsync-always` in the master's LATENCY LATEST.
  it('loads a renewed certificate without interrupting clients', { tags: 'long' }, () =>
    withDiagnostics([encrypted], async () => {
      const limit = within(100);
      const { report } = await underLoad(encrypted, RENEWED, { limit });
      expect(report.lost).toEqual([]);
      expect(report.unknown).toBe(0);
    }),
  );
});

const RENEWED: MasterFault = {
  name: 'certificate renewed',
  inject: async (_, deployment) => {
    await deployment.issueCertificate();
    await deployment.hurryKubelets();
    await until('the new certificate in use', 300, async () => {
      const missing: string[] = [];
      for (const pod of deployment.manifest.serverNames) {
        const log = await deployment.kubectl.run(['logs', pod, '-c', 'agent', '--tail=-1']);
        const [, id = 'none'] = /certificate-renewed id=(\w+)/.exec(log) ?? [];
        if (!log.includes(`certificate-in-use id=${id}`)) missing.push(pod);
      }
      return missing.length === 0 ? true : new Pending(`missing in ${missing.join(' ')}`);
    });
  },
};
