import { pickPolicy } from '../../../contract/policy.js';
import type { MemberAddresses } from '../../runtime/member-addresses.js';
import type { PodConfig } from '../state/observed-state.js';
import type { AgentSettings } from './agent-settings.js';
import { identity } from './config-files.js';

export function podConfigOf(settings: AgentSettings, { servers, sentinels }: MemberAddresses): PodConfig {
  const { namespace, topology, ordinal, hasServer, hasSentinel } = settings;
  return {
    ...pickPolicy(settings),
    ordinal,
    hasServer,
    hasSentinel,
    me: (hasServer ? servers : sentinels)[ordinal] as string,
    servers,
    sentinels,
    nearest: sentinels[hasSentinel ? ordinal : ordinal % sentinels.length] as string,
    sentinelIds: sentinels.map((_, index) => identity(namespace, topology, index)),
    quorum: settings.quorum,
    persistent: settings.persistent,
  };
}
