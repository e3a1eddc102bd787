import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../../src/cli/shared/kubernetes.js';
import { labels, OWNER_KEY } from '../../../../src/contract/names.js';
import { FakeKubectl } from '../support/fake-kubectl.js';
import { changed, objectsOf } from './topologies.js';

const listOf = (items: readonly KubeObject[]) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
const objectOf = (kind: string, name: string, fields: object = {}, labels = {}): KubeObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, labels },
  ...fields,
});

/**
 * Runs `diff --cluster` for the text of a topology file.
 * @param running the text of the deployed topology, if any
 * @param existing the other objects that have the names in the manifests
 */
function diff(text: string, running: string | undefined, existing: readonly KubeObject[], err = '') {
  const answers = {
    'get -f': { out: listOf(existing), err, code: err ? 1 : 0 },
    create: {},
    'get ': { out: listOf(running === undefined ? [] : objectsOf(running)) },
  };
  return new FakeKubectl(answers, { 'cache.yaml': text }).run('diff', 'cache.yaml', '--cluster');
}

describe('an object that an apply would overwrite', () => {
  const TEXT = 'access: { master: true }\nauth: { generated: {} }';

  test.each([
    ['a new topology', undefined, objectOf('StatefulSet', 'cache')],
    ['an unchanged topology', TEXT, objectOf('NetworkPolicy', 'cache-servers')],
    ['a new feature', 'auth: { generated: {} }', objectOf('Service', 'cache-master', {}, labels('other'))],
  ])('is a danger for %s', async (_, running, object) => {
    const { status, stdout } = await diff(TEXT, running, [object]);
    expect(stdout).toMatch(new RegExp(`danger +An apply overwrites the ${object.kind} ${object.metadata.name},`));
    expect(status).toBe(3);
  });

  test("is a danger if it is another application's volume", async () => {
    const { status, stdout } = await diff(TEXT, undefined, [objectOf('PersistentVolumeClaim', 'data-cache-1')]);
    expect(stdout).toMatch(/danger +A pod would mount and write to the PersistentVolumeClaim data-cache-1,/);
    expect(status).toBe(3);
  });

  test("is no danger if it is the topology's", async () => {
    const result = await diff(TEXT, TEXT, [...objectsOf(TEXT), objectOf('Secret', 'cache-auth', {}, labels('cache'))]);
    expect(result).toMatchObject({ status: 0, stdout: 'cache: no change\n' });
  });

  test('is still reported if another kind is forbidden, with a warning', async () => {
    const { stdout } = await diff(
      TEXT,
      TEXT,
      [objectOf('Service', 'cache-master')],
      'roles "cache-auth" is forbidden\n',
    );
    expect(stdout).toMatch(/overwrites the Service.*Not all objects could be read.*: roles/s);
  });
});

test.each([
  ['Deployment', { 'app.kubernetes.io/instance': 'cache' }],
  ['StatefulSet', { 'app.kubernetes.io/component': 'server', 'app.kubernetes.io/managed-by': 'Helm' }],
])("an application's %s with the labels %j is not part of a topology", async (kind, labels) => {
  const containers = [{ name: 'main', resources: { requests: { cpu: '1' } } }];
  const application = objectOf(kind, 'shop', { spec: { template: { spec: { containers } } } }, labels);
  const files = { 'shop.json': listOf([application, ...objectsOf('')]) };
  const { stdout } = await new FakeKubectl({ 'get ': { out: listOf(objectsOf('')) }, create: {} }, files).run(
    'diff',
    'shop.json',
    '--cluster',
  );
  expect(stdout).toBe('cache: no change\n');
});

describe('a Secret that the topology would generate', () => {
  const BACKUP = 'backup: { schedule: "0 3 * * *", to: s3:a }';
  const output = ({ stdout }: { stdout: string }) => stdout.replaceAll(/\s+/g, ' ');

  test.each([
    ['cache-auth', {}, "Auth.fromSecret('cache-auth')"],
    ['cache-internal-auth', labels('cache-internal'), "internalSecret: 'cache-internal-auth'"],
    ['cache-backup-auth', labels('other'), "passwordSecret: 'cache-backup-auth'"],
  ])('is a danger if another application has a Secret %s', async (name, owner, setting) => {
    const result = await diff(BACKUP, undefined, [objectOf('Secret', name, {}, owner)]);
    expect(output(result)).toContain(`danger The topology would generate the Secret ${name}, which already exists`);
    expect(output(result)).toContain(setting);
    expect(result.status).toBe(3);
  });

  test('is a danger if the running topology reads it, and the advice keeps the password', async () => {
    const advice = /To keep the password, set .?auth: Auth\.fromSecret\('cache-auth'\)/;
    const result = await diff('memory: 1Gi', 'auth: { secret: {} }', [objectOf('Secret', 'cache-auth')]);
    expect([result.status, output(result)]).toEqual([3, expect.stringMatching(advice)]);
    expect(changed('auth: { secret: {} }', '').findings[0]?.advice).toMatch(advice);
    expect(changed('auth: { secret: {} }', 'auth: { secret: { name: cache-auth } }').change).toBe('none');
  });

  test('is no danger once the user has marked it', async () => {
    const marked = objectOf('Secret', 'cache-auth', { data: { [OWNER_KEY]: btoa('cache') } });
    expect((await diff('memory: 1Gi', 'auth: { secret: {} }', [marked])).status).toBe(1);
  });
});
