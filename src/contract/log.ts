/** The common part of every event that a program logs. */
export interface LogEvent {
  /** The event's name, which is stable. Code that reads logs relies on this name and on the event's typed fields. */
  readonly event: string;
  /** A human-readable description. It may change at any time, so no code may parse or compare it. */
  readonly message: string;
}

export type ProgramName = 'agent' | 'backup' | 'bridge' | 'create-secret' | 'gateway' | 'mover' | 'verify';

/** One line of a program's output, encoded as a JSON object. `time` is in ISO 8601 format, in UTC. */
export type LogLine<Event extends LogEvent> = { readonly time: string; readonly program: ProgramName } & Event;

/** Parses one line of output. Returns undefined for other text, such as a stack trace or a message from kubectl. */
export function parseLogLine<Event extends LogEvent>(line: string): LogLine<Event> | undefined {
  try {
    const parsed = JSON.parse(line);
    return typeof parsed.event === 'string' && typeof parsed.message === 'string' ? parsed : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the events in a container's log, oldest first. */
export function parseLog<Event extends LogEvent>(log: string): LogLine<Event>[] {
  return log.split('\n').flatMap((line) => parseLogLine<Event>(line) ?? []);
}

/**
 * Checks the format version of a status or report. The CLI and a pod can come from different releases.
 * @throws Error if the version is not the expected one
 */
export function checkVersion<T extends { readonly version: number }>(document: T, expected: T['version']): T {
  if (document.version === expected) return document;
  throw new Error(
    `the pod reports format version ${document.version}, but this CLI reads version ${expected}. Use the release of cdkrs that generated the manifests.`,
  );
}
