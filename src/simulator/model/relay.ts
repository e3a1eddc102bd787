import type { SimulatedServer } from './server.js';
import { publish } from './server-commands.js';

const PUBLISH_BYTES = 45;
const WAIT_TIMEOUT_MS = 50;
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
  const { random, relayConfirmations: required, engine } = world;
  const isSameTerm = () => server.role === 'master' && server.branch === branch && server.clients === clients;
  const confirm = () => {
    const { offset, now } = server;
    const deadline = now + engine.downAfter;
    const evaluate = () => {
      if (!isSameTerm() || server.now >= deadline) return;
      if (server.file.syncsBeforeSending && server.feed.fsyncedBy(offset + 1) >= required) release();
      else server.feed.wait(server.offset, Infinity, WAIT_TIMEOUT_MS, evaluate);
    };
    publish(server, PUBLISH_BYTES, () => {
      if (isSameTerm() && server.now < deadline)
        server.feed.wait(server.offset, required, deadline - server.now, evaluate);
    });
  };
  const delay = random.chance(STALL_SHARE) ? random.between(0, MAX_STALL_MS) : RELAY_MS;
  server.later(delay, life, () => server.receive(confirm, undefined, life));
}
