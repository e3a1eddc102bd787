import { RELAY_MASTER_PORT, RELAY_READ_PORT } from '../../contract/ports.js';
import { type DiffRule, ifBoth, type RuleFinding } from './finding.js';
import type { TopologyManifest } from './topology-manifest.js';

const RESTART_SIDECARS = 'Restart the pods that have the sidecar proxy, because it reads its ports only at startup';

/** The `diff` rules that describe the effects of switching a running topology to or from `profile: durable`. */
export const DURABLE: readonly DiffRule[] = [
  {
    area: 'guarantees',
    field: 'agent GATEWAY_PORT',
    read: holdsReplies,
    describe: ifBoth((to) =>
      to === 'yes'
        ? 'Once the last pod is replaced, acknowledged writes survive crashes, partitions, power cuts and one lost volume, even without `WAIT`. Every reply waits for a replica'
        : 'A failure can now lose acknowledged writes, unless the application confirms them with `WAIT`',
    ),
  },
  {
    area: 'clients',
    field: 'agent GATEWAY_PORT',
    read: holdsReplies,
    describe: ifBoth((to, _, { after }) => (to === 'yes' ? switchedOn() : switchedOff(after))),
  },
];

function holdsReplies(topology: TopologyManifest): string | undefined {
  return topology.workload('server') && (topology.setting('GATEWAY_PORT') === undefined ? 'no' : 'yes');
}

function switchedOn(): RuleFinding {
  return {
    message: `Sentinels send clients to the ports ${RELAY_MASTER_PORT} and ${RELAY_READ_PORT} instead of 6379. Reads from a replica can fail until its pod is replaced`,
    advice: `First allow these ports in the applications' own NetworkPolicies. ${RESTART_SIDECARS}`,
  };
}

function switchedOff(after: TopologyManifest): RuleFinding {
  if (after.profile !== 'strict') {
    return {
      kind: 'danger',
      message:
        'The Services no longer expose the ports of `profile: durable`. During the update, clients and Sentinels cannot reach the pods that have not been replaced yet',
      advice: 'Switch to `profile: strict` first, and wait until every pod is replaced',
    };
  }
  return {
    message: 'Sentinels send clients to port 6379 again. Reads from a replica can fail until the last pod is replaced',
    advice: RESTART_SIDECARS,
  };
}
