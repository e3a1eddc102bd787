// @module-tag long

import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { Duration, Size } from 'cdk8s';
import { describe, expect, it } from 'vitest';
import { CertificateAuthority } from '../../../src/cli/rehearse/certificates.js';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Persistence } from '../../../src/constructs/kube/persistence.js';
import { Profile } from '../../../src/constructs/server/profile.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { Tls } from '../../../src/index.js';
import { hasOpenssl } from '../../support/openssl.js';
import { SCRAPED } from '../../unit/constructs/scraped.js';
import type { PlainObject } from '../../unit/constructs/synth.js';
import { misdirectSentinel } from './support/misdirect.js';
import { PROMETHEUS, RehearsedPrometheus } from './support/prometheus.js';
import { hasHaproxy, RehearsedProxy } from './support/proxy.js';
import { healthyRehearsal, objectsOf, rehearsed } from './support/rehearsed.js';
import { canMount, mountSmall, onVolume } from './support/volume.js';

const WATCHED: RedisSentinelProps = {
  namespace: 'shop',
  profile: Profile.DURABLE,
  memory: Size.mebibytes(128),
  network: SCRAPED,
  metrics: { monitor: { kind: 'PodMonitor', interval: Duration.seconds(30) }, rules: true },
};
/** The agent and the gateway of each pod. */
const TARGETS = 6;

/** Waits for an alert to fire, removes its cause with `end`, and waits for it to resolve. */
async function firesFor(prometheus: RehearsedPrometheus, rehearsal: Rehearsal, alert: string, end: () => unknown) {
  await prometheus.fire(alert);
  await end();
  const over = async () => !(await prometheus.firing()).includes(alert);
  await rehearsal.until(over, `${alert} does not end`, { everyMs: 200 });
}

describe.runIf(PROMETHEUS)(
  'a real Prometheus fires no alert while healthy, and the right alert when',
  { timeout: 150_000 },
  () => {
    it.skipIf(!hasHaproxy)('the proxies have no master', async () => {
      const props = { ...WATCHED, access: { master: true } };
      const { rehearsal, master } = await healthyRehearsal(props);
      const objects = objectsOf(props);
      const proxy = await RehearsedProxy.of(objects, rehearsal);
      proxy.start();
      const led = async () => (await proxy.states('master'))[master] === 'UP';
      await rehearsal.until(led, 'the proxy does not know the master');
      const prometheus = new RehearsedPrometheus(rehearsal, objects as PlainObject[], proxy);
      await rehearsal.until(async () => (await prometheus.query('up == 1')).length === TARGETS + 1, 'not all are read');
      expect(await prometheus.firing('1m')).toEqual([]);

      // The proxy reaches no agent, but the servers keep running.
      for (const pod of rehearsal.pods) rehearsal.signalAgent(pod, 'SIGSTOP');
      await firesFor(prometheus, rehearsal, 'ProxyWithoutMaster', () => {
        for (const pod of rehearsal.pods) rehearsal.signalAgent(pod, 'SIGCONT');
      });
    });

    it("the Sentinels disagree while the master's agent is stopped", async () => {
      const { rehearsal, master } = await healthyRehearsal(WATCHED);
      const prometheus = await reading(rehearsal, WATCHED);
      const { endpoints, view } = rehearsal;
      const [other = '', wrong = ''] = rehearsal.servers.filter((pod) => pod !== master);
      // The agent would repair the disagreement.
      rehearsal.signalAgent(master, 'SIGSTOP');
      await misdirectSentinel(rehearsal, wrong, master, other);
      // Repair the Sentinel as the runbook describes.
      await firesFor(prometheus, rehearsal, 'SentinelsDisagree', async () => {
        await view.sentinel(wrong, 'SENTINEL', 'REMOVE', 'mymaster');
        await view.sentinel(
          wrong,
          'SENTINEL',
          'MONITOR',
          'mymaster',
          endpoints.addressOf(master),
          `${endpoints.redisPort}`,
          '2',
        );
        await view.sentinel(wrong, 'SHUTDOWN').catch(() => {});
      });
      rehearsal.signalAgent(master, 'SIGCONT');
      await rehearsal.healthy();
    });

    it('a server can write neither its append-only file nor a snapshot', async () => {
      const props: RedisSentinelProps = {
        ...WATCHED,
        persistence: Persistence.of({ appendOnly: {}, snapshots: {} }),
      };
      const { rehearsal, master } = await healthyRehearsal(props);
      const prometheus = await reading(rehearsal, props);
      const [pod = ''] = rehearsal.servers.filter((name) => name !== master);
      const folder = onVolume(rehearsal, pod, 'redis/appendonlydir');
      const snapshot = onVolume(rehearsal, pod, 'redis/dump.rdb');

      renameSync(folder, `${folder}.away`);
      writeFileSync(folder, 'a file in the place of the folder');
      await rehearsal.view.redis(pod, 'BGREWRITEAOF').catch(() => {});
      await firesFor(prometheus, rehearsal, 'AppendOnlyFails', async () => {
        rmSync(folder);
        renameSync(`${folder}.away`, folder);
        await rehearsal.view.redis(pod, 'BGREWRITEAOF');
      });

      if (existsSync(snapshot)) rmSync(snapshot);
      mkdirSync(snapshot);
      await rehearsal.view.redis(pod, 'BGSAVE');
      await rehearsal.until(
        async () => /^rdb_last_bgsave_status:err/m.test(String(await rehearsal.view.redis(pod, 'INFO', 'persistence'))),
        `the snapshot of ${pod} fails`,
      );
      // The replica keeps replicating and appending to its AOF although snapshots fail.
      await rehearsal.view.redis(master, 'SET', 'written', 'after the snapshot had failed');
      await firesFor(prometheus, rehearsal, 'SnapshotsFail', async () => {
        rmSync(snapshot, { recursive: true });
        await rehearsal.view.redis(pod, 'BGSAVE');
      });
      await rehearsal.healthy();
    });

    it.skipIf(!canMount())('a volume fills up (needs permission to mount)', async () => {
      const rehearsal = await rehearsed(WATCHED);
      const [pod = ''] = rehearsal.servers;
      mountSmall(onVolume(rehearsal, pod), '64m');
      rehearsal.start();
      await rehearsal.healthy();
      const prometheus = await reading(rehearsal, WATCHED);
      const fill = onVolume(rehearsal, pod, 'left-behind');
      writeFileSync(fill, Buffer.alloc(57 << 20));
      await firesFor(prometheus, rehearsal, 'VolumeFilling', () => rmSync(fill));
    });

    it.skipIf(!hasOpenssl())('the certificate expires soon, or the certificate in the Secret is invalid', async () => {
      const props = { ...WATCHED, tls: Tls.fromSecret() };
      const { rehearsal } = await healthyRehearsal(props);
      const prometheus = await reading(rehearsal, props);
      const renewed = (...how: Parameters<Rehearsal['renewCertificate']>) => {
        rehearsal.renewCertificate(...how);
        for (const pod of rehearsal.pods) rehearsal.refreshSecret(pod);
      };
      const own = [rehearsal.authority] as const;

      renewed(new CertificateAuthority('another'), own);
      await firesFor(prometheus, rehearsal, 'CertificateIgnored', () => renewed());

      renewed(...own, own, 13);
      await firesFor(prometheus, rehearsal, 'CertificateExpiring', () => renewed());
      await rehearsal.healthy();
    });
  },
);

/** Starts Prometheus, waits until all targets are up, and expects no alert. */
async function reading(rehearsal: Rehearsal, props: RedisSentinelProps) {
  const prometheus = new RehearsedPrometheus(rehearsal, objectsOf(props) as PlainObject[]);
  const all = async () => (await prometheus.query('up == 1')).length === TARGETS;
  await rehearsal.until(all, 'not all are read', { everyMs: 200 });
  expect(await prometheus.firing('1m')).toEqual([]);
  return prometheus;
}
