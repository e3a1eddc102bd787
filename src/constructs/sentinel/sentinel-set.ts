import { Size } from 'cdk8s';
import { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { agentContainer } from '../agent/agent-container.js';
import { engineContainer, type MemberSetProps } from '../agent/engine-container.js';
import { usesOwnUsers } from '../agent/environment.js';
import { gatewayContainers } from '../gateway/gateway-container.js';
import { PodSet } from '../kube/pod-set.js';
import { exporterParts } from '../metrics/exporter-container.js';

/**
 * The StatefulSet of Sentinels that run in their own pods, each with an agent.
 *
 * A Sentinel stores its vote and the master's address on its volume. If the Sentinels have no volumes, a recreated pod
 * gets the master's address from the other Sentinels.
 */
export class SentinelSet extends Construct {
  constructor(scope: Construct, id: string, props: MemberSetProps) {
    super(scope, id);
    const { topology, facts } = props;
    const exporter = props.exporter?.sentinels ? props.exporter : undefined;
    const withUser = usesOwnUsers(facts.auth);
    const { servers, sentinels } = facts.auth;
    const withPassword = sentinels === 'own' || (sentinels === 'same' && servers);
    const names = new Names(topology);
    // This makes `ApiObject.of()` return the StatefulSet.
    this.node.defaultChild = new PodSet(this, 'Pods', {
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
