import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Observation } from '../../support/load/observation.js';
import { loadProgram } from './support/client-pod.js';
import { Deployment } from './support/deployment.js';
import { withDiagnostics } from './support/diagnostics.js';
import { isReady, type Pod } from './support/objects.js';
import { RenderedTopology } from './support/rendered-topology.js';
import { Pending, until } from './support/wait.js';

const manifest = RenderedTopology.of('application');
let application: Deployment;

beforeAll(async () => {
  application = await Deployment.create(manifest, 'application');
});

afterAll(() => application?.delete());

describe('dist/application', () => {
  it("lets the application's container reach every server and Sentinel with the settings from bind()", () =>
    withDiagnostics([application], async () => {
      await application.apply();
      await application.ready(120);
      const pod = await clientPod();
      // The program must get the Sentinel addresses and the password from the variables that bind() sets.
      const servers = manifest.serverNames.map((name) => `${name}:6379`).join(',');
      const answer = await application.kubectl.exec(pod, 'app', ['node', '-', 'observe', '--servers', servers], {
        stdin: await loadProgram(),
      });
      const { servers: seen, sentinels } = JSON.parse(answer) as Observation;
      expect(sentinels.map(({ error }) => error)).toEqual(manifest.serverNames.map(() => undefined));
      expect(seen.filter(({ role }) => role === 'master')).toHaveLength(1);
      expect(seen.filter(({ role }) => role === 'slave')).toHaveLength(manifest.serverNames.length - 1);
    }));
});

/** Waits for the application's pod to be ready, and returns its name. */
function clientPod(): Promise<string> {
  return until('the pod of the application', 60, async () => {
    const pods = await application.kubectl.list<Pod>('pods', `cdk8s-redis-sentinel/client-${manifest.name}=true`);
    const ready = pods.find(isReady);
    return ready ? ready.metadata.name : new Pending(`${pods.length} pods, none ready`);
  });
}
