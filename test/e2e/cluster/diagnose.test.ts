// The incidents of each group follow one another on one topology, so `diagnose` also sees traces of the earlier ones.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { Cause } from '../../../src/cli/diagnose/causes.js';
import { objectsOf } from '../../unit/cli/diff/topologies.js';
import { IN_POD } from '../faults/assets.js';
import { onSmallVolume } from '../faults/topologies.js';
import { diagnose as keepLogsOnFailure } from './examples/support.js';
import { bundle } from './support/client-pod.js';
import { Deployment, PASSWORD } from './support/deployment.js';
import type { Dialogue } from './support/dialogue.js';
import { execute, resultsFolder, root, within } from './support/environment.js';
import type { Behaviour } from './support/incidents/main.js';
import type { KubeObject } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { Pending, until } from './support/wait.js';

const PROGRAM = '/history/incidents.cjs';
const FROM_APPLICATION = /(at|from) [\d.]+ \(pod \S+\/load\)/;

/** Starts a topology and an application for the tests of the current group. */
function stage(purpose: string, file: string, change = (object: KubeObject) => object) {
  let topology: Deployment;
  let application: Dialogue;
  let master = '';

  const cdkrs = (command: string, ...args: string[]): Promise<{ stdout: string; stderr: string }> => {
    const words = [join(root, 'build/main.js'), command, 'shop', '-n', topology.kubectl.namespace, ...args];
    // The output shows whether a problem was found.
    return execute(process.execPath, words).catch((failure) => failure);
  };

  beforeAll(async () => {
    const objects = objectsOf(`name: shop\n${file}`) as unknown as KubeObject[];
    topology = await Deployment.create(RenderedTopology.from(objects.map(change), purpose), `diagnose-${purpose}`);
    const { client, kubectl, manifest } = topology;
    await topology.apply();
    await Promise.all([topology.ready(180), client.start()]);
    master = await until('a healthy topology', 120, async () => {
      const status = JSON.parse((await cdkrs('status', '--json', '--timeout', '30s')).stdout);
      return status.verdict === 'healthy' ? (status.master as string) : new Pending(JSON.stringify(status.findings));
    });
    const stdin = await bundle('test/e2e/cluster/support/incidents/main.ts');
    await kubectl.exec(client.name, 'load', ['sh', '-c', `cat >${PROGRAM}`], { stdin });
    const login = manifest.tls ? [`${PASSWORD}-of-app`, 'app', client.authorityFile] : [PASSWORD];
    application = kubectl.dialogue(client.name, 'load', ['node', PROGRAM, master, ...login]);
  });
  beforeEach(() => keepLogsOnFailure(topology));
  afterAll(() => topology?.delete());

  return {
    cdkrs,
    onMaster: (container: string, script: string, ...args: string[]) =>
      topology.kubectl.exec(master, container, ['sh', '-c', script, 'script', ...args]),
    /** Starts the application's behaviours, and stops them when the test finishes. */
    async start(...behaviours: Behaviour[]) {
      onTestFinished(async () => void (await application.ask('stop', 60_000)));
      for (const behaviour of behaviours) await application.ask(behaviour, 180_000);
    },
    /** Runs `diagnose` once, and returns its findings with their text. */
    async findings() {
      const began = performance.now();
      const { stdout, stderr } = await cdkrs('diagnose', '--json');
      const seconds = (performance.now() - began) / 1000;
      const findings = (JSON.parse(stdout || stderr).findings as Cause[]).map(({ cause, message, evidence, fix }) => ({
        cause,
        text: [message, ...evidence, fix].join('\n'),
      }));
      console.log(`diagnose took ${seconds.toFixed(1)} s:`, findings);
      expect(seconds).toBeLessThan(within(30));
      return findings;
    },
  };
}

const finding = (cause: string, text: RegExp) => ({ cause, text: expect.stringMatching(text) });

describe.each([
  ['durable', 'an address behind the relay'],
  ['async', String.raw`[\d.]+ \(pod \S+/load\)`],
])('in %s, with TLS and users, the first finding of diagnose is', (profile, client) => {
  const naming = (pattern: string) => new RegExp(pattern.replace('CLIENT', client), 's');
  const { cdkrs, start, findings } = stage(
    `secured-${profile}`,
    `profile: ${profile}
memory: 256Mi
tls: { secret: { name: shop-tls } }
auth:
  secret: { name: shop-auth }
  users: [{ name: app, keys: ["*"], channels: ["*"], commands: ["+@all", "-@admin"] }]
`,
  );

  it('none, if the topology is healthy and busy', async () => {
    await start('normal');
    // These warnings depend on the age of the images, and on the node's disk that holds the volumes.
    expect((await findings()).filter(({ text }) => !/is out of date|% of the volume/.test(text))).toEqual([]);
    expect((await cdkrs('cli', '--', '--memkeys')).stdout).toMatch(/Biggest +string found .*session:/);
    expect((await cdkrs('cli', '--', 'CLIENT', 'LIST')).stdout).toContain('user=app');
  });

  it.each<[string, Behaviour, string, RegExp]>([
    ['full memory', 'fillMemory', 'MemoryFull', /OOM.* MiB of .* MiB.*match cart:\*.*`memory`/s],
    ['KEYS in a loop', 'listAllKeys', 'SlowCommand', naming('^KEYS blocks.*from CLIENT.*SCAN')],
    ['a slow script', 'runSlowScript', 'SlowCommand', naming('^EVAL blocks.*from CLIENT')],
    ['a subscriber that does not read', 'subscribeWithoutReading', 'SlowReader', naming('at CLIENT')],
    ['a wrong password', 'useWrongPassword', 'Denied', naming("CLIENT logs in as 'app' with a wrong password")],
  ])('%s', async (_, behaviour, cause, text) => {
    await start(behaviour, 'normal');
    expect((await findings())[0]).toEqual(finding(cause, text));
  });

  it('and its support bundle has no password, value or argument', async () => {
    await start('normal', 'runSlowScript', 'useWrongPassword');
    const file = join(resultsFolder(), 'support-bundle.json');
    await cdkrs('diagnose', '--bundle', file);
    const text = readFileSync(file, 'utf8');
    expect(text).toMatch(/"command": "eval".*"agentLog": \[\n/s);
    expect(text).not.toMatch(new RegExp(`private-|${PASSWORD}|PRIVATE KEY`));
  });
});

describe('in a cache, the first finding of diagnose is', () => {
  const { start, findings } = stage('cache', 'profile: cache\nmemory: 256Mi\nauth: { secret: { name: shop-auth } }\n');

  it.each<[string, Behaviour, string, RegExp]>([
    ['one huge key', 'growOneKey', 'HugeKey', /^The key "events" uses \d+(\.\d)? MiB/],
    ['an eviction storm', 'writeNewKeys', 'EvictionStorm', /evicts \d+ keys per second/],
    ['a connection leak', 'leakConnections', 'ConnectionLeak', FROM_APPLICATION],
    ['a connection leak that has reached maxclients', 'useAllConnections', 'ClientLimitReached', FROM_APPLICATION],
  ])('%s', async (_, behaviour, cause, text) => {
    await start('normal', behaviour);
    expect((await findings())[0]).toEqual(finding(cause, text));
  });
});

describe('with few resources, the first finding of diagnose is', () => {
  const file =
    'memory: 256Mi\nauth: { secret: { name: shop-auth } }\nresources: { redis: { cpu: 50m, limits: { cpu: 50m } } }\n';
  const { onMaster, start, findings } = stage('limited', file, onSmallVolume);

  it('the CPU limit', async () => {
    await start('sendManyCommands');
    expect((await findings())[0]).toEqual(finding('CpuThrottled', /limit of 50m.*resources\.redis\.limits\.cpu/s));
  });

  it('a full volume', async () => {
    await onMaster('sentinel', IN_POD['fill-disk.sh'], String(2 ** 26));
    expect((await findings())[0]).toEqual(finding('VolumeFull', /are free.*cdkrs resize shop/s));
  });
});
