import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../simulator/model/random.js';
import { signalAll } from '../../../src/cli/rehearse/processes.js';
import { storeSwitchoverRequest } from '../../../src/programs/agent/election/switchover-request.js';
import type { Machines } from '../../support/machines/machines.js';
import type { ContainerName, Traffic } from '../../support/rehearsal-network.js';
import { forceSentinelFailover } from '../../support/sentinel-failover.js';

/** The faults of a burst start within this time, and most last longer, so they overlap. */
const BURST_START_MS = 2000;
/** The longest faults outlast the Sentinels' `down-after`. */
const DURATION_MS = [500, 8000] as const;
/** The time that an agent gets to begin a switchover. */
const SWITCHOVER_START_MS = 1000;

export interface FaultTarget {
  readonly machines: Machines;
  readonly pod: string;
  readonly others: readonly [string, string];
  /** The master at the start of the burst. */
  readonly master: string;
  readonly durationMs: number;
}

/** Injects a fault, and resolves when it has ended. Resolves to false if its target was already down, or refused. */
type Fault = (target: FaultTarget) => Promise<boolean>;

export const FAULTS = {
  'server killed': (target) => kill(target, 'redis'),
  'agent killed': (target) => kill(target, 'agent'),
  'Sentinel killed': (target) => kill(target, 'sentinel'),
  'gateway killed': (target) => kill(target, 'gateway'),
  'pod killed': (target) => stop(target, 'crashPod'),
  'pod deleted': (target) => stop(target, 'deletePod'),
  'server paused': (target) => pause(target, 'redis'),
  'agent paused': (target) => pause(target, 'agent'),
  'Sentinel paused': (target) => pause(target, 'sentinel'),
  'pod paused': (target) => pause(target, 'redis', 'agent', 'sentinel', 'gateway'),
  'pod isolated': (target) => drop(target, linksBetween(target.pod, target.others)),
  'link between two pods cut': (target) => drop(target, linksBetween(target.pod, [target.others[0]])),
  'replication delayed': delayReplication,
  'power cut of one pod': (target) => cutPower(target, [target.pod]),
  'power cut of two pods': (target) => cutPower(target, [target.pod, target.others[0]]),
  'power cut of all pods': (target) => cutPower(target, [target.pod, ...target.others]),
  'volume lost': loseVolume,
  rewrite,
  switchover,
  'SENTINEL FAILOVER': sentinelFailover,
} satisfies Record<string, Fault>;

export type FaultName = keyof typeof FAULTS;

/** The faults that make a server load or replace its files. A restarted server gets a full sync. */
export const ROUND_FAULTS: readonly FaultName[] = [
  'server killed',
  'pod killed',
  'pod deleted',
  'power cut of one pod',
  'power cut of all pods',
  'rewrite',
  'switchover',
];

export interface PlannedFault {
  readonly name: FaultName;
  /** The target's distance from the master in the ring of ordinals. 0 is the master. */
  readonly offset: number;
  readonly delayMs: number;
  readonly durationMs: number;
}

/** Draws two to five faults, of which at most one is a lost volume. Half of them target the master. */
export function planBurst(random: Random, choices = Object.keys(FAULTS) as readonly FaultName[]): PlannedFault[] {
  let names = choices;
  return Array.from({ length: 2 + random.below(4) }, () => {
    const name = random.pick(names);
    if (name === 'volume lost') names = names.filter((other) => other !== name);
    return {
      name,
      offset: random.pick([0, 0, 1, 2]),
      // A switchover comes early, because it is refused once another fault has begun.
      delayMs: random.below(name === 'switchover' ? BURST_START_MS / 10 : BURST_START_MS),
      durationMs: Math.round(random.scaled(...DURATION_MS)),
    };
  });
}

async function kill({ machines, pod, durationMs }: FaultTarget, name: ContainerName): Promise<boolean> {
  const container = machines.rehearsal.container(pod, name);
  const { processes } = container;
  // An OOM kill hits the server or Sentinel and spares its launch script.
  const servers = processes.filter(({ program }) => program.endsWith('-server'));
  container.hold();
  signalAll(servers.length > 0 ? servers : processes, 'SIGKILL');
  await sleep(durationMs);
  container.release();
  return processes.length > 0;
}

async function pause({ machines, pod, durationMs }: FaultTarget, ...names: ContainerName[]): Promise<boolean> {
  const running = () => names.flatMap((name) => machines.rehearsal.container(pod, name).processes);
  const paused = running();
  signalAll(paused, 'SIGSTOP');
  await sleep(durationMs);
  signalAll(running(), 'SIGCONT');
  return paused.length > 0;
}

async function stop({ machines, pod, durationMs }: FaultTarget, method: 'crashPod' | 'deletePod'): Promise<boolean> {
  if (machines.isDown(pod)) return false;
  await machines.restartAfter(pod, async () => {
    await machines.rehearsal[method](pod);
    await sleep(durationMs);
  });
  return true;
}

/** Clients still reach both sides, so that they would notice a second master. */
function linksBetween(pod: string, others: readonly string[]): Traffic[] {
  return [{ from: others, to: pod }, ...others.map((to) => ({ from: [pod], to }))];
}

async function drop({ machines, durationMs }: FaultTarget, traffic: readonly Traffic[]): Promise<boolean> {
  const heal = machines.network.drop(...traffic);
  await sleep(durationMs);
  heal();
  return true;
}

/** Holds back the replication stream to one replica. TCP delivers it later, and all other connections keep working. */
function delayReplication(target: FaultTarget): Promise<boolean> {
  const { pod, others, master } = target;
  const replica = pod === master ? others[0] : pod;
  return drop(target, [{ from: [replica], container: 'redis', to: master, packets: 'reply data' }]);
}

async function cutPower({ machines, durationMs }: FaultTarget, pods: readonly string[]): Promise<boolean> {
  await machines.cutPower(pods, sleep(durationMs));
  return true;
}

async function loseVolume({ machines, pod, durationMs }: FaultTarget): Promise<boolean> {
  await machines.restartAfter(pod, async () => {
    await machines.rehearsal.crashPod(pod);
    await Promise.all([machines.disk(pod).erase(), sleep(durationMs)]);
  });
  return true;
}

async function rewrite({ machines: { rehearsal }, pod }: FaultTarget): Promise<boolean> {
  return (await rehearsal.view.redis(pod, 'BGREWRITEAOF').catch(() => undefined)) !== undefined;
}

async function switchover({ machines: { rehearsal }, master }: FaultTarget): Promise<boolean> {
  const { configEpoch } = await rehearsal.view.sentinelView(master);
  const agent = rehearsal.container(master, 'agent');
  if (configEpoch < 0 || !agent.running) return false;
  const logged = agent.output().length;
  storeSwitchoverRequest(join(rehearsal.folder, master, 'volumes/run'), { id: randomUUID(), epoch: configEpoch });
  await sleep(SWITCHOVER_START_MS);
  return agent.output().includes('switchover-started', logged);
}

async function sentinelFailover({ machines: { rehearsal }, pod }: FaultTarget): Promise<boolean> {
  const reply = forceSentinelFailover(rehearsal, pod);
  return (await reply.catch(() => undefined)) === 'OK';
}
