import { Auth } from '../../../src/constructs/auth/auth.js';
import { Tls } from '../../../src/constructs/tls/tls.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';

/** Whether the topologies use TLS and ACL users. The load still logs in as the default user. */
export const isSecured = process.env.FAULT_SECURED === 'yes';

export const securedProps: Pick<RedisSentinelProps, 'auth' | 'tls'> = isSecured
  ? {
      tls: Tls.fromSecret(),
      auth: Auth.fromSecret(undefined, { users: [{ name: 'shop', keys: ['shop:*'] }], defaultUser: 'open' }),
    }
  : {};
