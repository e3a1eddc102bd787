import { Size } from 'cdk8s';
import type { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { agentContainer, engineContainer, type MemberSetProps } from '../agent/containers.js';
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

/**
 * The StatefulSet of Sentinels that run in their own pods, each with an agent.
 *
 * A Sentinel stores its vote and the master's address on its volume. If the Sentinels have no volumes, a recreated pod
 * gets the master's address from the other Sentinels.
 */
export class SentinelSet extends PodSet {
  constructor(scope: Construct, id: string, props: MemberSetProps) {
    const { topology, facts } = props;
    const exporter = props.exporter?.sentinels ? props.exporter : undefined;
    const withUser = usesOwnUsers(facts.auth);
    const { servers, sentinels } = facts.auth;
    const withPassword = sentinels === 'own' || (sentinels === 'same' && servers);
    const names = new Names(topology);
    super(scope, id, {
      ...props,
      name: names.sentinels,
      component: 'sentinel',
      headless: names.sentinelsHeadless,
      emptyDirSize: Size.mebibytes(100),
      container: engineContainer('sentinel', props),
      sidecars: [
        agentContainer(props, { parts: 'sentinel', writesExporterPasswords: exporter !== undefined && withPassword }),
        ...gatewayContainers(props, 'sentinel'),
      ],
      ...(exporter && exporterParts({ ...exporter, target: 'sentinel', withSentinel: false, withPassword, withUser })),
    });
  }
}
