import type { Sentinel } from './sentinel.js';
import type { Instance } from './sentinel-instance.js';
import type { SimulatedServer } from './server.js';
import { slaveof } from './server-commands.js';

/** The interval between a Sentinel's hello messages, in milliseconds. */
export const PUBLISH_PERIOD = 2000;

/**
 * Processes a server's INFO reply, like `sentinelRefreshInstanceInfo`. The reply can make the Sentinel advance a
 * failover or reconfigure the server.
 */
export function processInfo(sentinel: Sentinel, instance: Instance, server: SimulatedServer): void {
  const { now } = sentinel;
  instance.infoAt = now;
  instance.runId = server.startedAt + 1;
  const role = server.role;
  if (role === 'replica') {
    const follows = server.link.master?.address ?? '';
    if (follows !== instance.follows) {
      instance.follows = follows;
      instance.configChangedAt = now;
    }
    instance.linkDownMs = server.link.downMs;
    instance.linkUp = server.link.state === 'up';
    instance.priority = server.priority;
    instance.offset = server.replicaOffset;
  } else {
    instance.linkDownMs = 0;
  }
  if (role !== instance.roleReported) {
    instance.roleReported = role;
    instance.roleReportedAt = now;
    if (role === 'replica') instance.configChangedAt = now;
  }
  if (sentinel.tiltSince !== undefined || instance.kind === 'master') return;
  if (role === 'master') seenAsMaster(sentinel, instance);
  else seenAsReplica(sentinel, instance);
}

function seenAsMaster(sentinel: Sentinel, instance: Instance): void {
  const { now } = sentinel;
  if (instance.promoted && sentinel.failover === 'wait-promotion') {
    sentinel.configEpoch = sentinel.failoverEpoch;
    sentinel.failover = 'reconf-replicas';
    sentinel.failoverChangedAt = now;
    sentinel.flush();
    sentinel.world.configured(sentinel);
    sentinel.emit(`+promoted-slave ${instance.address} in epoch ${sentinel.configEpoch}`);
    sentinel.helloSoon();
    return;
  }
  const wait = 4 * PUBLISH_PERIOD;
  if (
    !instance.promoted &&
    masterLooksSane(sentinel) &&
    noDownFor(instance, now, wait) &&
    now - instance.roleReportedAt > wait
  ) {
    const { master } = sentinel;
    instance.command(() => slaveof(instance.target as SimulatedServer, master.target as SimulatedServer));
    sentinel.world.note(() => [sentinel.name, `+convert-to-slave ${instance.address}`]);
  }
}

function seenAsReplica(sentinel: Sentinel, instance: Instance): void {
  const { now } = sentinel;
  const { failoverTimeout } = sentinel.world.engine;
  const { master } = sentinel;
  if (
    instance.follows !== master.address &&
    masterLooksSane(sentinel) &&
    noDownFor(instance, now, failoverTimeout) &&
    now - instance.configChangedAt > failoverTimeout
  ) {
    instance.command(() => slaveof(instance.target as SimulatedServer, master.target as SimulatedServer));
    sentinel.world.note(() => [sentinel.name, `+fix-slave-config ${instance.address}`]);
  }
  if (instance.reconf === 'sent' && instance.follows === sentinel.promoted?.address) instance.reconf = 'inprog';
  if (instance.reconf === 'inprog' && instance.linkUp) instance.reconf = 'done';
}

function masterLooksSane(sentinel: Sentinel): boolean {
  const { master } = sentinel;
  return (
    master.roleReported === 'master' &&
    !master.subjectivelyDown &&
    !sentinel.objectivelyDown &&
    sentinel.now - master.infoAt < 2 * sentinel.world.engine.infoPeriod
  );
}

function noDownFor(instance: Instance, now: number, ms: number): boolean {
  return instance.subjectivelyDownSince === 0 || now - instance.subjectivelyDownSince > ms;
}
