import type { MutableSentinelState } from '../../src/programs/agent/connections/drive/transport.js';
import type { HostOrder } from '../../src/programs/agent/loop/drive/driver.js';
import type { MemberAddress, OrderResult } from '../../src/programs/agent/state/observed-state.js';
import type { Order } from '../../src/programs/agent/state/orders.js';
import { type AgentProcess, FILE_SIGNAL_DELAY_MS } from './agent-process.js';
import { COMMAND_TIMEOUT_MS, type Respond } from './connection.js';
import { dataOn } from './inspect.js';
import type { Sentinel } from './sentinel.js';
import { isMasterDown } from './sentinel-failover.js';
import type { SimulatedServer } from './server.js';
import { stamp } from './server-commands.js';

/** The login of a replica that backs off. No master admits it. */
const NO_SUCH_EPOCH = -1;

/**
 * Executes an action (`order`) that the agent has decided on. This is the simulated counterpart of the real agent's
 * `Executor`. If the action has a `number`, its result is recorded under that number.
 */
export function execute(agent: AgentProcess, order: HostOrder): void {
  const { pod, world } = agent;
  const own = pod.server;
  switch (order.do) {
    case 'start-server':
      agent.enqueueWrite(() => agent.later(FILE_SIGNAL_DELAY_MS, () => pod.startServer(order)));
      return;
    case 'end-server':
      world.checks.ends(own as SimulatedServer);
      agent.later(FILE_SIGNAL_DELAY_MS, () => pod.killServer());
      return;
    case 'kill-script':
      // The simulated servers run no scripts.
      return;
    case 'end-sentinel':
      world.checks.restarts(pod.sentinel as Sentinel, order.reason);
      agent.later(FILE_SIGNAL_DELAY_MS, () => pod.sentinel?.end());
      return;
    case 'claim-restart':
      sendToSentinel(agent, agent.plan.nearest, (sentinel) => {
        sentinel.isClaimed = order.holds && !agent.dead;
      });
      return;
    case 'start-sentinel':
      agent.enqueueWrite(() => agent.later(FILE_SIGNAL_DELAY_MS, () => pod.startSentinel(order)));
      return;
    case 'set-fact':
      agent.enqueueWrite(() => !pod.disk.failed && pod.volume.note(order.fact, order.holds));
      return;
    case 'forget-promote':
      pod.run.promoteOrdered = false;
      return;
    case 'enable-aof':
      agent.enqueueWrite(() => sendToLocal(agent, (server) => !server.loading && server.file.enable()));
      return;
    case 'release-hook':
      if (order.whyNoSnapshot === undefined) pod.requestSnapshot();
      agent.enqueueWrite(() => agent.later(FILE_SIGNAL_DELAY_MS, () => pod.releaseHook()));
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
    case 'pause': {
      const pause = () =>
        sendToLocal(agent, (server) => (server.loading ? false : server.pause(order.ms)), order.number);
      const relay = world.relays[pod.host];
      if (relay && order.drains) relay.drain(() => agent.later(0, pause));
      else pause();
      return;
    }
    case 'probe':
      probe(agent, order);
      return;
    case 'probe-disk':
      agent.later(pod.disk.typicalFsync, () => {
        const { failed, full } = pod.disk;
        agent.driver.results.set(order.number, failed ? 'failed' : full ? 'refused' : 'done');
      });
      return;
    case 'flush-aof':
      if (own?.alive && !own.file.isSyncing) own.file.sync();
      return;
    case 'free-sentinels':
      sendToLocal(agent, (server) => {
        for (const sentinel of world.sentinels) if (sentinel.alive) sentinel.freedFrom(server);
      });
      return;
    case 'unpause':
      sendToLocal(agent, (server) => server.unpause(), order.number);
      return;
    case 'read-position':
      agent.later(pod.disk.stallMs + world.loadMs() / 10, () => {
        if (pod.disk.failed) return agent.driver.results.set(order.number, 'failed');
        if (own?.alive) own.file.end();
        pod.data = dataOn(pod.volume, agent.plan);
        agent.driver.results.set(order.number, 'done');
      });
      return;
    case 'stamp':
      agent
        .serverConnection(agent.plan.me)
        .order((respond) =>
          stamp(own as SimulatedServer, order.epoch, order.offset, (done) => respond(done ? () => {} : false)),
        );
      return;
    case 'set-role':
      sendToLocal(agent, (server) => setRole(agent, server, order), order.number);
      return;
    case 'set-feeder':
      sendToLocal(
        agent,
        (server) => {
          server.loginEpoch = undefined;
          return server.follow(order.feeder ? world.feeder?.server : server);
        },
        order.number,
      );
      return;
    case 'set-down-after':
      sendToSentinel(agent, agent.plan.nearest, (sentinel) => {
        sentinel.downAfter = order.ms;
        sentinel.flush();
      });
      return;
    case 'announce': {
      const master = world.serverAt(order.master) as SimulatedServer;
      const hello = { currentEpoch: order.epoch, master, configEpoch: order.epoch };
      world.note(() => [agent.name, `announces ${order.master} in epoch ${order.epoch}`]);
      for (const address of agent.plan.sentinels)
        sendToSentinel(agent, address, (sentinel) => sentinel.processHello(hello));
      return;
    }
    case 'ask-votes':
      requestVotes(agent, order.number, order.epoch, agent.driver.observed.agentId);
      return;
    case 'ask-given-votes':
      requestVotes(agent, order.number, 0, 'none');
  }
}

/** Checks whether another pod's node is up by connecting to it. A running node responds even if its processes hang. */
function probe({ world, host, driver }: AgentProcess, { machine, number }: Extract<Order, { do: 'probe' }>): void {
  const { now } = world.events;
  world.network.connectTo(host, world.sentinelAt(machine) as Sentinel, () => {
    if (world.events.now - now < COMMAND_TIMEOUT_MS) driver.results.set(number, 'done');
  });
}

/** Sends a command to this pod's server. The reply is an error if `run` returns false. */
function sendToLocal(agent: AgentProcess, run: (server: SimulatedServer) => unknown, number?: number): void {
  const server = agent.pod.server as SimulatedServer;
  const { me } = agent.plan;
  const done = (result: OrderResult) => {
    agent.driver.peers.expireServer(me);
    agent.driver.results.set(number, result);
    agent.changed();
  };
  agent.serverConnection(me).command(() => run(server), done);
}

/** Changes the server's role like src/programs/agent/election/role-changer.ts. Returns false if the server refuses. */
function setRole(
  { world, plan, name }: AgentProcess,
  server: SimulatedServer,
  { role, master, wasMaster }: Extract<Order, { do: 'set-role' }>,
): boolean {
  if (server.loading) return false;
  if (role.kind === 'leader') {
    server.admittedEpoch = role.epoch;
    if (role.isWritable && !wasMaster) world.promoting(server, name, role.epoch);
    if (role.isWritable) return server.follow(undefined);
    if (!wasMaster) return true;
  } else if (role.kind === 'sealed') {
    server.admittedEpoch = undefined;
    server.feed.disconnectEpoch();
    if (role.staysMaster) return true;
  } else if (role.isHeld) server.loginEpoch = NO_SUCH_EPOCH;
  else server.loginEpoch = plan.isDurable ? role.epoch : undefined;
  server.follow(world.serverAt(master ?? plan.me) as SimulatedServer);
  // The delay lets the reply go out first, because the real command spares the connection that sent it.
  if (wasMaster) server.later(0.1, server.life, () => server.dropClients());
  return true;
}

function sendToSentinel(agent: AgentProcess, address: MemberAddress, run: (sentinel: Sentinel) => unknown): void {
  const sentinel = agent.world.sentinelAt(address) as Sentinel;
  agent.sentinelConnection(address).command(() => run(sentinel));
}

function requestVotes(agent: AgentProcess, number: number, epoch: number, candidate: string): void {
  for (const address of agent.plan.sentinels) {
    const sentinel = agent.world.sentinelAt(address) as Sentinel;
    const seen = agent.driver.peers.sentinels.get(address) as MutableSentinelState;
    const query = (respond: Respond) => {
      const master = seen.view?.monitored ?? seen.view?.master ?? agent.plan.me;
      const vote = isMasterDown(sentinel, master, epoch, candidate);
      respond(() => {
        seen.vote = { order: number, leader: vote.leader ?? '*', epoch: vote.epoch };
      });
    };
    agent.sentinelConnection(address).order(query, () => agent.changed());
  }
}
