import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createPlainServer } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import program from 'program:programs/create-secret/main.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { labels, OWNER_KEY } from '../../../../src/contract/names.js';
import { type ApplicationUser, Auth, Tls } from '../../../../src/index.js';
import { type PlainObject, synth } from '../../constructs/synth.js';

/** A request that the fake API server received. */
interface Call {
  readonly url?: string;
  readonly method?: string;
  readonly authorization?: string;
  readonly body: PlainObject;
}

let folder: string;
const calls: Call[] = [];
let answers: Record<string, { status: number; body: string }> = {};

/** A fake Kubernetes API server that responds with the `answers` for each method. */
const api = createServer((request, response) => {
  let text = '';
  request.on('data', (chunk) => {
    text += chunk;
  });
  request.on('end', () => {
    const { url, method, headers } = request;
    const { data = {}, ...body } = JSON.parse(text || '{}');
    const values = Object.fromEntries(Object.entries<string>(data).map(([key, value]) => [key, atob(value)]));
    calls.push({ url, method, authorization: headers.authorization, body: { ...body, values } });
    const answer = answers[`${method} ${url?.split('/').at(-1)}`] ??
      answers[method ?? ''] ?? { status: 405, body: '{}' };
    response.writeHead(answer.status, { 'content-type': 'application/json' }).end(answer.body);
  });
});

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'create-secret-'));
  const key = join(folder, 'key.pem');
  const certificate = join(folder, 'ca.crt');
  execFileSync(
    'openssl',
    [
      ...['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes', '-days', '2'],
      ...['-subj', '/CN=kubernetes', '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', key, '-out', certificate],
    ],
    { stdio: 'ignore' },
  );
  writeFileSync(join(folder, 'token'), 'the-token\n');
  writeFileSync(join(folder, 'create-secret.cjs'), program);
  api.setSecureContext({ key: readFileSync(key), cert: readFileSync(certificate) });
  await new Promise<void>((listening) => {
    api.listen(0, '127.0.0.1', listening);
  });
});

afterAll(() => {
  api.close();
  rmSync(folder, { recursive: true });
});

test('creates the Secret with a random password of the requested length', async () => {
  answers = { POST: { status: 201, body: '{}' } };
  const passwords = [];
  for (let run = 0; run < 2; run++) {
    expect(await runJob()).toMatchObject({
      code: 0,
      output: expect.stringMatching(
        /^\{"time":"\S+","program":"create-secret","event":"created","message":"created the Secret 'cache-auth' in namespace 'caches'"\}\n$/,
      ),
    });
    const call = calls.at(-1);
    expect(call).toMatchObject({
      url: '/api/v1/namespaces/caches/secrets',
      method: 'POST',
      authorization: 'Bearer the-token',
      body: {
        kind: 'Secret',
        metadata: { name: 'cache-auth', labels: { 'app.kubernetes.io/instance': 'cache' } },
        values: { password: expect.stringMatching(/^[\w-]{32}$/) },
      },
    });
    passwords.push(call?.body.values.password);
  }
  expect(passwords[0]).not.toBe(passwords[1]);
});

/** Makes the fake API server report an existing Secret, and forgets the earlier requests. */
function exists(keys: readonly string[], secretLabels?: object, patchStatus = 200): void {
  const data = Object.fromEntries(keys.map((key) => [key, 'b2xk']));
  calls.length = 0;
  answers = {
    POST: { status: 409, body: '{"reason":"AlreadyExists"}' },
    GET: { status: 200, body: JSON.stringify({ metadata: { labels: secretLabels, resourceVersion: '7' }, data }) },
    PATCH: { status: patchStatus, body: '{}' },
  };
}
const patches = () => calls.filter(({ method }) => method === 'PATCH').map(({ body }) => body);
const USERS = ['shop', 'blog'].map((name) => ({ name, keys: [`${name}:*`] }));

test('changes nothing if the Secret has all keys', async () => {
  exists(['password', OWNER_KEY]);
  expect(await runJob()).toMatchObject({ code: 0, output: expect.stringContaining('was left unchanged') });
  expect(patches()).toEqual([]);
});

test.each([
  [['password'], ['shop', 'blog', OWNER_KEY]],
  [['password', 'shop', OWNER_KEY], ['blog']],
])('adds only the missing passwords to its Secret with the keys %j', async (keys, added) => {
  exists(keys, labels('cache', 'secret'));
  expect(await runJob({}, USERS)).toMatchObject({ code: 0 });
  const [patch] = patches();
  expect(Object.keys(patch.values)).toEqual(added);
  expect(patch).toMatchObject({
    metadata: { resourceVersion: '7' },
    values: { blog: expect.stringMatching(/^[\w-]{32}$/) },
  });
});

test('fails, so that it is retried, if the Secret has changed since it was read', async () => {
  exists(['password', OWNER_KEY], undefined, 409);
  expect(await runJob({}, USERS)).toMatchObject({ code: 1, output: expect.stringContaining('HTTP 409') });
});

test.each([undefined, { 'app.kubernetes.io/instance': 'cache' }, labels('other', 'secret')])(
  'does not adopt a Secret with the labels %j',
  async (foreign) => {
    exists(['password'], foreign);
    expect(await runJob()).toMatchObject({ code: 1, output: expect.stringContaining('was not generated for') });
    expect(patches()).toEqual([]);
  },
);

test('the servers cannot start with a Secret that the Job has not marked', () => {
  const { volumes } = synth({ auth: Auth.generated() }).one('StatefulSet').spec.template.spec;
  expect(volumes.find(({ name }: PlainObject) => name === 'auth').secret).toMatchObject({
    optional: false,
    items: [{ key: 'password' }, { key: OWNER_KEY }],
  });
});

test("fails with the API's reason when it is refused, and never prints the password", async () => {
  answers = { POST: { status: 403, body: '{"reason":"Forbidden"}' } };
  const { code, output } = await runJob();
  expect(code).toBe(1);
  expect(output).toContain("refused to create the Secret 'cache-auth' (HTTP 403): Forbidden");
  expect(output).not.toContain(calls.at(-1)?.body.values.password);
});

test('fails if the API server refuses the connection', async () => {
  const { code, output } = await runJob({ KUBERNETES_SERVICE_PORT: '1' });
  expect(code).toBe(1);
  expect(output).toMatch(/ECONNREFUSED/);
});

test("creates a user's Secret only once every pod accepts the user, with its password and the CA", async () => {
  const secret = (data: Record<string, string>) => {
    const encoded = Object.entries(data).map(([key, value]) => [key, btoa(value)]);
    return { status: 200, body: JSON.stringify({ metadata: {}, data: Object.fromEntries(encoded) }) };
  };
  calls.length = 0;
  answers = {
    'GET cache-auth': secret({ password: 'all', shop: 'of shop', blog: 'of blog' }),
    'GET cache-tls': secret({ 'ca.crt': 'the CA', 'tls.key': 'private' }),
    GET: { status: 404, body: '{}' },
    POST: { status: 201, body: '{}' },
  };
  const created = () =>
    calls.filter(({ method }) => method === 'POST').map(({ body }) => [body.metadata.name, body.values]);
  const createdAtPoll: number[] = [];
  const agent = createPlainServer((_, response) => {
    const blog = { state: createdAtPoll.push(created().length) < 3 ? 'missing' : 'stable' };
    response.end(
      JSON.stringify({ version: 1, users: { revision: 'a' }, passwords: { shop: { state: 'stable' }, blog } }),
    );
  });
  await once(agent.listen(0, '127.0.0.1'), 'listening');
  const job = synth({ auth: Auth.generated({ users: USERS }), tls: Tls.fromSecret() })
    .all('Job')
    .find(({ metadata }) => metadata.name.startsWith('cache-user-secrets-'));
  const { value } = job.spec.template.spec.containers[0].env.find(({ name }: PlainObject) => name === 'USER_SECRETS');
  const agents = [{ host: '127.0.0.1', port: (agent.address() as AddressInfo).port }];
  const result = await runJob({ USER_SECRETS: JSON.stringify({ ...JSON.parse(value), agents }) });
  agent.close();

  expect(result).toMatchObject({ code: 0 });
  expect(createdAtPoll).toEqual([0, 1, 1]);
  expect(created()).toEqual([
    ['cache.user.shop', { shop: 'of shop', 'ca.crt': 'the CA', [OWNER_KEY]: 'cache' }],
    ['cache.user.blog', { blog: 'of blog', 'ca.crt': 'the CA', [OWNER_KEY]: 'cache' }],
  ]);
});

/** Runs the program with the environment of the synthesized Job, against the fake API server. */
function runJob(
  overrides: Record<string, string> = {},
  users?: ApplicationUser[],
): Promise<{ code: number | null; output: string }> {
  const job = synth({ auth: Auth.generated({ length: 32, users }), namespace: 'caches' })
    .all('Job')
    .find(({ metadata }) => metadata.name.startsWith('cache-auth-'));
  const [container] = job.spec.template.spec.containers;
  const env = {
    ...Object.fromEntries(container.env.map(({ name, value = 'caches' }: PlainObject) => [name, value])),
    KUBERNETES_SERVICE_HOST: '127.0.0.1',
    KUBERNETES_SERVICE_PORT: String((api.address() as AddressInfo).port),
    ACCOUNT_DIR: folder,
    ...overrides,
  };
  const child = spawn(process.execPath, [join(folder, 'create-secret.cjs')], { env });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk) => {
      output += chunk;
    });
  }
  return new Promise((ended) => child.on('close', (code) => ended({ code, output })));
}
