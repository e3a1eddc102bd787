import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { evictPod } from '../../../src/cli/shared/eviction.js';
import { Kubectl } from '../../../src/cli/shared/kubectl.js';
import { folderWith } from './command.js';

function hasKubectl(): boolean {
  try {
    return Boolean(execFileSync('kubectl', ['help'], { stdio: 'pipe' }));
  } catch {
    return false;
  }
}

test.runIf(hasKubectl()).each(['', '/k8s/clusters/c-1', '/k8s/clusters/c-1/'])(
  "a request keeps the path '%s' of the server's address",
  { tags: 'slow' },
  async (prefix) => {
    const requests: string[] = [];
    const server = createServer((request, response) => {
      if (request.method === 'POST') requests.push(request.url ?? '');
      request.resume().on('end', () => response.setHeader('content-type', 'application/json').end('{}'));
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const config = {
      clusters: [
        { name: 'mock', cluster: { server: `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}` } },
      ],
      contexts: [{ name: 'mock', context: { cluster: 'mock' } }],
    };
    vi.stubEnv('KUBECONFIG', join(folderWith({ config: JSON.stringify(config) }), 'config'));
    onTestFinished(() => {
      vi.unstubAllEnvs();
      server.close();
    });
    await evictPod({ name: 'cache-0', namespace: 'shop' }, new Kubectl({ context: 'mock' }));
    expect(requests).toEqual([`${prefix.replace(/\/$/, '')}/api/v1/namespaces/shop/pods/cache-0/eviction`]);
  },
);
