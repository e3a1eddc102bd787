import type { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { agentContainer } from '../agent/agent-container.js';
import { engineContainer, type MemberSetProps } from '../agent/engine-container.js';
import { usesOwnUsers } from '../agent/environment.js';
import { gatewayContainers } from '../gateway/gateway-container.js';
import { PodSet } from '../kube/pod-set.js';
import { exporterParts } from '../metrics/exporter-container.js';

export interface ServerSetProps extends MemberSetProps {
  /** Whether each server's pod also runs a Sentinel. */
  readonly withSentinels: boolean;
}

/**
 * The StatefulSet of the servers. Each pod also has an agent. It has a Sentinel too, unless the Sentinels run in their
 * own pods.
 *
 * The agent and the Sentinel start before the server, because the agent decides when the server starts and in which
 * role. They stop after the server, because the switchover at shutdown needs both of them.
 */
export class ServerSet extends PodSet {
  constructor(scope: Construct, id: string, props: ServerSetProps) {
    const { topology, facts, withSentinels, resources, exporter } = props;
    const names = new Names(topology);
    const parts = withSentinels ? 'server sentinel' : 'server';
    const withSentinel = withSentinels && exporter?.sentinels === true;
    const withPassword = facts.auth.servers || (withSentinel && facts.auth.sentinels === 'own');
    const withUser = usesOwnUsers(facts.auth);
    const agent = agentContainer(props, { parts, writesExporterPasswords: exporter !== undefined && withPassword });
    const sentinels = withSentinels ? [engineContainer('sentinel', props)] : [];
    super(scope, id, {
      ...props,
      name: names.servers,
      component: 'server',
      headless: names.serversHeadless,
      // Even without persistence, a replica writes the dump of a full sync to disk.
      emptyDirSize: resources.redis.limits.memory,
      container: engineContainer('redis', props),
      sidecars: [agent, ...gatewayContainers(props, parts), ...sentinels],
      ...(exporter && exporterParts({ ...exporter, target: 'redis', withSentinel, withPassword, withUser })),
    });
  }
}
