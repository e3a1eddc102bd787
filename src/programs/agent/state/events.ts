import type { EventFields, EventName } from '../../../contract/agent-events.js';

export interface AgentEvent {
  readonly name: EventName;
  /** Structured values. Undefined values are not logged. */
  readonly fields: EventFields;
  /** Free text that follows the fields. May be empty. */
  readonly text: string;
}

const NO_FIELDS: EventFields = {};

export function event(name: EventName, fields = NO_FIELDS, text = ''): AgentEvent {
  return { name, fields, text };
}

/** Formats an event for people, as `name key=value… text`. */
export function formatEvent({ name, fields, text }: AgentEvent): string {
  let line: string = name;
  for (const [key, value] of Object.entries(fields)) if (value !== undefined) line += ` ${key}=${value}`;
  if (text === '') return line;
  return /^[:;,]/.test(text) ? line + text : `${line} ${text}`;
}

export function errorEvent(text: string): AgentEvent {
  return event('error', NO_FIELDS, text);
}
