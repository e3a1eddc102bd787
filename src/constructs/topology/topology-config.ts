import { GATEWAY_PROGRAM } from '../gateway/gateway-container.js';
import { AGENT_PROGRAM, AGENT_SCRIPTS } from '../kube/agent-files.js';
import { contentHash } from '../kube/hash.js';
import { addConfigMap, metadata } from '../kube/objects.js';
import { addProgram, scriptsFor } from '../kube/program.js';
import { bytes } from '../schema/units.js';
import { SentinelConfig } from '../sentinel/sentinel-config.js';
import { RedisConfig } from '../server/redis-config.js';
import { sentinelUsers, serverUsers } from './acl.js';
import { aclPropsOf, hasGateway } from './members.js';
import type { Mounts, TopologyContext } from './parts/context.js';

/**
 * Adds the ConfigMaps of the server and Sentinel pods. One holds the configuration templates and scripts. The programs
 * are in separate ConfigMaps, so that configuration changes are easy to review.
 *
 * The ConfigMaps are immutable, and their names contain a hash of their content, so a change triggers a rolling update.
 * Running pods still use the old ConfigMaps, which must not be pruned until the update is complete.
 */
export function addConfig({ scope, settings, names, part }: TopologyContext): Mounts['configMapNames'] {
  const acl = aclPropsOf(settings);
  const memoryLimit = bytes(settings.resources.sentinel.limits.memory);
  const data = {
    'redis.conf': new RedisConfig(settings).render(),
    'sentinel.conf': new SentinelConfig({ ...settings, memoryLimit }).render(),
    ...(acl && { 'users.acl': serverUsers(acl), 'sentinel-users.acl': sentinelUsers(acl) }),
    ...scriptsFor(part, AGENT_SCRIPTS),
  };
  const config = names.config(contentHash(data));
  addConfigMap(scope, 'Config', metadata(part, config), { immutable: true, data });
  return [
    config,
    ...addProgram(scope, 'Agent', part, metadata(part, names.agent), AGENT_PROGRAM),
    ...(hasGateway(settings) ? addProgram(scope, 'Gateway', part, metadata(part, names.gateway), GATEWAY_PROGRAM) : []),
  ];
}
