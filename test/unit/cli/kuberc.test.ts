import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { folderWith, MAIN } from './command.js';
import { objectsOf } from './diff/topologies.js';

const HEADER = 'apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\n';
const withDefault = (command: string, name: string, value: string) =>
  `${HEADER}defaults: [{ command: ${command}, options: [{ name: ${name}, default: "${value}" }] }]\n`;
const version = spawnSync('kubectl', ['version', '--client'], { encoding: 'utf8' }).stdout ?? '';
const readsKuberc = Number(/v1\.(\d+)/.exec(version)?.[1]) >= 34;

const KINDS = {
  '/api/v1': ['ConfigMap', 'Pod'],
  '/apis/apps/v1': ['StatefulSet', 'Deployment'],
  '/apis/batch/v1': ['Job', 'CronJob'],
};

/** Starts an API server with a topology and one old ConfigMap. Returns its URL, and the paths that were deleted. */
async function apiServer() {
  const status = { replicas: 3, updatedReplicas: 3, readyReplicas: 3 };
  const objects = [...objectsOf(''), ...objectsOf('memory: 2Gi').filter(({ kind }) => kind === 'ConfigMap')]
    .filter(
      (one, i, all) =>
        all.findIndex(({ kind, metadata }) => kind === one.kind && metadata.name === one.metadata.name) === i,
    )
    .map((one) => ({ ...one, data: undefined, status, metadata: { ...one.metadata, namespace: 'default' } }));
  const plural = (kind: string) => `${kind.toLowerCase()}s`;
  const replyTo = (path: string) => {
    if (path === '/api') return { kind: 'APIVersions', versions: ['v1'] };
    const groups = ['apps', 'batch'].map((name) => ({
      name,
      versions: [{ groupVersion: `${name}/v1`, version: 'v1' }],
    }));
    if (path === '/apis') return { kind: 'APIGroupList', groups };
    const resources = KINDS[path as keyof typeof KINDS]?.map((kind) => ({
      name: plural(kind),
      kind,
      namespaced: true,
    }));
    if (resources) return { kind: 'APIResourceList', groupVersion: path.replace(/^\/apis?\//, ''), resources };
    const named = objects.find(({ kind, metadata }) => path.endsWith(`/${plural(kind)}/${metadata.name}`));
    return (
      named ?? {
        apiVersion: 'v1',
        kind: 'List',
        items: objects.filter(({ kind }) => path.endsWith(`/${plural(kind)}`)),
      }
    );
  };
  const deleted: string[] = [];
  const server = createServer(({ method, url = '' }, response) => {
    if (method === 'DELETE') deleted.push(url);
    response
      .setHeader('content-type', 'application/json')
      .end(JSON.stringify(replyTo(url.includes('fieldSelector') ? '' : url.replace(/\?.*/, ''))));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, deleted };
}

function prune(folder: string, env: NodeJS.ProcessEnv): Promise<string> {
  const own = { HOME: folder, KUBECONFIG: join(folder, '.kube/config'), KUBECTL: 'kubectl', KUBERC: undefined };
  const options = { cwd: folder, env: { ...process.env, ...own, ...env } };
  return new Promise((resolve) => {
    execFile(process.execPath, [MAIN, 'prune', 'cache'], options, (_, stdout, stderr) => resolve(stdout + stderr));
  });
}

test.runIf(readsKuberc).each([
  ['delete', 'interactive', 'true'],
  ['delete', 'dry-run', 'client'],
  ['get', 'field-selector', 'metadata.name=other'],
])(
  'prune deletes what it reports, if kuberc gives %s the default --%s=%s',
  { tags: 'slow' },
  async (command, name, value) => {
    const { url, deleted } = await apiServer();
    const config = {
      'current-context': 'test',
      contexts: [{ name: 'test', context: { cluster: 'test' } }],
      clusters: [{ name: 'test', cluster: { server: url } }],
    };
    const folder = folderWith({
      '.kube/config': JSON.stringify(config),
      '.kube/kuberc': withDefault(command, name, value),
    });
    const output = await prune(folder, {});
    expect(deleted).toHaveLength(1);
    expect(output).toBe(`configmap/${deleted[0]?.split('/').at(-1)} deleted\n`);
  },
);

test("kubectl still gets the kuberc's policy for credential plugins", async () => {
  const folder = folderWith({
    kuberc: `${withDefault('delete', 'interactive', 'true')}credentialPluginPolicy: DenyAll\n`,
    kubectl: '#!/bin/sh\ncat "$KUBERC" >&2\nexit 1\n',
  });
  chmodSync(join(folder, 'kubectl'), 0o755);
  const output = await prune(folder, { KUBECTL: join(folder, 'kubectl'), KUBERC: 'kuberc' });
  expect(output).toContain('"credentialPluginPolicy":"DenyAll"');
  expect(output).not.toContain('interactive');
});
