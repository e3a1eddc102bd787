import { RESTART_CLAIM } from '../../../src/programs/agent/connections/sentinel-connections.js';
import type { MasterView, ObservedSentinel, ServerInfo } from '../../../src/programs/agent/state/observed-state.js';
import type { Reply } from '../../../src/redis/outcome.js';

/** The content of a simulated server's or Sentinel's reply. */
export interface RecordedReply {
  readonly info?: ServerInfo;
  readonly view?: MasterView;
  readonly replicas?: ObservedSentinel['replicas'];
  readonly claim?: ObservedSentinel['claim'];
}

/** Encodes the recorded content as the reply that a real server or Sentinel sends to `command`. */
export function replyTo(command: readonly string[], recorded: RecordedReply): Reply {
  const { info, view, replicas, claim } = recorded;
  const [name, what] = command;
  if (name === 'INFO' && info) return infoText(info);
  if (what === 'GET-MASTER-ADDR-BY-NAME' && view) return [view.master, '6379'];
  if (name === 'CLIENT' && claim) return `id=1 addr=127.0.0.1:1 name=${claim.isHeld ? RESTART_CLAIM : ''} user=agent`;
  if (what === 'MASTER' && view) return masterFields(view);
  if (what === 'REPLICAS' && replicas) {
    return [...replicas].map(([address, flags]) => replicaFields(address, flags, view?.hasLinkedReplica === true));
  }
  throw new Error(`the recording has no answer to ${command.join(' ')}`);
}

function infoText(info: ServerInfo): string {
  const ofReplica = {
    role: 'slave',
    master_host: info.master,
    master_link_status: info.linkUp ? 'up' : 'down',
    master_last_io_seconds_ago: seconds(info.heardMs),
    master_sync_in_progress: Number(info.syncing),
    slave_repl_offset: info.offset,
    ...(!info.linkUp && { master_link_down_since_seconds: seconds(info.linkDownMs) }),
    slave_priority: info.priority,
  };
  const fields = {
    loading: Number(info.loading),
    rdb_changes_since_last_save: info.changes,
    sync_full: info.fullSyncs,
    aof_enabled: Number(!info.hasStoppedAof),
    aof_rewrite_in_progress: Number(info.rewriting),
    ...(info.role === 'master' ? { role: 'master' } : ofReplica),
    master_replid: info.replicationId,
    master_repl_offset: info.streamOffset ?? info.offset,
    repl_backlog_active: Number(info.streamOffset !== undefined),
    repl_backlog_first_byte_offset: info.backlogStart ?? 0,
    ...(info.previousId !== undefined && { master_replid2: info.previousId }),
  };
  const replicas = info.replicas.map(({ address, online, offset, lagMs }, index) => {
    const state = online ? 'online' : 'wait_bgsave';
    return `slave${index}:ip=${address},port=6379,state=${state},offset=${offset},lag=${seconds(lagMs)}`;
  });
  return [...Object.entries(fields).map(([name, value]) => `${name}:${value}`), ...replicas].join('\r\n');
}

/** Converts milliseconds to whole seconds as in INFO, where -1 means never. */
function seconds(ms: number): number {
  return Number.isFinite(ms) ? Math.floor(ms / 1000) : -1;
}

function masterFields(view: MasterView): Reply {
  const flags = [
    view.subjectivelyDown && 's_down',
    view.objectivelyDown && 'o_down',
    'master',
    view.failoverInProgress && 'failover_in_progress',
    view.isForced && 'force_failover',
  ];
  return flat({
    ip: view.monitored ?? view.master,
    runid: view.met ? 'f'.repeat(40) : '',
    flags: flags.filter(Boolean).join(','),
    ...(view.failoverInProgress && { 'failover-state': view.elected ? 'select_slave' : 'wait_start' }),
    'last-ok-ping-reply': view.heardMs,
    'down-after-milliseconds': view.downAfter,
    'config-epoch': view.epoch,
  });
}

function replicaFields(address: string, flags: string, isLinked: boolean): Reply {
  return flat({
    ip: address,
    flags,
    'master-link-status': isLinked ? 'ok' : 'err',
  });
}

function flat(fields: object): string[] {
  return Object.entries(fields).flat().map(String);
}
