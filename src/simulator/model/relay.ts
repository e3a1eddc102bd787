import { confirmingPeers } from '../../programs/gateway/relay/confirming-peers.js';
import type { SimulatedServer } from './server.js';
import { infoOf, publish } from './server-commands.js';

const PUBLISH_BYTES = 45;
/** The delay before the `durable` profile's proxy (the relay) asks the replicas to confirm a write, in milliseconds. */
const RELAY_MS = 0.1;
/**
 * The fraction of replies for which the `durable` profile's proxy (the relay) stalls. Each stall lasts up to
 * `MAX_STALL_MS`.
 */
const STALL_SHARE = 0.002;
const MAX_STALL_MS = 10_000;

/**
 * Simulates the durable profile's proxy (the relay), which delays the reply to a write. Calls `release` if enough
 * replicas confirm the write in time, and otherwise drops the reply.
 *
 * Simplified: each reply has its own confirmation, and pending replies are not drained before a switchover.
 */
export function holdReply(server: SimulatedServer, release: () => void): void {
  const { world, life, clients, branch } = server;
  const { random, relayConfirmations: required, servers, engine } = world;
  const peers = servers.filter((other) => other !== server).map(({ address }) => address);
  const isSameTerm = () => server.role === 'master' && server.branch === branch && server.clients === clients;
  const confirm = () => {
    const { offset, now } = server;
    const deadline = now + engine.downAfter;
    const evaluate = () => {
      if (isSameTerm() && confirmingPeers(infoOf(server), peers, offset) >= required) release();
    };
    publish(server, PUBLISH_BYTES, () => {
      if (isSameTerm() && server.now < deadline)
        server.feed.wait(server.offset, required, deadline - server.now, evaluate);
    });
  };
  const delay = random.chance(STALL_SHARE) ? random.between(0, MAX_STALL_MS) : RELAY_MS;
  server.later(delay, life, () => server.receive(confirm, undefined, life));
}
