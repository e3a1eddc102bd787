/** Whether an error means that a command is unavailable: renamed, forbidden, or omitted by a managed service. */
export function isCommandUnavailable({ message }: Error): boolean {
  return /unknown (sub)?command|NOPERM|not allowed|not supported|unsupported|is disabled/i.test(message);
}

/** A `catch()` handler that turns an unavailable command into null, and rethrows every other error. */
export function nullIfUnavailable(error: Error): null {
  if (isCommandUnavailable(error)) return null;
  throw error;
}
