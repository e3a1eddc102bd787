import type { ConnectedReplica, MasterView, ServerInfo } from './observed-state.js';
import { ACK_INTERVAL_MS, receivesFromMaster } from './views.js';

/** Whether two INFO replies differ only in values that an idle agent ignores, such as offsets and counters. */
export function isEquivalentInfo(info: ServerInfo, before: ServerInfo | undefined): boolean {
  return (
    before !== undefined &&
    info.role === before.role &&
    info.loading === before.loading &&
    info.priority === before.priority &&
    info.master === before.master &&
    info.linkUp === before.linkUp &&
    info.syncing === before.syncing &&
    info.rewriting === before.rewriting &&
    info.rejections === before.rejections &&
    info.fileWrites === before.fileWrites &&
    (info.role === 'master' || (receivesFromMaster(info) && receivesFromMaster(before))) &&
    info.replicas.length === before.replicas.length &&
    info.replicas.every((replica, index) => {
      const other = before.replicas[index] as ConnectedReplica;
      const isSameLagClass = replica.lagMs <= ACK_INTERVAL_MS === other.lagMs <= ACK_INTERVAL_MS;
      const keepsUp = !replica.online || replica.offset >= before.offset;
      return replica.address === other.address && replica.online === other.online && isSameLagClass && keepsUp;
    })
  );
}

export function isEquivalentView(view: MasterView, before: MasterView | undefined): boolean {
  return (
    before !== undefined &&
    view.master === before.master &&
    view.epoch === before.epoch &&
    view.subjectivelyDown === before.subjectivelyDown &&
    view.objectivelyDown === before.objectivelyDown &&
    view.failoverInProgress === before.failoverInProgress &&
    view.elected === before.elected &&
    view.met === before.met &&
    view.monitorsReplica === before.monitorsReplica &&
    view.isForced === before.isForced &&
    view.downAfter === before.downAfter &&
    view.hasLinkedReplica === before.hasLinkedReplica
  );
}
