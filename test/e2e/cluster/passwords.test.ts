import { describe, expect, it, onTestFinished } from 'vitest';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { Pending, PermanentFailure, until } from './support/wait.js';

const manifest = RenderedTopology.of('production');

interface BadSecret {
  readonly what: string;
  readonly purpose: string;
  readonly secret: Readonly<Record<string, string>>;
  /** The expected message in the pod's logs or events. */
  readonly says: RegExp;
}

const bad: readonly BadSecret[] = [
  {
    what: 'lacks the key',
    purpose: 'password-missing',
    secret: { passwort: 'x' },
    says: /add the key that is set in auth|non-existent secret key/,
  },
  { what: 'is empty', purpose: 'password-empty', secret: { password: '' }, says: /the Secret's value is empty/ },
  {
    what: 'has two lines',
    purpose: 'password-lines',
    secret: { password: 'one\ntwo' },
    says: /the Secret's value contains a line break/,
  },
];
const awkward = String.raw`a "quoted" 'pass' #word \ with\n $HOME and %s`;

/** Deploys a topology until the end of the test. Several at once would request more CPU than a small cluster has. */
async function deploy(purpose: string, secret: BadSecret['secret']): Promise<Deployment> {
  const deployment = await Deployment.create(manifest, purpose, { secret });
  onTestFinished(() => deployment.delete(), 120_000);
  await deployment.apply();
  return deployment;
}

describe('a topology', () => {
  it.each(bad)('whose password $what reports the error and starts no server', async ({ purpose, secret, says }) => {
    const deployment = await deploy(purpose, secret);
    return withDiagnostics([deployment], async () => {
      for (const name of manifest.serverNames) {
        await until(`${name} says ${says}`, 60, async () => {
          const heard = await words(deployment, name);
          if (/ start-(master|replica|candidate) /.test(heard))
            throw new PermanentFailure(`${name} started:\n${heard}`);
          return says.test(heard) ? true : new Pending(heard);
        });
      }
      const pods = await deployment.pods();
      const ready = pods.flatMap((pod) => pod.status.containerStatuses ?? []).filter((container) => container.ready);
      expect(ready.map((container) => container.name)).toEqual([]);
    });
  });

  it('accepts a password with quotes, spaces, # and backslashes', async () => {
    const deployment = await deploy('password-awkward', { password: awkward });
    return withDiagnostics([deployment], async () => {
      await deployment.ready(120);
      await deployment.verified(120);
      await deployment.client.start();
      await deployment.healthy(30);
    });
  });
});

/** Returns a pod's events and the current and previous logs of all its containers. */
async function words({ kubectl }: Deployment, pod: string): Promise<string> {
  const logs = ['logs', pod, '--all-containers', '--tail=-1'];
  const said = await Promise.all([
    kubectl.attempt(logs),
    kubectl.attempt([...logs, '--previous']),
    kubectl.attempt(['get', 'events', '--field-selector', `involvedObject.name=${pod}`]),
  ]);
  return said.map(({ stdout }) => stdout).join('\n');
}
