// @module-tag long
// Two namespaces are the two sites. Each test starts with `east` active and `west` in sync.
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { example } from '../../../repository/docs/support/examples.js';
import { CONFIRMED } from '../../../support/shell.js';
import type { Deployment } from '../support/deployment.js';
import { Shell } from '../support/documented.js';
import { diagnose, prepare } from './support.js';

type Site = 'east' | 'west';

const TOPOLOGY = 'memory: 256Mi\n';

let east: Deployment;
let west: Deployment;
let shell: Shell;

const standbyOf = ({ kubectl }: Deployment) =>
  `{ server: "cache-bridge.${kubectl.namespace}.svc.cluster.local:8390", from: [{ namespaceSelector: {} }] }`;

async function apply(site: Site, other: string): Promise<void> {
  shell.write({ 'cache.yaml': `${TOPOLOGY}allowPlainText: true\nstandbyOf: ${other}\n` });
  await shell.must(`cdkrs synth cache.yaml --stdout | kubectl --context ${site} apply -f -`);
}

/** Waits until a write to the active site reaches the standby, and both are healthy. */
async function expectRoles(active: Site, standby: Site): Promise<void> {
  const value = `${Date.now()}`;
  await shell.until(`cdkrs cli cache --context ${active} -- SET key ${value}`, /^OK/);
  await shell.until(`cdkrs cli cache --context ${standby} --pod 0 -- GET key`, new RegExp(value));
  await shell.until(`cdkrs status cache --context ${standby}`, /s behind/);
}

const scaleBridge = (site: Site, replicas: number) =>
  shell.must(`kubectl --context ${site} scale deployment cache-bridge --replicas=${replicas}`);
const withoutBridge = (site: Site) => shell.until(`kubectl --context ${site} get pods`, /^(?!.*cache-bridge)/s);
const fenced = (site: Site) => shell.until(`cdkrs status cache --context ${site}`, /was fenced/, 1);
const toEast = () => shell.must(example('docs/disaster-recovery.md', '--from-context west'), CONFIRMED);

beforeAll(async () => {
  [east, west] = await Promise.all([prepare('east', TOPOLOGY), prepare('west', TOPOLOGY)]);
  shell = new Shell(east.kubectl.namespace, {}, { east: east.kubectl.namespace, west: west.kubectl.namespace });
  await Promise.all([east.createInternalSecret(), west.createInternalSecret()]);
  await apply('east', standbyOf(west));
  await apply('west', standbyOf(east));
  await Promise.all([east.ready(120), west.ready(120)]);
});

beforeEach(() => diagnose(east, west));
afterAll(() => Promise.all([east?.delete(), west?.delete()]));

it('one of two new sites becomes active, and the other reports its lag', async () => {
  await toEast();
  await shell.until(example('docs/disaster-recovery.md', 'status cache'), /s behind/);
  await expectRoles('east', 'west');
});

it('the drill ends with the roles that it started with', async () => {
  await shell.must(example('docs/disaster-recovery.md', '--from-context east'), CONFIRMED);
  await expectRoles('west', 'east');
  await shell.must(example('docs/disaster-recovery.md', '--replicas=0'));
  await withoutBridge('west');
  await shell.must(example('docs/disaster-recovery.md', 'east --force'), CONFIRMED);
  await shell.until(example('docs/disaster-recovery.md', '--replicas=1'), /was fenced/, 1);
  await shell.must(example('docs/disaster-recovery.md', 'follow cache --context west'), CONFIRMED);
  await expectRoles('east', 'west');
});

it('a standby without a bridge is promoted by hand, and the old site rejoins after its dump is saved', async () => {
  await scaleBridge('west', 0);
  await shell.until(
    example('docs/disaster-recovery.md', '--writable', { '--writable': '--writable --yes' }),
    /was elected with/,
  );
  await shell.until('cdkrs cli cache --context west -- SET promoted yes', /^OK/);
  await scaleBridge('west', 1);
  await fenced('east');
  await east.ready(120);
  const output = await shell.must(example('docs/disaster-recovery.md', 'follow cache --context east'), CONFIRMED);
  const [, ordinal, dump = ''] = /Server (\d) keeps a dump .*\/(replaced-\w+\.rdb)/.exec(output) ?? [];
  const pod = `cache-${ordinal}`;
  const values = { 'cache-0': pod, 'replaced-20270115T093000000Z.rdb': dump };
  await shell.must(example('docs/disaster-recovery.md', 'cp -c redis', values));
  expect(shell.read(dump)).toMatch(/^REDIS/);
  expect(await shell.must(`kubectl exec ${pod} -c redis -- ls /data/redis`)).not.toContain('replaced');
  await expectRoles('west', 'east');
  await toEast();
  await expectRoles('east', 'west');
});

it('the bridge of the active site is deleted, and the standby is promoted by force', async () => {
  const bridges = () => shell.must('kubectl get deployment,service,networkpolicy -o name');
  await apply('east', 'none');
  await shell.must('kubectl --context east delete deployment cache-bridge');
  await withoutBridge('east');
  await shell.must(example('docs/disaster-recovery.md', 'west --force'), CONFIRMED);
  await shell.until('cdkrs cli cache --context west -- SET forced yes', /^OK/);

  await apply('east', standbyOf(west));
  await apply('east', 'none');
  expect(await bridges()).toContain('cache-bridge');
  await shell.must(example('docs/disaster-recovery.md', 'deployment,service'));
  expect(await bridges()).not.toContain('cache-bridge');
});
