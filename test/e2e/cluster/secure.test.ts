import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { exporterTarget } from '../../../src/constructs/metrics/exporter-container.js';
import { clientLabels } from '../../../src/contract/names.js';
import { EXPORTER_PORT, MEMBER_SENTINEL_PORT } from '../../../src/contract/ports.js';
import { encode } from '../../../src/redis/encode.js';
import { REFUSED_BY_SENTINELS, REFUSED_BY_SERVERS } from '../../integration/topology/support/users-refused.js';
import { admitApiServer } from './support/api-server.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { Shell } from './support/documented.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { START_LIMIT } from './support/start.js';
import { Pending, until } from './support/wait.js';

const INTRUDER = readFileSync(join(import.meta.dirname, 'support/intruder.cjs'), 'utf8');
const APPLICATION = 'an-application';

it('dist/secure starts and passes the verification with hostnames and an ACL user', async () => {
  const secret = { password: 'the-topology', shop: APPLICATION };
  const withUsers = await Deployment.create(RenderedTopology.of('secure'), 'secure', { secret });
  onTestFinished(() => withUsers.delete());
  await withDiagnostics([withUsers], async () => {
    await withUsers.apply();
    await admitApiServer(withUsers.kubectl, EXPORTER_PORT);
    await withUsers.ready(START_LIMIT);
    await withUsers.verified(START_LIMIT);
    await tellsOf(withUsers);
    await expectCliLogsIn(withUsers);
    await refusesWhoMayNot(withUsers);
  });
});

/** Expects `cdkrs cli` to connect to the master and to a Sentinel with TLS, as the requested user. */
async function expectCliLogsIn({ kubectl }: Deployment): Promise<void> {
  const shell = new Shell(kubectl.namespace, {});
  expect(await shell.must('cdkrs cli secure --user shop -- SET shop:cli 1')).toContain('OK');
  expect((await shell.run('cdkrs cli secure --user shop -- SET other 1')).code).toBe(1);
  expect(await shell.must('cdkrs cli secure --sentinel -- SENTINEL MASTERS')).toContain('mymaster');
}

/**
 * Expects each exporter to serve server and Sentinel metrics. The exporters connect with TLS and their own ACL user.
 */
async function tellsOf({ kubectl, manifest }: Deployment): Promise<void> {
  for (const pod of manifest.serverNames) {
    const read = (page: string) =>
      kubectl.run([
        'get',
        '--raw',
        `/api/v1/namespaces/${kubectl.namespace}/pods/${pod}:${EXPORTER_PORT}/proxy${page}`,
      ]);
    const told = await read('/metrics');
    for (const line of [/^redis_up 1$/m, /^redis_memory_used_bytes /m, /^redis_slowlog_length /m])
      expect(told).toMatch(line);
    expect(await read(`/scrape?target=${exporterTarget(MEMBER_SENTINEL_PORT, true)}`)).toMatch(
      /^redis_sentinel_masters 1$/m,
    );
  }
}

/** Expects that access is denied without TLS, a password, the required permissions or the client label. */
async function refusesWhoMayNot(topology: Deployment): Promise<void> {
  const { kubectl, client, manifest } = topology;
  const server = manifest.serverNames[0] as string;
  const { podIP } = (await topology.pod(server)).status;
  await client.start();
  const attempt = (port: number, trust: string, lines: readonly string[] = [], host = server) => {
    const args = [host, String(port), trust, lines.map((line) => encode(line.split(' '))).join('')];
    return kubectl.exec(client.name, 'load', ['node', '-', ...args], { stdin: INTRUDER });
  };
  const trusted = '/tls/ca.crt';
  expect(await attempt(6379, 'plain', ['PING']), 'without TLS').not.toContain('PONG');
  expect(await attempt(6379, 'none', ['PING']), 'with another CA').toMatch(/^error .*(CERT|SIGN)/);
  expect(await attempt(6379, trusted, ['PING', 'GET shop:a', 'CONFIG GET *']), 'without a password').toBe(
    `open\n${'-NOAUTH Authentication required.\r\n'.repeat(3)}`,
  );
  for (const [port, all] of [
    [6379, REFUSED_BY_SERVERS],
    [26379, REFUSED_BY_SENTINELS],
  ] as const) {
    const { commands } = all.find(({ who }) => who === 'shop') as { commands: readonly string[] };
    const [state, login, ...answers] = (await attempt(port, trusted, [`AUTH shop ${APPLICATION}`, ...commands]))
      .trimEnd()
      .split(/\r?\n/);
    expect([state, login], `${port}`).toEqual(['open', '+OK']);
    expect(answers).toHaveLength(commands.length);
    for (const [index, answer] of answers.entries()) {
      // A denial inside a script is a script error, and some commands are disabled for all users.
      expect(answer, commands[index]).toMatch(
        /^-(NOPERM|ERR .*(?:NOPERM|ACL|permissions)|ERR (?:DEBUG|MODULE) command not allowed)/,
      );
    }
  }
  expect(await attempt(8379, 'plain', [], podIP), "the agent's port").toBe('silent\n');
  await kubectl.run(['label', 'pod', client.name, ...Object.keys(clientLabels(manifest.name)).map((key) => `${key}-`)]);
  for (const port of [6379, 26379, 8379]) {
    await until(`port ${port} closed to a pod without the label`, 10, async () => {
      const came = await attempt(port, 'plain', [], podIP);
      return came === 'silent\n' ? true : new Pending(came);
    });
  }
}
