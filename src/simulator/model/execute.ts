import { masterToReplace } from '../../programs/agent/decide/election.js';
import type { MemberAddress, OrderResult } from '../../programs/agent/decide/observed-state.js';
import type { Order } from '../../programs/agent/decide/orders.js';
import type { HostOrder } from '../../programs/agent/drive/driver.js';
import type { MutableSentinelState } from '../../programs/agent/drive/peer-state.js';
import type { SimulatedAgent } from './agent.js';
import type { Respond } from './connection.js';
import type { Sentinel } from './sentinel.js';
import { voteFor } from './sentinel-replies.js';
import type { SimulatedServer } from './server.js';
import { mark } from './server-commands.js';

/** The timeout for a command, in milliseconds. A command that times out counts as failed, but may still be executed. */
const COMMAND_TIMEOUT_MS = 1000;
/**
 * The timeout for a command to all Sentinels, in milliseconds. It is longer than `COMMAND_TIMEOUT_MS`, because a
 * Sentinel writes its configuration file before it replies.
 */
const ANNOUNCE_TIMEOUT_MS = 2000;
/**
 * The time that a signal from the agent takes to reach another container through the pod's in-memory volume, in
 * milliseconds.
 */
const FILE_SIGNAL_DELAY_MS = 2;

/**
 * Executes an action (`order`) that the agent has decided on. This is the simulated counterpart of the real agent's
 * `act/` modules. If the action has a `number`, its result is recorded under that number.
 */
export function execute(agent: SimulatedAgent, order: HostOrder): void {
  const { pod, world } = agent;
  const own = pod.server;
  switch (order.do) {
    case 'start-server':
      agent.later(FILE_SIGNAL_DELAY_MS, () => pod.startServer(order));
      return;
    case 'end-server':
      world.checks.ends(own as SimulatedServer);
      agent.later(FILE_SIGNAL_DELAY_MS, () => pod.killServer());
      return;
    case 'end-sentinel':
      agent.later(FILE_SIGNAL_DELAY_MS, () => pod.sentinel?.end());
      return;
    case 'start-sentinel':
      agent.later(FILE_SIGNAL_DELAY_MS, () => pod.startSentinel(order));
      return;
    case 'set-fact':
      pod.volume.note(order.fact, order.holds);
      return;
    case 'forget-promote':
      pod.run.promoteOrdered = false;
      return;
    case 'release-hook':
      agent.later(FILE_SIGNAL_DELAY_MS, () => pod.releaseHook());
      return;
    case 'reconnect-sentinel':
      pod.sentinel?.receive(() => pod.sentinel?.reconnect());
      return;
    case 'set-priority':
      sendToLocal(agent, (server) => {
        server.priority = order.value;
      });
      return;
    case 'drop-clients':
      sendToLocal(agent, (server) => server.dropClients());
      return;
    case 'pause':
      sendToLocal(agent, (server) => (server.loading ? false : server.pause(order.ms)), order.number);
      return;
    case 'hold-lease':
      sendToLocal(agent, (server) => {
        const since = world.events.now;
        const onExpired = () => agent.driver.results.set(order.number, 'done');
        server.lease.hold(order.ms, order.refuseMs, () => agent.answered(server, since, onExpired));
      });
      return;
    case 'end-lease':
      sendToLocal(agent, (server) => server.lease.end(order.mayWrite));
      return;
    case 'probe':
      probe(agent, order);
      return;
    case 'free-sentinels':
      sendToLocal(agent, (server) => {
        for (const sentinel of world.sentinels) sentinel.freedFrom(server);
      });
      return;
    case 'unpause':
      sendToLocal(agent, (server) => server.unpause(), order.number);
      return;
    case 'show-position':
      sendToLocal(agent, (server) => {
        server.position = order.position;
      });
      return;
    case 'mark':
      agent.serverConnection(agent.plan.me).order(
        (respond) =>
          mark(own as SimulatedServer, order.epoch, order.offset, (done) => respond(done ? () => {} : false)),
        COMMAND_TIMEOUT_MS,
        () => {},
      );
      return;
    case 'follow':
      follow(agent, order);
      return;
    case 'follow-feeder':
      sendToLocal(agent, (server) => server.follow(world.feeder?.server), order.number);
      return;
    case 'ask-failover':
      sendToSentinel(agent, agent.plan.nearest, (sentinel) => sentinel.failoverAsked());
      return;
    case 'set-down-after':
      for (const address of order.of === 'own' ? [agent.plan.nearest] : agent.plan.sentinels) {
        sendToSentinel(agent, address, (sentinel) => {
          sentinel.downAfter = order.ms;
        });
      }
      return;
    case 'announce': {
      const master = world.serverAt(order.master) as SimulatedServer;
      const hello = { currentEpoch: order.epoch, master, configEpoch: order.epoch };
      world.note(() => [agent.name, `announces ${order.master} in epoch ${order.epoch}`]);
      sendToAll(agent, order.number, (sentinel) => sentinel.processHello(hello));
      return;
    }
    case 'flush-sentinels':
      sendToAll(agent, order.number, (sentinel) => sentinel.flush());
      return;
    case 'ask-votes':
      requestVotes(agent, order.number, order.old, order.epoch, agent.plan.electorId);
      return;
    case 'ask-given-votes':
      requestVotes(agent, order.number, order.old, 0, 'none');
  }
}

/** Checks whether another pod's node is up by connecting to it. A running node responds even if its processes hang. */
function probe({ world, host, driver }: SimulatedAgent, { machine, number }: Extract<Order, { do: 'probe' }>): void {
  const targetHost = (world.sentinelAt(machine) as Sentinel).host;
  const { now } = world.events;
  world.network.connect(host, targetHost, () => {
    if (world.events.now - now < COMMAND_TIMEOUT_MS) driver.results.set(number, 'done');
  });
}

/** Sends a command to this pod's server. The reply is an error if `run` returns false. */
function sendToLocal(agent: SimulatedAgent, run: (server: SimulatedServer) => unknown, number?: number): void {
  const server = agent.pod.server as SimulatedServer;
  send(agent, agent.plan.me, (respond) => respond(run(server) === false ? false : () => {}), number);
}

function follow(agent: SimulatedAgent, order: Extract<Order, { do: 'follow' }>): void {
  const { world } = agent;
  const server = world.serverAt(order.server);
  const master = order.master === undefined ? undefined : world.serverAt(order.master);
  if (!server || (order.master !== undefined && !master)) {
    world.checks.violated(
      'a password was sent to a non-member',
      `${agent.name} makes ${order.server} replicate from ${order.master}`,
    );
    return;
  }
  const query = (respond: Respond) => {
    if (master === undefined) world.promoting(server, agent.name);
    respond(server.follow(master) ? () => {} : false);
  };
  send(agent, order.server, query, order.number);
}

/** Sends a command to a server, records the result, and marks the server's observed state as stale. */
function send(
  agent: SimulatedAgent,
  address: MemberAddress,
  query: (respond: Respond) => void,
  number: number | undefined,
): void {
  const { peers, results } = agent.driver;
  agent.serverConnection(address).order(query, COMMAND_TIMEOUT_MS, (result) => {
    peers.expireServer(address);
    results.set(number, result);
    agent.changed();
  });
}

function sendToSentinel(
  agent: SimulatedAgent,
  address: MemberAddress,
  run: (sentinel: Sentinel) => unknown,
  done: (result: OrderResult) => void = () => {},
  timeout = COMMAND_TIMEOUT_MS,
): void {
  const sentinel = agent.world.sentinelAt(address) as Sentinel;
  agent
    .sentinelConnection(address)
    .order((respond) => respond(run(sentinel) === false ? false : () => {}), timeout, done);
}

/**
 * Sends a command to every Sentinel. The result is recorded once all have replied or failed, and is `done` only if all
 * succeeded.
 */
function sendToAll(agent: SimulatedAgent, number: number | undefined, run: (sentinel: Sentinel) => unknown): void {
  const ended = agent.driver.results.collector(number, agent.plan.sentinels.length);
  for (const address of agent.plan.sentinels) sendToSentinel(agent, address, run, ended, ANNOUNCE_TIMEOUT_MS);
}

function requestVotes(
  agent: SimulatedAgent,
  number: number,
  old: MemberAddress | undefined,
  epoch: number,
  candidate: string,
): void {
  const ended = agent.driver.results.collector(number, agent.plan.sentinels.length);
  for (const address of agent.plan.sentinels) {
    const sentinel = agent.world.sentinelAt(address) as Sentinel;
    const seen = agent.driver.peers.sentinels.get(address) as MutableSentinelState;
    agent.sentinelConnection(address).order(
      (respond) => {
        const vote = voteFor(sentinel, number, masterToReplace(old, seen, agent.plan.me), epoch, candidate);
        respond(() => {
          seen.vote = vote;
        });
      },
      COMMAND_TIMEOUT_MS,
      (result) => {
        agent.changed();
        ended(result);
      },
    );
  }
}
