import type { LogEvent, ProgramName } from '../../contract/log.js';

export type Logger<Event extends LogEvent> = (event: Event) => void;

/** Returns a function that writes each event as one line of JSON. The event types are in src/contract. */
export function createLogger<Event extends LogEvent>(
  program: ProgramName,
  output: { write(text: string): unknown } = process.stdout,
): Logger<Event> {
  return (event) => void output.write(`${JSON.stringify({ time: new Date().toISOString(), program, ...event })}\n`);
}

/** Wraps `report` so that it skips a message that equals the previous message. */
export function withoutRepeats(report: (message: string) => void): (message: string) => void {
  let previous: string | undefined;
  return (message) => {
    if (message !== previous) report(message);
    previous = message;
  };
}
