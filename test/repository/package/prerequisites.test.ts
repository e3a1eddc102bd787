import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { OLDEST_VERSION } from '../../../src/contract/engine/engine.js';

const SCRIPT = join(import.meta.dirname, '../../../tools/prerequisites.sh');
const TOOLS = ['sh', 'sed', 'head', 'grep', 'cat', 'env', 'chmod', 'touch', 'rm'];

let bin: string;

/** Each test gets a PATH that contains only basic tools and the fakes that the test adds. */
beforeEach(() => {
  bin = mkdtempSync(join(tmpdir(), 'prerequisites-'));
  for (const tool of TOOLS) {
    const path = ['/usr/bin', '/bin'].map((folder) => join(folder, tool)).find((candidate) => existsSync(candidate));
    if (path) symlinkSync(path, join(bin, tool));
  }
  fake('id', 'echo 1000');
});

afterEach(() => rmSync(bin, { recursive: true }));

function fake(name: string, body = ''): void {
  const path = join(bin, name);
  writeFileSync(path, `#!/bin/sh\n${body}\n`);
  chmodSync(path, 0o755);
}

/** Adds a fake sudo that logs its calls and executes only apt-get, so that the test changes nothing on this machine. */
function fakeSudo(): void {
  const log = `echo "sudo $*" >> "${join(bin, 'log')}"`;
  fake('sudo', `shift; [ "$*" = true ] && exit; ${log}; case "$*" in *apt-get*) exec "$@";; esac`);
}

function fakeInstaller(name: string, body: string): void {
  fake(name, `echo "${name} $*" >> "${join(bin, 'log')}"; ${body}`);
}

function run(env: Record<string, string> = {}, args = ['tests']) {
  const { status, stdout, stderr } = spawnSync(join(bin, 'sh'), [SCRIPT, ...args], {
    encoding: 'utf8',
    env: {
      PATH: bin,
      SBIN: bin,
      POLICY_RC_D: join(bin, 'policy'),
      SYSTEM_PYTHON: join(bin, 'no-python'),
      REDIS_MODULES: bin,
      ...env,
    },
  });
  const log = join(bin, 'log');
  return { status, stdout, stderr, calls: existsSync(log) ? readFileSync(log, 'utf8').trim().split('\n') : [] };
}

function installs(program: string): string {
  const path = join(bin, program);
  return `case "$*" in *install*) echo '#!/bin/sh' > '${path}'; chmod 755 '${path}';; esac`;
}

test('does nothing if all prerequisites are installed', () => {
  for (const program of [
    'redis-server',
    'busybox',
    'valkey-server',
    'shellcheck',
    'spin',
    'gcc',
    'strace',
    'haproxy',
    'openssl',
    'nft',
    'prometheus',
    'prometheus-redis-exporter',
    'buildah',
    'chromium',
    // These provide the client libraries.
    'python3',
    'php',
    // This is the Redis module.
    'redisearch.so',
  ])
    fake(program);
  fakeInstaller('apt-get', 'exit 1');
  expect(run({}, ['all'])).toEqual({ status: 0, stdout: '', stderr: '', calls: [] });
});

test('installs redis-server through apt-get, without letting its service start', () => {
  fakeSudo();
  fakeInstaller('apt-get', installs('redis-server'));
  const { status, calls } = run();
  expect(status).toBe(0);
  const install = calls.findIndex((call) => call.startsWith('apt-get') && call.includes('install -y'));
  const forbid = calls.findIndex((call) => call.includes('/policy') && call.includes('exit 101'));
  const allow = calls.findIndex((call) => call.includes('rm -f') && call.includes('/policy'));
  expect(calls[install]).toContain('redis-server');
  expect(forbid < install && install < allow, calls.join('\n')).toBe(true);
});

test('allows services to start again after a failed installation', () => {
  fakeSudo();
  fakeInstaller('apt-get', 'exit 100');
  const { status, stderr, calls } = run();
  expect(status).toBe(1);
  expect(stderr).toContain('brew install redis');
  expect(calls.at(-1)).toContain('rm -f');
});

test('installs redis through brew if apt-get is missing', () => {
  fake('busybox');
  fakeInstaller('brew', installs('redis-server'));
  expect(run()).toMatchObject({ status: 0, calls: ['brew install redis'] });
});

test('fails without permission to install, and prints how to install redis-server', () => {
  fakeInstaller('apt-get', 'exit 1');
  const { status, stderr, calls } = run();
  expect(status).toBe(1);
  expect(stderr).toContain('sudo apt-get install redis-server');
  expect(calls).toEqual([]);
});

test('warns and continues without valkey-server, shellcheck, strace, haproxy, openssl, chromium and clients', () => {
  fake('redis-server');
  const { status, stderr } = run({}, ['all']);
  expect(status).toBe(0);
  expect(stderr).toContain('valkey-server is missing: its tests are skipped');
  expect(stderr).toContain('shellcheck is missing: its tests are skipped');
  expect(stderr).toContain('strace is missing: its tests are skipped');
  expect(stderr).toContain('haproxy is missing: its tests are skipped');
  expect(stderr).toContain('openssl is missing: its tests are skipped');
  expect(stderr).toContain('chromium is missing: its tests are skipped');
  for (const client of ['redisearch', 'redis-py', 'Celery', 'predis', 'phpredis']) {
    expect(stderr).toContain(`${client} is missing: its tests are skipped`);
  }
});

test('with `all`, tries to install the optional tools and continues if that fails', () => {
  fake('redis-server');
  fake('busybox');
  fakeSudo();
  fakeInstaller('apt-get', 'exit 100');
  fakeInstaller('apt-cache', '');
  const { status, calls } = run({}, ['all']);
  expect(status).toBe(0);
  expect(calls.filter((call) => call.startsWith('apt-get') && call.includes('install -y'))).toHaveLength(20);
});

test("with `all`, installs the compiler and the headers that Spin needs for the protocol's model", () => {
  for (const program of ['redis-server', 'spin']) fake(program);
  fakeSudo();
  fakeInstaller('apt-get', '');
  const packages = run({}, ['all']).calls.map((call) => call.split(' ').at(-1));
  expect(packages).toEqual(expect.arrayContaining(['gcc', 'libc6-dev']));
});

describe('an interrupted installation', () => {
  const policy = () => join(bin, 'policy');

  /** Runs the script as root, with an apt-get that records the policy's exit status and then sends the signal. */
  function interrupt(signal: string): void {
    fake('id', 'echo 0');
    fake('apt-get', `case "$*" in *install*) '${policy()}'; echo $? >'${bin}/status'; kill -${signal} $PPID;; esac`);
    expect(run().status).not.toBe(0);
    expect(readFileSync(join(bin, 'status'), 'utf8')).toBe('101\n');
  }

  test.each(['INT', 'TERM', 'HUP'])('leaves no policy-rc.d after SIG%s', (signal) => {
    interrupt(signal);
    expect(existsSync(policy())).toBe(false);
  });

  test('blocks no service after SIGKILL, and the next run removes its policy-rc.d', () => {
    interrupt('KILL');
    expect(spawnSync(policy()).status).toBe(0);
    for (const program of ['redis-server', 'busybox']) fake(program);
    expect(run().status).toBe(0);
    expect(existsSync(policy())).toBe(false);
  });
});

test('leaves an existing policy-rc.d unchanged', () => {
  fakeSudo();
  fakeInstaller('apt-get', installs('redis-server'));
  fake('policy', 'exit 104');
  const { status, calls } = run();
  expect(status).toBe(0);
  expect(calls.join('\n')).not.toContain('/policy');
});

test('does not install test tools for a rehearsal', () => {
  fakeSudo();
  fakeInstaller('apt-get', installs('redis-server'));
  const { status, stderr } = run({}, []);
  expect(status).toBe(0);
  expect(stderr).not.toMatch(/busybox|valkey|shellcheck|strace|haproxy|openssl|chromium/);
});

describe('the engine for npm start', () => {
  const server = (version: string) => `echo 'Server v=${version} sha=00000000:0'`;

  /** Returns the chosen engine, and the packages that were installed for it. */
  function choose(installed: Record<string, string>, packaged: Record<string, string>) {
    for (const [engine, version] of Object.entries(installed)) fake(`${engine}-server`, server(version));
    for (const [engine, version] of Object.entries(packaged)) {
      writeFileSync(join(bin, `${engine}-server.policy`), `  Candidate: ${version}\n`);
      fake(`${engine}-server.package`, server(version.replace(/^\d+:/, '')));
    }
    fakeSudo();
    fake('apt-cache', `cat "${bin}/$2.policy" 2>/dev/null`);
    const unpack = `cat "${bin}/$last.package" >"${bin}/$last"; chmod 755 "${bin}/$last"`;
    fakeInstaller('apt-get', `for last; do :; done; case "$*" in *install*) ${unpack};; esac`);
    const { stdout, calls } = run({}, ['engine']);
    return [stdout.trim(), ...calls.flatMap((call) => /^apt-get .*install .* (\S+)$/.exec(call)?.[1] ?? [])];
  }

  const DEBIAN_12 = { redis: '5:7.0.15-1~deb12u7' };
  const BACKPORTS = { ...DEBIAN_12, valkey: '8.0.1+dfsg1-1~bpo12+1' };
  const UBUNTU_24 = { redis: '5:7.0.15-1build2', valkey: '7.2.7+dfsg1-0ubuntu0.24.04.1' };

  test.each([
    ['the oldest supported Redis', { redis: `${OLDEST_VERSION.redis}.0`, valkey: '9.1.0' }, {}, ['redis']],
    ['a Redis with a two-digit version', { redis: '10.0.0' }, {}, ['redis']],
    ['an installed Valkey', { redis: '7.0.15', valkey: `${OLDEST_VERSION.valkey}.0` }, BACKPORTS, ['valkey']],
    ['a packaged Redis', {}, { redis: '5:8.0.2-3', valkey: '8.1.1+dfsg1-3' }, ['redis', 'redis-server']],
    ['a packaged Valkey', {}, BACKPORTS, ['valkey', 'valkey-server']],
    ['a packaged Valkey, beside an old Redis', { redis: '7.0.15' }, BACKPORTS, ['valkey', 'valkey-server']],
    ['the old Redis, if Valkey is old too', {}, UBUNTU_24, ['redis', 'redis-server']],
    ['an old Redis, instead of upgrading it', { redis: '7.0.15' }, { redis: '5:8.0.2-3' }, ['redis']],
  ])('is %s', (_, installed, packaged, result) => {
    expect(choose(installed, packaged)).toEqual(result);
  });
});
