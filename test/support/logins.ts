// The privileged logins of a rehearsal. `endpoints.password` is the applications', and allows nothing administrative.
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { discoveryOf } from '../../src/cli/rehearse/view.js';
import type { Endpoint } from '../../src/redis/endpoint.js';
import { derivedPassword, internalLogin } from '../../src/redis/internal-users.js';

/** Returns a pod's server, with the administrator's login. */
export function asAdmin({ endpoints }: Rehearsal, pod: string): Endpoint {
  return discoveryOf(endpoints, 5000, endpoints.adminOf(pod)).server(endpoints.addressOf(pod), endpoints.serverPort);
}

/** Returns the settings that a mover, bridge or restore pod derives from the internal password. */
export function feederSettings({ endpoints }: Rehearsal) {
  const { internalPassword: password, agentPort } = endpoints;
  const { server } = discoveryOf(endpoints, 2000, internalLogin('mover', password));
  const hosts = endpoints.servers.map((pod) => endpoints.addressOf(pod));
  const host = '127.0.0.1';
  return {
    host,
    topology: {
      agents: hosts.map((one) => ({ host: one, port: agentPort })),
      servers: hosts.map((one) => server(one, endpoints.serverPort)),
      password,
    },
    feed: { host, port: 0, password: derivedPassword(password, 'replication') },
  };
}

/** Returns the directives with which a server outside the topology may replicate from it. */
export function replicaLogin({ endpoints }: Rehearsal) {
  const { user, password } = internalLogin('replication', endpoints.internalPassword);
  return { masteruser: user, masterauth: password };
}
