import type { LogEvent } from './log.js';

/** The names of the events in an agent's log. The `decisions_total` metric uses them as labels. */
export const EVENTS = [
  'address-repair',
  'addresses-changed',
  'adopted',
  'busy',
  'busy-for-too-long',
  'candidate',
  'candidate-chosen',
  'certificate-ends',
  'certificate-ignored',
  'certificate-in-use',
  'certificate-renewed',
  'clients-sent-away',
  'clock-off',
  'clock-right',
  'data-unreadable',
  'demote',
  'ended-sentinel',
  'ended-server',
  'error',
  'failover-wanted',
  'fence-lifted',
  'fenced',
  'follow',
  'foreign-master',
  'foreign-master-replaced',
  'hand-over',
  'hand-over-ended',
  'hand-over-failed',
  'hand-over-impossible',
  'hand-over-not-elected',
  'hand-over-unconfirmed',
  'handed-over',
  'holding-back',
  'incarnation',
  'leftovers-removed',
  'load',
  'memory-limit-lowered',
  'no-heir',
  'node-lost',
  'order-accepted',
  'order-refused',
  'password-changed',
  'password-ignored',
  'password-used',
  'polling-files',
  'priority',
  'proclaimed',
  'promote',
  'put-aside',
  'put-back',
  'remembered',
  'sentinel-reconnects',
  'sentinel-waits-no-longer',
  'sentinels-disagree',
  'setting-not-restored',
  'setting-restored',
  'settled-disagreement',
  'start-candidate',
  'start-master',
  'start-replica',
  'start-sentinel',
  'switch-lost',
  'switched',
  'switchover-aborted',
  'switchover-refused',
  'switchover-rolled-back',
  'unstick',
  'user-password-changed',
  'user-password-ignored',
  'waiting',
  'watching-over',
] as const;

export type EventName = (typeof EVENTS)[number];

type Fields<Name extends string, Value> = { readonly [Key in Name]?: Value };

/**
 * The fields that an agent's log events can have. Quantities are numbers, and the name of a duration includes its unit.
 */
export type EventFields = Fields<'silentMs' | 'limitMs' | 'busyMs' | 'afterMs' | 'aheadMs', number> &
  Fields<'writesPausedMs' | 'linkDownMs' | 'downAfterMs' | 'seconds' | 'days' | 'cpuPercent', number> &
  Fields<'epoch' | 'offset' | 'ordinal' | 'value' | 'answering' | 'of' | 'attempts' | 'keys', number> &
  Fields<'setting' | 'found' | 'expected', string> &
  Fields<'limitBytes' | 'plannedBytes', number> &
  Fields<'me' | 'master' | 'oldMaster' | 'newMaster' | 'server' | 'from' | 'to' | 'named' | 'pod', string> &
  Fields<'reason' | 'by' | 'elected' | 'leftTo' | 'position' | 'loss' | 'files' | 'parts' | 'names', string> &
  Fields<'user' | 'accepted' | 'acceptedBy' | 'towards' | 'id' | 'expires' | 'putAside', string> &
  Fields<'phase' | 'order' | 'state' | 'source', string>;

/** An event in an agent's log. */
export type AgentLogEvent = LogEvent & { readonly event: EventName } & EventFields;
