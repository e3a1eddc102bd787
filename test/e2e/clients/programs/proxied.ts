import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Sidecar } from '../../../../src/constructs/access/sidecar.js';
import { loadTopology } from '../../../../src/topology-file/load.js';
import { root } from '../../../repository/docs/support/pages.js';
import type { Counting } from '../counting.js';

const RUN = readFileSync(join(import.meta.dirname, 'proxied.sh'), 'utf8');

/**
 * The client with a proxy beside it, as `bind(…, { sidecar: true })` gives one to a pod, with the topology's own configuration.
 * @param topology a file of test/e2e/cluster/fixtures, without `.yaml`
 */
export function proxied(counting: Counting, topology: string): Counting | undefined {
  if (spawnSync('haproxy', ['-v']).status !== 0) return undefined;
  const { data } = new Sidecar(loadTopology(join(root, 'test/e2e/cluster/fixtures', `${topology}.yaml`)).settings);
  return {
    ...counting,
    files: { ...counting.files, ...data, 'proxied.sh': RUN },
    command: ['sh', 'proxied.sh', ...counting.command],
  };
}
