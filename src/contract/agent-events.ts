import type { LogEvent } from './log.js';

/** The names of the events in an agent's log. The `decisions_total` metric uses them as labels. */
export const EVENTS = [
  'address-repair',
  'addresses-changed',
  'agent-started',
  'busy',
  'busy-timeout',
  'candidate-chosen',
  'certificate-expiring',
  'certificate-ignored',
  'certificate-in-use',
  'certificate-renewed',
  'clients-redirected',
  'clock-in-sync',
  'clock-skewed',
  'clock-stepped',
  'command-rejected',
  'data-converted',
  'data-moved-aside',
  'data-moved-back',
  'data-repaired',
  'data-salvaged',
  'data-unreadable',
  'defragmentation-off',
  'demote',
  'disk-failed',
  'down-after-restored',
  'elected',
  'election-started',
  'error',
  'failover-completed',
  'failover-impossible',
  'failover-possible',
  'files-kept',
  'files-covered',
  'files-deleted',
  'follow',
  'full-sync-delayed',
  'full-sync-needed',
  'incarnation',
  'load',
  'master-suspected',
  'maxmemory-lowered',
  'maxmemory-restored',
  'memory-limit-lowered',
  'node-lost',
  'order-accepted',
  'order-refused',
  'password-changed',
  'password-ignored',
  'password-used',
  'polling-files',
  'priority',
  'repair-ordered',
  'promote',
  'promotion-announced',
  'record-created',
  'sentinel-killed',
  'sentinel-reconnects',
  'sentinel-start-delayed',
  'sentinel-state-adopted',
  'sentinel-state-restored',
  'script-killed',
  'server-killed',
  'setting-not-restored',
  'setting-restored',
  'snapshot-saved',
  'snapshot-skipped',
  'start-master',
  'start-replica',
  'start-sentinel',
  'state-repaired',
  'switchover-aborted',
  'switchover-completed',
  'switchover-failed',
  'switchover-refused',
  'switchover-started',
  'temp-files-removed',
  'user-password-changed',
  'user-password-ignored',
  'user-rules-rejected',
  'users-changed',
  'waiting',
] as const;

export type EventName = (typeof EVENTS)[number];

type Fields<Name extends string, Value> = { readonly [Key in Name]?: Value };

/**
 * The fields that an agent's log events can have. Quantities are numbers, and the name of a duration includes its unit.
 */
export type EventFields = Fields<'silentMs' | 'limitMs' | 'busyMs' | 'afterMs' | 'aheadMs', number> &
  Fields<'lagMs' | 'writesPausedMs' | 'linkDownMs' | 'downAfterMs' | 'seconds' | 'days' | 'cpuPercent', number> &
  Fields<'epoch' | 'offset' | 'ordinal' | 'value' | 'replying' | 'sentinels' | 'attempts' | 'keys', number> &
  Fields<'setting' | 'found' | 'expected' | 'command' | 'replica', string> &
  Fields<'limitBytes' | 'plannedBytes' | 'maxmemoryBytes' | 'removedBytes' | 'lostBytes' | 'receivedBytes', number> &
  Fields<'address' | 'master' | 'oldMaster' | 'newMaster' | 'server' | 'from' | 'to' | 'reported' | 'pod', string> &
  Fields<'reason' | 'by' | 'elected' | 'restoredOn' | 'position' | 'loss' | 'files' | 'components' | 'names', string> &
  Fields<'user' | 'accepted' | 'acceptedBy' | 'id' | 'expires' | 'movedAside' | 'keptIn', string> &
  Fields<'phase' | 'order' | 'state' | 'source' | 'folder' | 'loads', string>;

export type AgentLogEvent = LogEvent & { readonly event: EventName } & EventFields;
