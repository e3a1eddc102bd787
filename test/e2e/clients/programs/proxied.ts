import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Sidecar } from '../../../../src/constructs/access/sidecar.js';
import { clientFacts } from '../../../../src/constructs/topology/client-settings.js';
import { loadTopology } from '../../../../src/topology-file/load.js';
import { root } from '../../../repository/docs/support/pages.js';
import type { Counting } from '../counting.js';

const RUN = readFileSync(join(import.meta.dirname, 'proxied.sh'), 'utf8');

/**
 * Runs a client behind a sidecar proxy, like `bind(…, { sidecar: true })`. Returns undefined if HAProxy is not
 * installed.
 * @param topology the name of a file in test/e2e/cluster/fixtures, without `.yaml`
 */
export function proxied(counting: Counting, topology: string): Counting | undefined {
  if (spawnSync('haproxy', ['-v']).status !== 0) return undefined;
  const { settings } = loadTopology(join(root, 'test/e2e/cluster/fixtures', `${topology}.yaml`));
  const { data } = new Sidecar(settings, clientFacts(settings));
  return {
    ...counting,
    files: { ...counting.files, ...data, 'proxied.sh': RUN },
    command: ['sh', 'proxied.sh', ...counting.command],
  };
}
