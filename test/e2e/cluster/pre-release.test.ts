// @module-tag long
// Follows the steps for cbd060ea in docs/upgrading.md.
import { execSync } from 'node:child_process';
import { beforeAll, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { clientLabels } from '../../../src/contract/names.js';
import { example } from '../../repository/docs/support/examples.js';
import { buildCommit } from '../../support/checkout.js';
import { inPod, startRedis, workspace } from './examples/support.js';
import { resultsFolder } from './support/environment.js';
import { provideImages } from './support/images.js';

const PRE_RELEASE = 'cbd060ea933b2ca519a56b3d529d823d44c631f5';
const USERS = { generated: {}, users: [{ name: 'shop', keys: ['shop:*'] }] };
const TOPOLOGY = { memory: '256Mi', auth: { generated: {} }, verification: true, access: { master: true } };
/** The page's commands are for a cdk8s app. docs/day-2.md gives these forms for a topology file. */
const FOR_FILES = { 'npx cdk8s synth': 'cdkrs synth', 'dist/': 'dist/production' };

let oldCli: string;

beforeAll(async () => {
  oldCli = `node ${buildCommit(PRE_RELEASE, resultsFolder())}/build/main.js`;
  const manifests = execSync(`${oldCli} synth - --stdout`, {
    input: stringify({ ...TOPOLOGY, name: 'old' }),
    maxBuffer: 2 ** 26,
  });
  await provideImages(String(manifests).match(/(?<=image: )\S+/g) ?? []);
});

/** Deploys a topology with the pre-release, and an application that keeps the password from its start. */
async function deployOld(purpose: string, keys: object, user = 'default') {
  const { topology, shell } = await workspace(`upgrade-${purpose}`, 'name: production\naccess: { master: true }');
  const edit = (changes: object) =>
    shell.write({ 'charts/production.yaml': stringify({ ...TOPOLOGY, ...keys, ...changes }) });
  edit({});
  await shell.must(`kubectl delete secret --all && ${oldCli} synth && kubectl apply -f dist/production`);
  await shell.until(`${oldCli} status production`, /^production: healthy/);
  await startRedis(topology.kubectl, 'shop', 'production-auth');
  const [label] = Object.entries(clientLabels('production'));
  await shell.must(`kubectl label pod -l app=shop ${label?.join('=')}`);
  const key = user === 'default' ? 'password' : user;
  const password = await shell.must(
    `kubectl get secret production-auth -o go-template='{{.data.${key} | base64decode}}'`,
  );
  const cli = `timeout 10 redis-cli -e -h production-master --user ${user} --pass ${password} --no-auth-warning`;
  const stop = async () => {
    edit({ stopped: true });
    await shell.must(
      example('docs/upgrading.md', 'wait --for=delete', { ...FOR_FILES, 'cdkrs synth': `${oldCli} synth` }),
    );
  };
  const start = async (profile?: string) => {
    edit({ profile });
    await shell.must(example('docs/upgrading.md', 'diff dist/ --cluster', FOR_FILES), { failures: [1] });
    const [apply = '', status = ''] = example('docs/upgrading.md', 'status production', FOR_FILES).split('\n');
    await shell.must(apply);
    await shell.until(status, /^production: healthy/);
    await shell.must(example('docs/upgrading.md', 'prune production'));
    expect(await shell.must('cdkrs verify production')).toContain('production: healthy');
  };
  const ask = (words: string, expected: RegExp) => shell.until(inPod('shop', `${cli} ${words}`), expected);
  return { shell, edit, cli, ask, stop, start };
}

it.for([
  ['default', {}, 'async', 'default'],
  ['cache', { profile: 'cache' }, 'cache', 'default'],
  ['strict', { profile: 'strict', auth: USERS }, undefined, 'shop'],
  ['durable', { profile: 'durable' }, undefined, 'default'],
] as const)('a topology with the profile %s keeps its data and its password', async ([name, keys, profile, user]) => {
  const { ask, stop, start } = await deployOld(name, keys, user);
  await ask('SET shop:kept 41', /^OK/);
  await stop();
  await start(profile);
  // A cache has no volumes.
  await ask('INCR shop:kept', name === 'cache' ? /^1$/m : /^42$/m);
});

it.for([
  ['default', {}],
  ['durable', { profile: 'durable' }],
] as const)('a plain apply to the profile %s stops at the first pod, and loses no write', async ([name, keys]) => {
  const { shell, edit, cli, ask, stop, start } = await deployOld(`plain-${name}`, keys);
  await ask('PING', /PONG/);
  const writer = `until test -e /tmp/stop; do ${cli} INCR shop:counter || :; sleep 0.05; done`;
  const writes = shell.must(inPod('shop', writer));
  const pods = 'kubectl get pod production-0 production-1 -o jsonpath={..uid}';
  const before = await shell.must(pods);

  edit({ profile: undefined });
  const preview = await shell.run('cdkrs synth && cdkrs diff dist/production --cluster');
  expect(preview.text).toContain('Stop all servers first');
  await shell.must('kubectl apply -f dist/production');
  await shell.must('kubectl rollout status statefulset/production --timeout=60s', { failures: [1] });
  expect(await shell.must(pods)).toBe(before);

  await shell.must(inPod('shop', 'touch /tmp/stop'));
  const acknowledged = ((await writes).match(/^\d+$/gm) ?? []).map(Number);
  expect(acknowledged.length).toBeGreaterThan(0);
  // A lost increment would repeat a number.
  expect(acknowledged).toEqual([...new Set(acknowledged)].sort((one, other) => one - other));
  await stop();
  await start();
  expect(Number(await ask('GET shop:counter', /^\d+$/m))).toBeGreaterThanOrEqual(acknowledged.at(-1) as number);
});
