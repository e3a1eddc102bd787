import { COMPONENT } from '../../contract/labels.js';
import { hasReadOnlyData, isRestoring, isSyncedStandby } from '../../contract/receiving.js';
import type { DataSummary } from '../../contract/replacement.js';
import { incarnationsOf } from '../backups/incarnation.js';
import type { BackupJobs } from '../shared/backup-jobs.js';
import { BridgePod } from '../shared/bridge-pod.js';
import type { ObservedPod } from '../status/observation.js';
import { observeMembers } from '../status/observe.js';

/** The data that an in-place restore would replace. */
export interface RunningData {
  /** The ID that `--replace` must name. During an unfinished restore, it is the ID from before that restore. */
  readonly id: string;
  /** The ID of the data set that the last finished restore has replaced. */
  readonly replaced?: string;
  readonly data: DataSummary;
  /** Whether the topology is in a state in which a backup Job can read its data. */
  readonly canBackUp: boolean;
  /** A sentence about the effect on the other site. Undefined without `standbyOf`. */
  readonly siteEffect?: string;
}

/** Asks the agents about the topology's data. Throws if the topology cannot be restored in place now. */
export async function observeRunningData(jobs: BackupJobs): Promise<RunningData> {
  const { names, kubectl, signal } = jobs;
  const { sets, pods, allPods } = await observeMembers(names.topology, kubectl, signal);
  const hasPod = (component: string) => allPods.some(({ metadata }) => metadata.labels?.[COMPONENT] === component);
  if (hasPod('mover')) {
    throw new Error(
      "A migration's mover pod could overwrite the restored data, or copy it to the other Redis deployment. Remove 'migrateFrom' or 'migrateTo' first.",
    );
  }
  const size = sets.find(({ name }) => name === names.servers)?.replicas ?? 0;
  const statuses = incarnationsOf(pods);
  const status =
    statuses.find((one) => one.id && statuses.filter(({ id }) => id === one.id).length > size / 2) ??
    statuses.find(isRestoring);
  if (status?.id === undefined || statuses.length <= size / 2) {
    throw new Error(
      `A restore needs a majority of the servers' agents to report the same data set, and ${statuses.length} of ${size} reply. Run 'cdkrs status' to see why.`,
    );
  }
  if (status.writer?.migration && status.writer.role !== 'active') {
    throw new Error(
      `The topology is read-only because of a cutover to ${status.writer.migration.external}. Nothing was changed. See docs/migration.md#make-the-topology-writable-again`,
    );
  }
  const unfinished = isRestoring(status) ? status.load?.replaces : undefined;
  const id = unfinished?.id ?? status.id;
  const infos = pods.flatMap(loadedInfoOf);
  const master = infos.find(({ role }) => role === 'master');
  const counts = (master ? [master] : infos).flatMap(({ keys }) => keys ?? []);
  const keys = counts.length > 0 ? Math.max(...counts) : undefined;
  const syncedAt = isSyncedStandby(status) ? status.writer?.syncedAt : undefined;
  const lastWrite = syncedAt === undefined ? master && 'now' : new Date(syncedAt).toISOString();
  return {
    id,
    replaced: status.load?.replaces?.id,
    data: { name: `the running data set ${id}`, keys: unfinished ? unfinished.keys : keys, lastWrite },
    canBackUp: master !== undefined || hasReadOnlyData(status),
    siteEffect: hasPod('bridge') ? await effectOnOtherSite(jobs, status.writer?.role === 'active') : undefined,
  };
}

function loadedInfoOf({ agent }: ObservedPod) {
  const info = agent?.known?.servers[agent.known.plan.me]?.info;
  return info && !info.loading && agent?.known?.server.state === 'running' ? [info] : [];
}

/** @throws Error if this site is read-only, and the other site accepts writes */
async function effectOnOtherSite({ kubectl, names, signal }: BackupJobs, isActive: boolean): Promise<string> {
  if (isActive) return "The standby keeps its data until you run 'cdkrs follow' on it.";
  const { peer } = await new BridgePod(kubectl, names.topology).status({ signal });
  if (peer?.record.role === 'active' && peer.hasMaster) {
    throw new Error(
      'This site is read-only, and the other site accepts writes. Restore the other site instead, or promote this site first. Nothing was changed.',
    );
  }
  return 'This site becomes the active one. If the other site returns, it becomes read-only and keeps its data.';
}
