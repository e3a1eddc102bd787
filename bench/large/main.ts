// node bench/run.ts bench/large [--sizes 1,2] [--profiles durable,async] [--servers 3] [--faults 'master killed,...']
//   Fills a topology with the given gigabytes of data, injects faults, and prints the write outage, recovery time, data
//   loss, syncs, load times and memory usage. It needs a disposable cluster and the environment of test:faults.
//   The nodes need three times the memory of a server (twice with two servers, which `durable` does not allow), and the
//   volumes four times as much again.

import { parseArgs } from 'node:util';
import { NODE_IMAGE } from '../../src/constructs/kube/images.js';
import { parseInfo } from '../../src/redis/info.js';
import { NodeAgents } from '../../test/e2e/cluster/support/node-agents.js';
import type { StatefulSet } from '../../test/e2e/cluster/support/objects.js';
import { faultNamed } from '../../test/e2e/faults/catalogue.js';
import { ClusterTarget } from '../../test/e2e/faults/cluster-target.js';
import type { ProfileName } from '../../test/e2e/faults/facts.js';
import type { CatalogueFault } from '../../test/e2e/faults/fault.js';
import { Stage } from '../../test/e2e/faults/stage.js';
import { tryFault } from '../../test/e2e/faults/trial.js';

const FAULTS = 'master killed,pod of the master deleted,node of the master crashes';
const VALUE_BYTES = 10_000;
/** The servers' memory, as a multiple of the data. */
const MEMORY = 2;
/** The extra recovery time allowed per gigabyte of data, in seconds. */
const SECONDS_PER_GB = 60;

const HEADER =
  '| profile | data, GB | fault | without writes, ms | healthy after, s | lost, confirmed | copies | files read in, s | loaded in, s | fork, ms | copied pages, MiB | memory at most |';

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      sizes: { type: 'string', default: '1' },
      profiles: { type: 'string', default: 'durable,async' },
      servers: { type: 'string', default: '3' },
      faults: { type: 'string', default: FAULTS },
    },
  });
  const faults = values.faults.split(',').map(faultNamed);
  const agents = new NodeAgents();
  await agents.start(NODE_IMAGE);
  console.log(`${HEADER}\n${HEADER.replace(/[^|]+/g, '---')}`);
  try {
    for (const gigabytes of values.sizes.split(',').map(Number)) {
      for (const profile of values.profiles.split(','))
        await runFault(profile as ProfileName, { gigabytes, servers: Number(values.servers) }, faults);
    }
  } finally {
    await agents.stop();
  }
  return 0;
}

async function runFault(
  profile: ProfileName,
  { gigabytes, servers }: { readonly gigabytes: number; readonly servers: number },
  faults: readonly CatalogueFault[],
): Promise<void> {
  const stage = await Stage.build(profile, 'redis', { servers, memory: Math.ceil(gigabytes * MEMORY) });
  try {
    const began = performance.now();
    const keys = String((gigabytes * 1e9) / VALUE_BYTES);
    const { master } = await stage.deployment.healthy(90);
    const target = await ClusterTarget.of(stage, master);
    await target.inPod(target.master, 'redis', 'fill.sh', keys, String(VALUE_BYTES));
    console.error(`${profile}, ${gigabytes} GB: filled in ${Math.round((performance.now() - began) / 1000)} s`);
    for (const fault of faults) await row(stage, gigabytes, fault);
  } finally {
    await stage.delete();
  }
}

async function row(stage: Stage, gigabytes: number, fault: CatalogueFault): Promise<void> {
  const { profile } = stage.facts;
  const promises: CatalogueFault['promises'] = (facts) => {
    const promised = fault.promises(facts);
    return promised && { ...promised, healthy: promised.healthy + SECONDS_PER_GB * gigabytes };
  };
  const { writeOutage, healthyAfter, lost, lostConfirmed, broken } = await tryFault(stage, { ...fault, promises });
  const { master } = await stage.deployment.healthy(90);
  const target = await ClusterTarget.of(stage, master);
  const info = async (pod = target.master) =>
    parseInfo(await target.inPod(pod, 'redis', 'ask.sh', 'INFO', 'everything'));
  const ofMaster = await info();
  const all = await Promise.all(target.pods.map(info));
  const max = (name: string) => Math.max(...all.map((each) => Number(each.get(name) ?? 0)));
  const copied = Math.max(max('rdb_last_cow_size'), max('aof_last_cow_size'));
  const cells = [
    ...[profile, gigabytes, fault.name, writeOutage],
    healthyAfter ? Math.round(healthyAfter.healed / 1000) : 'never',
    `${lost}, ${lostConfirmed}`,
    `${ofMaster.get('sync_full')} full, ${ofMaster.get('sync_partial_ok')} partial`,
    (await scanTime(target)).toFixed(1),
    (await loadTime(target)).toFixed(1),
    Math.round(max('latest_fork_usec') / 1000),
    Math.round(copied / 2 ** 20),
    `${Math.round((Math.max(...all.map(memoryOf)) / limitOf(target)) * 100)} %`,
  ];
  console.log(`| ${cells.join(' | ')} |`);
  for (const sentence of broken) console.error(`  ${sentence}`);
}

/** Returns the longest AOF load time in the servers' recent logs, in seconds. */
async function loadTime(target: ClusterTarget): Promise<number> {
  const logs = await Promise.all(
    target.pods.map(({ metadata }) => target.kubectl(['logs', metadata.name, '-c', 'redis', '--tail=200'])),
  );
  const times = [...logs.join('\n').matchAll(/DB loaded from append only file: ([\d.]+) seconds/g)];
  return Math.max(0, ...times.map(([, seconds]) => Number(seconds)));
}

/** Estimates a server's peak memory in bytes: its RSS plus the copy-on-write size of the last fork. */
function memoryOf(info: ReadonlyMap<string, string>): number {
  const of = (name: string) => Number(info.get(name) ?? 0);
  return of('used_memory_rss') + Math.max(of('rdb_last_cow_size'), of('aof_last_cow_size'));
}

/** Returns the memory limit of the server container, in bytes. */
function limitOf({ deployment }: ClusterTarget): number {
  const [set] = deployment.manifest.ofKind<StatefulSet>('StatefulSet');
  const limit =
    set?.spec.template.spec.containers.find(({ name }) => name === 'redis')?.resources?.limits?.memory ?? '';
  const [, number, unit = ''] = /^(\d+)([MG]i)$/.exec(limit) ?? [];
  if (number === undefined) throw new Error(`the container has a limit of '${limit}', neither Mi nor Gi`);
  return Number(number) * (unit === 'Gi' ? 2 ** 30 : 2 ** 20);
}

/**
 * Returns the longest time from the start of a container to the start of its server, in seconds. During this time, the
 * agent checks the data files and determines the server's role.
 */
async function scanTime(target: ClusterTarget): Promise<number> {
  const times = target.pods.map(async ({ metadata, status }) => {
    const container = status.containerStatuses?.find(({ name }) => name === 'redis');
    const since = Date.parse(container?.state?.running?.startedAt ?? '');
    const log = await target.kubectl(['logs', metadata.name, '-c', 'redis', '--timestamps']);
    const [began = ''] = log.match(/^\S+(?=.* Redis is starting )/m) ?? [];
    return (Date.parse(began) - since) / 1000;
  });
  return Math.max(0, ...(await Promise.all(times)).filter((seconds) => !Number.isNaN(seconds)));
}
