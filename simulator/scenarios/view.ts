import { longestGap } from '../../src/redis/outages.js';
import type { ContainerState, SimulatedPod } from '../model/pod.js';
import type { Sentinel } from '../model/sentinel.js';
import type { SimulatedServer } from '../model/server.js';
import { podsOnNode } from './placement.js';
import { type Losses, lossesOf, type ScenarioRun } from './scenario-run.js';

/** The display status of a component: healthy, in transition or failed. */
export type Health = 'well' | 'busy' | 'broken';

export interface PartView {
  readonly name: string;
  readonly text: string;
  readonly health: Health;
}

export interface ServerView extends PartView {
  readonly role: 'master' | 'replica' | 'none';
  /** The ordinal of the server that this replica is configured to replicate from. */
  readonly follows?: number;
  readonly inSync: boolean;
}

export interface PodView {
  readonly host: number;
  readonly name: string;
  readonly text: string;
  readonly server?: ServerView;
  readonly sentinel?: PartView;
  readonly agent: PartView;
}

export interface NodeView {
  readonly node: number;
  readonly zone: number;
  readonly text: string;
  readonly health: Health;
  readonly pods: readonly PodView[];
}

export interface View {
  readonly now: number;
  readonly clients: readonly PartView[];
  readonly nodes: readonly NodeView[];
  readonly master?: string;
  readonly healthProblem: string;
}

/** Returns a snapshot of the simulation for display. */
export function viewOf(scenario: ScenarioRun): View {
  const { world, places, target } = scenario;
  const nodes = Array.from({ length: places.nodes }, (_, node): NodeView => {
    const isPoweredOff = target.isPoweredOff(node);
    const isCutOff = target.isIsolated(node);
    return {
      node,
      zone: places.zoneOf[node] as number,
      text: isPoweredOff ? 'powered off' : isCutOff ? 'isolated' : 'up',
      health: isPoweredOff || isCutOff ? 'broken' : 'well',
      pods: podsOnNode(places, node).map((host) => podOf(world.pods[host] as SimulatedPod)),
    };
  });
  return {
    now: scenario.now,
    clients: clientsOf(scenario),
    nodes,
    master: world.newestMaster()?.name,
    healthProblem: scenario.healthProblem,
  };
}

function clientsOf({ world, places }: ScenarioRun): PartView[] {
  return world.writers.map(({ host, writesTo, stopped }, index) => {
    const where = host === world.clientHost ? '' : ` (on node ${(places.nodeOf[host] as number) + 1})`;
    const text = stopped ? 'is gone' : writesTo ? `writes to ${writesTo.name}` : 'is looking for the master';
    return { name: `client ${index + 1}${where}`, text, health: writesTo ? 'well' : 'busy' };
  });
}

function podOf(pod: SimulatedPod): PodView {
  const { host, server, sentinel, agent, state } = pod;
  return {
    host,
    name: `pod ${pod.name}`,
    text: state === 'running' ? 'runs' : state === 'deleting' ? 'is being deleted' : 'is gone',
    ...(server && { server: serverOf(server, pod) }),
    ...(sentinel && { sentinel: sentinelOf(sentinel, pod) }),
    agent: {
      name: `agent-${pod.name}`,
      text: agent === undefined ? 'is down' : agent.stopped ? 'hangs' : 'runs',
      health: agent === undefined || agent.stopped ? 'broken' : 'well',
    },
  };
}

function serverOf(server: SimulatedServer, { serverContainer, agent }: SimulatedPod): ServerView {
  if (server.alive) return server.role === 'master' ? masterOf(server) : replicaOf(server);
  return { name: server.name, role: 'none', inSync: false, ...notRunning(serverContainer, agent?.why.start) };
}

function notRunning({ state }: ContainerState, reason = 'not started by its agent yet'): Omit<PartView, 'name'> {
  return state === 'waiting' ? { text: `waiting: ${reason}`, health: 'busy' } : { text: 'is down', health: 'broken' };
}

function diskText({ disk }: SimulatedServer): string {
  if (disk.full) return ', its disk is full';
  return disk.slowness > 0 ? ', its disk is slow' : '';
}

function masterOf(server: SimulatedServer): ServerView {
  const online = server.feed.slots.filter((slot) => slot.state === 'online').length;
  const view = (state: string, health: Health): ServerView => {
    const text = `master, ${state}, ${online} ${online === 1 ? 'replica' : 'replicas'} online${diskText(server)}`;
    return { name: server.name, role: 'master', inSync: true, text, health };
  };
  if (server.stopped) return view('hangs', 'broken');
  if (server.loading) return view('loading data', 'busy');
  return server.isPaused ? view('writes are paused', 'busy') : view('runs', 'well');
}

function replicaOf(server: SimulatedServer): ServerView {
  const { name, link, role, stopped: isStopped } = server;
  const follows = link.master?.ordinal;
  const master = link.master?.name ?? 'an unknown master';
  const state = {
    none: 'has no master',
    idle: `waiting to connect to ${master}`,
    connecting: `connecting to ${master}`,
    copying: `waiting for a full sync from ${master}`,
    loading: `loading a full sync from ${master}`,
    up: `in sync with ${master}`,
  }[link.state];
  const inSync = link.state === 'up' && !isStopped;
  return {
    name,
    role,
    inSync,
    ...(follows !== undefined && { follows }),
    text: `replica, ${isStopped ? 'hangs' : state}${diskText(server)}`,
    health: isStopped ? 'broken' : inSync ? 'well' : 'busy',
  };
}

function sentinelOf(sentinel: Sentinel, { sentinelContainer, agent }: SimulatedPod): PartView {
  const name = sentinel.name;
  if (!sentinel.alive) return { name, ...notRunning(sentinelContainer, agent?.why.sentinel) };
  if (sentinel.stopped) return { name, text: 'hangs', health: 'broken' };
  const { master, configEpoch, objectivelyDown, tiltSince } = sentinel;
  const down = objectivelyDown
    ? ', which a quorum considers down'
    : master.subjectivelyDown
      ? ', which it considers down'
      : '';
  const tilt = tiltSince === undefined ? '' : '; in TILT mode';
  const failover = sentinel.failoverInProgress ? '; failover in progress' : '';
  const named = `redis-${(master.target as SimulatedServer).ordinal}`;
  return {
    name,
    text: `reports ${named} in epoch ${configEpoch}${down}${failover}${tilt}`,
    health: down !== '' || tilt !== '' ? 'busy' : 'well',
  };
}

export interface LedgerView {
  readonly acknowledged: number;
  readonly confirmed: number;
  readonly refused: number;
  /** The lost writes. Undefined while there is no master. */
  readonly losses?: Losses;
  /**
   * The longest gap between acknowledged writes of the clients outside the pods, in milliseconds. Only writes since the
   * start time passed to `ledgerOf()` count.
   */
  readonly gap: number;
}

export function ledgerOf({ world, now }: ScenarioRun, from: number): LedgerView {
  const { acknowledged, confirmed, refused, acknowledgedTimes } = world.ledger;
  const times = acknowledgedTimes.filter((time) => time >= from);
  const gap = longestGap(times, { from: Math.min(from, now), to: now }).ms;
  return { acknowledged, confirmed, refused, losses: lossesOf(world), gap };
}
