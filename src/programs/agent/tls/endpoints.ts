import { addressesByName, type MemberAddresses } from '../../runtime/member-addresses.js';
import type { AgentSettings } from '../config/agent-settings.js';
import type { EndpointResolver } from '../secrets/tls-store.js';
import { dialsTls, ownName, type TlsStore } from '../secrets/tls-store.js';
import type { InternalEndpoint } from './dual-mode-listener.js';

/**
 * The address and ports on which the server or Sentinel listens inside the pod. Undefined unless TLS is being turned on
 * or off.
 */
export function internalEndpointOf(
  { tls, local }: Pick<AgentSettings, 'tls' | 'local'>,
  part: 'redis' | 'sentinel',
): InternalEndpoint | undefined {
  return tls?.transition && { host: local, ...tls.transition[part] };
}

/**
 * Returns how this agent connects to members. While TLS is being turned on or off, the agent reaches its own server
 * and Sentinel on their internal plaintext ports.
 */
export function endpointResolver(
  settings: AgentSettings,
  tlsStore: TlsStore | undefined,
  resolved: MemberAddresses,
): EndpointResolver {
  if (!tlsStore) return (host, port) => ({ host, port });
  const byName = addressesByName(settings, resolved);
  const secure = tlsStore.resolver(ownName(settings), byName);
  const transition = settings.tls?.transition;
  if (!transition) return secure;
  const plain: EndpointResolver = (address, port) => ({ host: byName.get(address) ?? address, port });
  const outside = dialsTls(settings) ? secure : plain;
  const { local, serverPort } = settings;
  return (address, port) => {
    if (address !== local) return outside(address, port);
    return { host: local, port: (port === serverPort ? transition.redis : transition.sentinel).plain };
  };
}
