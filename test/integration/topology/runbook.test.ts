// @module-tag long
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { Auth, Tls } from '../../../src/index.js';
import { blocksOf } from '../../repository/docs/support/pages.js';
import { hasOpenssl } from '../../support/openssl.js';
import { healthyRehearsal } from './support/rehearsed.js';
import { startWithUsers } from './support/users.js';

const block = (name: string) => blocksOf('docs/runbooks.md').find(({ words }) => words.includes(name))?.text ?? '';

/** `kubectl exec` without a container: the test has the variables of the pod. */
const KUBECTL = 'kubectl() { while [ "$1" != -- ]; do shift; done; shift; "$@"; }';

it.skipIf(!hasOpenssl()).each([
  ['a password', () => healthyRehearsal()],
  ['no password', () => healthyRehearsal({ auth: Auth.none() })],
  ['users and mutual TLS', () => startWithUsers({ tls: Tls.fromSecret(undefined, { clients: 'required' }) })],
])('the commands of "Redis is slow" are answered in a topology with %s', async (_, start) => {
  const { rehearsal, master } = await start();
  const { sites } = rehearsal;
  const address = `${master} -h ${sites.addressOf(master)} -p ${sites.redisPort}`;
  const script = [KUBECTL, block('ask'), block('diagnosis').replaceAll('production-0', address)].join('\n');
  const { env } = rehearsal.container(master, 'agent').plan;
  const { stdout, stderr } = await promisify(execFile)('/bin/sh', ['-ec', script], { env });
  expect(stderr).toBe('');
  expect(stdout).not.toContain('(error)');
  expect(stdout.match(/used_cpu_user_main_thread/g)).toHaveLength(2);
});
