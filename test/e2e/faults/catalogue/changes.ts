import { randomBytes } from 'node:crypto';
import { Spread } from '../../../../src/constructs/kube/pod-options.js';
import type { ClusterTarget } from '../cluster-target.js';
import type { CatalogueFault, Guarantees } from '../fault.js';
import { switchedOver } from './guarantees.js';

/** The timeout for a changed Secret to reach all pods. The kubelets sync once a minute. */
const SECRET_SECONDS = 150;
/** The timeout for replacing five pods, each of which must be ready for 15 s before the next. */
const ROLL_SECONDS = 300;

async function rolled(target: ClusterTarget): Promise<void> {
  const set = `statefulset/${target.deployment.manifest.name}`;
  await target.kubectl(['rollout', 'status', set, `--timeout=${ROLL_SECONDS}s`], (ROLL_SECONDS + 10) * 1000);
}

const planned = (): Guarantees => ({ ...switchedOver(), healthy: 60 });

async function scale(target: ClusterTarget, servers: number): Promise<void> {
  await target.becomes(servers);
  await rolled(target);
}

export const CHANGES: readonly CatalogueFault[] = [
  {
    name: 'password changed and pods rolled',
    does: 'Changes the password in the Secret, and starts a rolling restart once all pods use the new password.',
    needs: 'nothing',
    promises: planned,
    async inject(target) {
      const { secret } = target.deployment.manifest;
      if (!secret) throw new Error('the topology has no password that could be changed');
      const { name, key } = secret;
      const stringData = { [key]: randomBytes(18).toString('base64') };
      const since = new Date().toISOString();
      await target.kubectl(['patch', 'secret', name, '--patch', JSON.stringify({ stringData })]);
      // The event depends on whether replication uses this password too.
      await target.said('agent', /password-used|user-password-changed/, since, SECRET_SECONDS);
      await target.kubectl(['rollout', 'restart', `statefulset/${target.deployment.manifest.name}`]);
      await rolled(target);
    },
  },
  {
    name: 'scaled from 3 to 5 and back',
    does: 'Scales the topology to five servers, waits until it is healthy, and scales it back to three.',
    needs: 'nothing',
    // Five pods must fit on three nodes.
    shape: { spread: Spread.PREFERRED },
    promises: planned,
    async inject(target) {
      await scale(target, 5);
      await target.deployment.healthy(120);
    },
    heal: (target) => scale(target, 3),
  },
];
