// The proxies through which a client without Sentinel support reaches the master.
import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { MASTER_PROXY_PORT, REDIS_PORT } from '../../src/contract/ports.js';
import type { RedisSentinelProps } from '../../src/index.js';
import { ask } from '../../src/redis/connection.js';
import type { Address } from '../../src/redis/endpoint.js';
import type { Defer } from '../../test/integration/topology/support/dns-server.js';
import { RehearsedProxy } from '../../test/integration/topology/support/proxy.js';
import { objectsOf } from '../../test/integration/topology/support/rehearsed.js';
import { RehearsedSidecar } from '../../test/integration/topology/support/sidecar.js';

/** Starts the sidecar, or one proxy of the master Service, and waits until it reaches the master. */
export async function startProxy(
  route: string,
  props: RedisSentinelProps,
  rehearsal: Rehearsal,
  defer: Defer,
): Promise<Address> {
  if (route !== 'sidecar' && route !== 'service') throw new Error(`Unknown route '${route}'. Use sidecar or service.`);
  const [proxy, port] =
    route === 'sidecar'
      ? [await RehearsedSidecar.of(props, rehearsal, {}, defer), REDIS_PORT]
      : [
          await RehearsedProxy.of(objectsOf({ ...props, access: { master: true } }), rehearsal, true, defer),
          MASTER_PROXY_PORT,
        ];
  proxy.start();
  const address = { host: proxy.address, port };
  const { password } = rehearsal.endpoints;
  const replies = async () => (await ask({ ...address, password }, ['PING'])).kind === 'reply';
  await rehearsal.until(replies, `the ${route} reaches no master`);
  return address;
}
