// @module-tag long

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { Auth } from '../../../src/constructs/auth/auth.js';
import { Tls } from '../../../src/constructs/tls/tls.js';
import { Engine } from '../../../src/contract/engine/engine.js';
import { derivedPassword } from '../../../src/redis/internal-users.js';
import { hasEngine } from '../../support/agent/engine.js';
import { hasOpenssl } from '../../support/openssl.js';
import { untilLogged } from './support/agent.js';
import { canExport, RehearsedExporter } from './support/exporter.js';
import { NEW, startWithOld } from './support/passwords.js';
import { objectsOf } from './support/rehearsed.js';
import { startWithUsers, USERS } from './support/users.js';
import { forget, refusedIn } from './support/users-guarantees.js';

const METRICS = { metrics: { exporter: true } };
const fileOf = (rehearsal: Rehearsal, pod: string) =>
  rehearsal.container(pod, 'agent').plan.env.EXPORTER_PASSWORDS ?? '';
const mapOf = (rehearsal: Rehearsal, pod: string) =>
  JSON.parse(readFileSync(fileOf(rehearsal, pod), 'utf8')) as Record<string, string>;

async function change(rehearsal: Rehearsal): Promise<void> {
  rehearsal.changePassword(NEW);
  for (const pod of rehearsal.servers) rehearsal.refreshSecret(pod);
  await untilLogged(rehearsal, 'password-used by=server,sentinel');
}

it("the exporter's password file has the pod's current password, before and after a rotation", async () => {
  const { rehearsal } = await startWithOld(METRICS);
  expect(rehearsal.notes).toContain('the exporters are not run');
  const { serverPort, sentinelPort } = rehearsal.endpoints;
  for (const [password, becomes] of [
    [rehearsal.endpoints.internalPassword, async () => {}],
    [NEW, change],
  ] as const) {
    await becomes(rehearsal);
    const derived = derivedPassword(password, 'exporter');
    for (const pod of rehearsal.servers) {
      const address = rehearsal.endpoints.addressOf(pod);
      const expected = {
        [`redis://exporter@${address}:${serverPort}`]: derived,
        [`redis://exporter@${address}:${sentinelPort}`]: derived,
      };
      const isSo = () => JSON.stringify(mapOf(rehearsal, pod)) === JSON.stringify(expected);
      await rehearsal.until(isSo, `the file of ${pod} holds another password`);
    }
  }
}, 90_000);

it.skipIf(!canExport)(
  'redis_exporter reads the password file, lists no keys, and reloads the file after a rotation',
  async () => {
    const { rehearsal, master } = await startWithOld(METRICS);
    const exporter = new RehearsedExporter(rehearsal, objectsOf(METRICS), master);
    const pages = [undefined, exporter.sentinelPage()];
    for (const page of pages) await rehearsal.until(() => exporter.isUp(page), `${page ?? 'its server'} is not up`);
    await rehearsal.view.redis(master, 'SET', 'session:private', '1');
    const target = `/scrape?target=redis://${rehearsal.endpoints.addressOf(master)}:${rehearsal.endpoints.serverPort}`;
    for (const query of ['check-keys=*', 'check-keys=db0%3Dsession:*', 'check-single-keys=session:private']) {
      const page = await exporter.read(`${target}&${query}`);
      expect(page).toMatch(/^redis_up 1$/m);
      expect(page, query).not.toMatch(/session:private.* [1-9]/);
    }
    // The old password works until the pods are restarted, so a successful scrape does not prove a reload.
    const timesRead = () => exporter.log.split('Loaded 2 entries').length - 1;
    const before = timesRead();
    await change(rehearsal);
    await rehearsal.until(() => timesRead() > before, 'the file is not read again');
    for (const page of pages) expect(await exporter.isUp(page)).toBe(true);
  },
  90_000,
);

it.skipIf(!canExport || !hasOpenssl()).each([Engine.redis(), ...(hasEngine('valkey') ? [Engine.valkey()] : [])])(
  'redis_exporter works with $kind, TLS and a least-privilege user, also after a certificate renewal',
  async (engine) => {
    const props = { ...METRICS, engine, tls: Tls.fromSecret(undefined, { clients: 'required' as const }) };
    const { rehearsal, master } = await startWithUsers(props);
    await forget(rehearsal);
    const exporter = new RehearsedExporter(
      rehearsal,
      objectsOf({ auth: Auth.fromSecret(undefined, { users: USERS }), verification: true, ...props }),
      master,
    );
    const pages = [undefined, exporter.sentinelPage('rediss')];
    const allUp = async () => {
      for (const page of pages)
        await rehearsal.until(
          () => exporter.isUp(page),
          () => `${page ?? 'its server'}: ${exporter.log}`,
        );
    };
    await allUp();
    const told = await exporter.read();
    for (const name of [
      'redis_connected_slaves',
      'redis_memory_used_bytes',
      'redis_slowlog_length',
      'redis_commands_total',
    ]) {
      expect(told).toMatch(new RegExp(`^${name}(\\{.*\\})? `, 'm'));
    }
    expect(await exporter.read(pages[1])).toMatch(/^redis_sentinel_masters 1$/m);
    rehearsal.renewCertificate();
    for (const pod of rehearsal.pods) rehearsal.refreshSecret(pod);
    await untilLogged(rehearsal, 'certificate-in-use', rehearsal.pods, 90_000);
    await allUp();
    // Any command that the exporter's user may not run would appear in the ACL log.
    expect(await refusedIn(rehearsal)).toEqual([]);
  },
  180_000,
);
