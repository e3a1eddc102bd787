import { Construct } from 'constructs';
import { Names } from '../../contract/names.js';
import { GATEWAY_PROGRAM } from '../gateway/gateway-container.js';
import { AGENT_PROGRAM, AGENT_SCRIPTS } from '../kube/agent-files.js';
import { contentHash } from '../kube/hash.js';
import { addConfigMap, metadata, type PartProps } from '../kube/objects.js';
import { addProgram, scriptsFor } from '../kube/program.js';
import { SentinelConfig, type SentinelConfigProps } from '../sentinel/sentinel-config.js';
import { RedisConfig, type RedisConfigProps } from '../server/redis-config.js';
import { type AclProps, sentinelUsers, serverUsers } from './acl.js';

export interface TopologyConfigProps extends PartProps {
  /**
   * The ACL users and their permissions.
   * @default - all clients log in as the default user
   */
  readonly acl?: AclProps;
  /** Whether any pod runs the gateway, the sidecar for external clients and the `durable` profile. */
  readonly hasGateway?: boolean;
  readonly redis: RedisConfigProps;
  readonly sentinel: SentinelConfigProps;
}

/**
 * The ConfigMaps of the server and Sentinel pods. One holds the configuration templates and scripts. The programs are
 * in separate ConfigMaps, so that configuration changes are easy to review.
 *
 * The ConfigMaps are immutable, and their names contain a hash of their content, so a change triggers a rolling update.
 * Running pods still use the old ConfigMaps, which must not be pruned until the update is complete.
 */
export class TopologyConfig extends Construct {
  /** The names of the ConfigMaps: first the configuration, then the programs. */
  readonly configMapNames: readonly [config: string, ...programs: string[]];

  constructor(scope: Construct, id: string, props: TopologyConfigProps) {
    super(scope, id);
    const data: Record<string, string> = {
      'redis.conf': new RedisConfig(props.redis).render(),
      'sentinel.conf': new SentinelConfig(props.sentinel).render(),
      ...(props.acl && {
        'users.acl': serverUsers(props.acl),
        'sentinel-users.acl': sentinelUsers(props.acl),
      }),
      ...scriptsFor(props, AGENT_SCRIPTS),
    };
    const names = new Names(props.topology);
    const config = names.config(contentHash(data));
    addConfigMap(this, 'Resource', metadata(props, config), { immutable: true, data });
    this.configMapNames = [
      config,
      ...addProgram(this, 'Agent', props, metadata(props, names.agent), AGENT_PROGRAM),
      ...(props.hasGateway ? addProgram(this, 'Gateway', props, metadata(props, names.gateway), GATEWAY_PROGRAM) : []),
    ];
  }
}
