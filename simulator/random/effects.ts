import { SimulatedWriter } from '../model/clients.js';
import { bothWays } from '../model/fault-injector.js';
import { COMMANDS, type Impairment, REPLICATION, REPORTS } from '../model/network.js';
import { detailsOf, type Random } from '../model/random.js';
import type { SimulatedServer } from '../model/server.js';
import { FAULTS_END, type Fault, limitedBandwidth } from './faults.js';
import type { FaultEffect, FaultEffects, FaultSchedule } from './schedule.js';

/** The mean pause of a virtual machine during a live migration, in milliseconds. */
const NODE_PAUSE_MS = 1000;
/**
 * The timing of the fault `pause-agents`: all agents pause for `ms` milliseconds, once per `every` milliseconds. A
 * pause is long enough to make a master's heartbeat late, so that the other agents probe its node.
 */
const AGENTS_PAUSE = { ms: 700, every: 3000 };
/** The simulated time at which an unfinished rolling restart is abandoned, in milliseconds. */
const ROLLOUT_DEADLINE = FAULTS_END + 20_000;
/** How long the topology gets to recover from a forged Sentinel hello message, in milliseconds. */
const REPAIR_MS = 3000;
const PARTS = ['agent', 'server', 'sentinel'] as const;

/** The effect of each kind of fault on the pod `host`. */
export const FAULT_EFFECTS: FaultEffects = {
  'kill-server': killServer,
  'kill-server-twice'(schedule, host, { kind, chance }) {
    killServer(schedule, host);
    schedule.after(200 + 4000 * chance, () => {
      if (schedule.victims.mayInject(host, kind)) killServer(schedule, host);
    });
  },
  'hang-server'(schedule, host, { lasts }) {
    if (!schedule.pod(host).server?.alive) return;
    schedule.disturb(host, lasts);
    schedule.stall('server', host, lasts);
  },
  'kill-sentinel': (schedule, host) => schedule.kill('sentinel', host),
  'hang-sentinel': (schedule, host, { lasts }) => schedule.stall('sentinel', host, lasts),
  'kill-agent'(schedule, host) {
    if (schedule.pod(host).server?.pauses.isOn) schedule.disturb(host, 1);
    schedule.kill('agent', host);
  },
  'hang-agent'(schedule, host, { lasts }) {
    // A master whose writes are paused stays paused without its agent, so a failover is justified.
    if (schedule.pod(host).server?.pauses.isOn) schedule.disturb(host, lasts);
    schedule.stall('agent', host, lasts);
  },
  'kill-gateway'(schedule, host, { lasts }) {
    const relay = schedule.world.relays[host];
    schedule.disturb(host, lasts);
    relay?.end();
    schedule.after(lasts, () => relay?.alive === false && schedule.pod(host).state === 'running' && relay.start());
  },
  'hang-gateway'(schedule, host, { lasts }) {
    const resume = schedule.world.relays[host]?.stop();
    schedule.disturb(host, lasts);
    if (resume) schedule.after(lasts, resume);
  },
  'kill-containers'(schedule, host) {
    schedule.disturb(host, 1);
    for (const part of PARTS) schedule.kill(part, host);
  },
  'freeze-pod': (schedule, host, { lasts }) => freeze(schedule, host, lasts),
  'starve-pod'(schedule, host, { lasts, chance }) {
    schedule.disturb(host, lasts);
    starve(schedule, host, schedule.now + lasts, detailsOf(chance, 'starve'));
  },
  'slow-disk'(schedule, host, { lasts, chance }) {
    if (schedule.world.disks[host]?.slowness !== 0) return;
    schedule.disturb(host, lasts);
    // Two such fsyncs in a row still fit within max-lag.
    schedule.slowDisk(host, 50 + 650 * chance);
    schedule.after(lasts, () => schedule.slowDisk(host, 0));
  },
  'delete-pod': (schedule, host, { chance }) => deletePod(schedule, host, 1000 + 4000 * chance),
  'kill-pod': (schedule, host, { chance }) => killPod(schedule, host, 1000 + 4000 * chance),
  'lose-volume': (schedule, host, { chance }) =>
    killPod(schedule, host, 300 + 4000 * chance, schedule.victims.mayLoseData(host)),
  'damage-file'(schedule, host) {
    const { volume } = schedule.pod(host);
    if (volume.aof && schedule.victims.mayLoseData(host)) volume.damaged = true;
    killServer(schedule, host);
  },
  'crash-node': crashNode,
  'isolate-node': isolateNode,
  'cut-pair': cutPair,
  'pause-node'(schedule, host, fault) {
    const lasts = NODE_PAUSE_MS * (0.5 + fault.chance);
    isolateNode(schedule, host, { ...fault, lasts });
    freeze(schedule, host, lasts);
  },
  'pause-agents'(schedule, _, { lasts }) {
    const pause = () => {
      for (const { host } of schedule.world.pods) schedule.stall('agent', host, AGENTS_PAUSE.ms);
    };
    for (let at = 0; at < lasts; at += AGENTS_PAUSE.every) schedule.after(at, pause);
  },
  'lose-packets': impair((chance) => ({ loss: 0.05 + 0.15 * chance, delay: 0 })),
  'delay-packets': impair((chance) => ({ loss: 0, delay: 50 + 100 * chance })),
  'forge-hello'(schedule, host, { chance }) {
    const { world, victims } = schedule;
    victims.spareUntil = world.events.now + REPAIR_MS;
    const { server, agent } = schedule.pod(host);
    // Only the master's agent repairs the Sentinels after a forged hello message. If that agent hangs, the Sentinels
    // fail over from the attacker's server to a replica.
    if (agent?.stopped) schedule.disturb(host, REPAIR_MS);
    if (server) world.hostileClient?.forgeHello(server, chance < 0.5);
  },
  'announce-replica'(schedule, host, { lasts }) {
    const { server } = schedule.pod(host);
    const close = server && schedule.world.hostileClient?.announceReplica(server);
    if (close) schedule.after(lasts, close);
  },
  switchover: requestSwitchover,
  'rewrite-file': command((server) => server.file.startRewrite()),
  'disconnect-replicas': command((server) => server.feed.disconnectAll()),
  'disconnect-clients': command((server) => server.dropClients()),
  unpause: command((server) => server.unpause()),
  'sentinel-failover'({ world }, _, { chance }) {
    const sentinel = detailsOf(chance, 'sentinel-failover').pick(world.sentinels);
    for (const { host } of world.servers) world.checks.plannedSwitchover(host);
    sentinel.receive(() => sentinel.failoverAsked());
  },
  'stall-connection'(schedule, host, { lasts, chance }) {
    const random = detailsOf(chance, 'stall-connection');
    const other = random.pick(schedule.world.pods.filter((pod) => pod.host !== host)).host;
    const [from, to] = random.pick(bothWays(host, other));
    schedule.world.network.stall(from, to, random.pick([REPLICATION, REPLICATION, REPORTS, COMMANDS]), lasts);
    schedule.disturb(host, lasts);
    schedule.disturb(other, lasts);
  },
  'stop-all': stopAll,
  'roll-all': (schedule) => rollOut(schedule, schedule.world.setting.servers - 1),
  'kill-sentinels'(schedule) {
    for (const { host } of schedule.world.sentinels) schedule.kill('sentinel', host);
  },
  'fail-disk': sickness((schedule, host) => schedule.failDisk(host)),
  'stall-disk': (schedule, host, { lasts }) => stallDisk(schedule, host, lasts),
  'stall-all-disks'(schedule, _, { lasts }) {
    for (const { host } of schedule.world.pods) stallDisk(schedule, host, lasts);
  },
  'fill-disk': sickness((schedule, host, chance) => {
    const { disk } = schedule.pod(host);
    const level = chance < 0.6 ? 'full' : 'nearlyFull';
    disk[level] = true;
    return () => {
      disk[level] = false;
    };
  }),
  'limit-bandwidth': sickness((schedule, host, chance) =>
    schedule.limitBandwidth(schedule.linksOf(host), limitedBandwidth(schedule.world.setting, chance)),
  ),
  'drop-large-packets': sickness((schedule, host) => schedule.dropLargePackets(schedule.linksOf(host))),
  'block-server-port': sickness((schedule, host) => schedule.blockPort(host, 'server')),
  'block-sentinel-port': sickness((schedule, host) => schedule.blockPort(host, 'sentinel')),
  'block-agent-port': sickness((schedule, host) => schedule.blockPort(host, 'agent')),
  // The pod still counts as healthy, so it must take part in the failover after another pod's fault.
  'step-clock'(schedule, host, { lasts, chance }) {
    const random = detailsOf(chance, 'step-clock');
    const ms = Math.round(random.pick([-1, -1, 1]) * random.scaled(1000, 600_000));
    schedule.world.note(() => ['FAULT', `the clock steps by ${ms} ms`]);
    schedule.stepClock(host, ms);
    schedule.after(lasts, () => {});
  },
  'hang-other-agents'(schedule, host, { lasts }) {
    for (const pod of schedule.world.pods) if (pod.host !== host) schedule.stall('agent', pod.host, lasts);
  },
};

/** Creates a lasting fault. `begin` injects it, and returns the function that ends it. */
function sickness(begin: (schedule: FaultSchedule, host: number, chance: number) => () => void): FaultEffect {
  return (schedule, host, { lasts, chance }) => {
    schedule.disturb(host, lasts);
    schedule.after(lasts, begin(schedule, host, chance));
  };
}

function stallDisk(schedule: FaultSchedule, host: number, ms: number): void {
  // The model cannot prolong a request that is already waiting.
  if (schedule.pod(host).disk.stallMs > 0) return;
  schedule.disturb(host, ms);
  schedule.stallDisk(host, ms);
}

function command(execute: (server: SimulatedServer) => void): FaultEffect {
  return (schedule, host) => {
    const { server } = schedule.pod(host);
    server?.receive(() => execute(server));
  };
}

function killServer(schedule: FaultSchedule, host: number): void {
  schedule.disturb(host, 1);
  schedule.kill('server', host);
}

/** Requests a switchover to a random server, healthy or not. Some requests are sent twice. */
function requestSwitchover(schedule: FaultSchedule, host: number, { at, chance }: Fault): void {
  const { sentinels, servers, checks } = schedule.world;
  const random = detailsOf(chance, 'switchover');
  const to = random.chance(0.8) ? random.below(servers.length) : undefined;
  const epoch = Math.max(...sentinels.map((sentinel) => (sentinel.alive ? sentinel.helloMessage().configEpoch : 0)));
  const send = (id: string) => {
    const pod = schedule.pod(host);
    checks.plannedSwitchover(host);
    pod.run.switchover = { id, to, epoch, madeAt: schedule.now };
    pod.agent?.changed();
  };
  send(`${at}`);
  if (random.chance(0.3)) schedule.after(random.scaled(1, 1000), () => send(`${at} again`));
}

function freeze(schedule: FaultSchedule, host: number, ms: number): void {
  schedule.disturb(host, ms);
  const resumes = PARTS.map((part) => schedule.pod(host)[part]?.stop());
  schedule.after(ms, () => {
    for (const resume of resumes) resume?.();
  });
}

/** Stalls the pod's processes repeatedly, as CPU throttling does. */
function starve(schedule: FaultSchedule, host: number, until: number, random: Random): void {
  if (schedule.now >= until) return;
  for (const part of PARTS) {
    const resume = schedule.stop(part, host);
    if (resume) schedule.after(random.between(30, 400), resume);
  }
  schedule.after(random.between(400, 700), () => starve(schedule, host, until, random));
}

function deletePod(schedule: FaultSchedule, host: number, awayMs: number, volumeLost = false): void {
  if (schedule.pod(host).state !== 'running') return;
  const { checks } = schedule.world;
  checks.disturbed(host);
  schedule.delete(host, { awayMs, volumeLost, recreated: () => checks.undisturbed(host) });
}

function killPod(schedule: FaultSchedule, host: number, awayMs: number, volumeLost = false): void {
  if (schedule.pod(host).state !== 'running') return;
  schedule.disturb(host, awayMs);
  schedule.crash(host, { awayMs, volumeLost });
}

function crashNode(schedule: FaultSchedule, host: number, { lasts, chance }: Fault): void {
  const pod = schedule.pod(host);
  if (pod.state === 'gone') return;
  // The interrupted deletion will never finish, so record the end of that fault here.
  if (pod.state === 'deleting') schedule.world.checks.undisturbed(host);
  const heal = schedule.isolate([host]);
  schedule.cutPower(host);
  schedule.disturb(host, lasts);
  if (lasts === Number.POSITIVE_INFINITY) schedule.victims.lost.add(host);
  schedule.after(Math.max(lasts, 2000), () => {
    heal();
    if (chance < 0.1 && schedule.victims.mayLoseData(host)) pod.loseVolume();
    pod.create();
  });
}

/** Cuts the pod off from the network. In half of the cases, a client is cut off with it and keeps writing. */
function isolateNode(schedule: FaultSchedule, host: number, { lasts, chance }: Fault): void {
  const heal = schedule.isolate([host]);
  schedule.disturb(host, lasts);
  const { sentinel } = schedule.pod(host);
  const client = chance < 0.5 && sentinel ? new SimulatedWriter(schedule.world, host, 100 + host, sentinel) : undefined;
  client?.begin();
  if (lasts === Number.POSITIVE_INFINITY) schedule.victims.lost.add(host);
  schedule.after(lasts, () => {
    heal();
    if (client) client.stopped = true;
  });
}

function cutPair(schedule: FaultSchedule, host: number, { lasts, chance }: Fault): void {
  const others = schedule.world.pods.filter((pod) => pod.host !== host);
  const other = others[Math.floor(chance * others.length)]?.host;
  if (other === undefined) return;
  const isOneWay = detailsOf(chance, 'cut-pair').chance(0.3);
  const heal = schedule.cut(isOneWay ? [[host, other]] : bothWays(host, other));
  schedule.disturb(host, lasts);
  schedule.disturb(other, lasts);
  schedule.after(lasts, heal);
}

function impair(draw: (chance: number) => Impairment): FaultEffect {
  return (schedule, host, { lasts, chance }) => {
    const { impairments } = schedule.world.network;
    impairments.set(host, draw(chance));
    schedule.disturb(host, lasts);
    schedule.after(lasts, () => impairments.delete(host));
  };
}

/** Stops all pods. In some runs, the master's pod returns without its volume, or does not return at all. */
function stopAll(schedule: FaultSchedule, master: number, { lasts, chance }: Fault): void {
  const { pods, setting } = schedule.world;
  const { lost } = schedule.victims;
  const isGraceful = chance < 0.4;
  const random = detailsOf(chance, 'stop-all');
  const draw = random.next();
  // If the master's data is lost, an operator may have to choose the next master. With `durable`, it is unknown which
  // server has every confirmed write. With two servers, the remaining one is not a majority.
  const needsOperator = setting.policy.isDurable || setting.servers === 2;
  for (const pod of pods) {
    const awayMs = 500 + random.between(0, Math.min(lasts, 6000));
    const isMaster = pod.host === master && pod.server !== undefined;
    const volumeLost = isMaster && draw < 0.15 && setting.profile !== 'cache' && schedule.victims.mayLoseData(pod.host);
    if (isGraceful) deletePod(schedule, pod.host, awayMs, volumeLost);
    else if (isMaster && draw > 0.85) {
      schedule.disturb(pod.host, Number.POSITIVE_INFINITY);
      pod.killAll();
      lost.add(pod.host);
      schedule.after(Number.POSITIVE_INFINITY, () => pod.create());
    } else {
      pod.server?.end();
      if (draw > 0.4) pod.volume.losePower();
      killPod(schedule, pod.host, awayMs, volumeLost);
    }
    if (needsOperator && volumeLost) schedule.lostInOutage = 'volume';
    else if (needsOperator && lost.has(pod.host)) schedule.lostInOutage ??= 'pod';
  }
}

/** A rolling restart from the highest ordinal down. Each pod is deleted when the previous pod is healthy again. */
function rollOut(schedule: FaultSchedule, ordinal: number): void {
  if (ordinal < 0 || schedule.now > ROLLOUT_DEADLINE) return;
  const poll = () => {
    if (schedule.victims.isHealthy(ordinal)) rollOut(schedule, ordinal - 1);
    else if (schedule.now < ROLLOUT_DEADLINE) schedule.after(500, poll);
  };
  deletePod(schedule, ordinal, 1000);
  schedule.after(1500, poll);
}
