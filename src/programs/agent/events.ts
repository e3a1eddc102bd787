/** All that an agent says in its log, by name: people search for them, `decisions_total` counts them, and Internals has them all. */
export const EVENTS = [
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
  'extra-database-used',
  'failover-wanted',
  'fence-lifted',
  'fenced',
  'follow',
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
  'names-unresolved',
  'no-heir',
  'node-lost',
  'order-accepted',
  'order-refused',
  'password-changed',
  'password-ignored',
  'password-used',
  'priority',
  'proclaimed',
  'promote',
  'put-aside',
  'put-back',
  'remembered',
  'sentinel-reconnects',
  'sentinel-waits-no-longer',
  'sentinels-disagree',
  'settled-disagreement',
  'start-candidate',
  'start-master',
  'start-replica',
  'start-sentinel',
  'switch-lost',
  'switched',
  'unstick',
  'user-password-changed',
  'user-password-ignored',
  'waiting',
  'watching-over',
] as const;

export type EventName = (typeof EVENTS)[number];

export type EventFields = Readonly<Record<string, string | number | undefined>>;

/** Something that the agent did, found out or waits for. */
export interface AgentEvent {
  readonly name: EventName;
  /** Those that are undefined are not said. */
  readonly fields: EventFields;
  /** For people: what follows the fields. */
  readonly text: string;
}

const NONE: EventFields = {};

export function event(name: EventName, fields = NONE, text = ''): AgentEvent {
  return { name, fields, text };
}

/** `name key=value… text`: the one place where an event becomes a line. */
export function lineOf({ name, fields, text }: AgentEvent): string {
  let line: string = name;
  for (const [key, value] of Object.entries(fields)) if (value !== undefined) line += ` ${key}=${value}`;
  if (text === '') return line;
  return /^[:;,]/.test(text) ? line + text : `${line} ${text}`;
}
