import { Size } from 'cdk8s';
import type { Construct } from 'constructs';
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
