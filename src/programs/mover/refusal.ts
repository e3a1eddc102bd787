/** Whether an error says that the command is not to be had there: it is renamed, forbidden, or left out by a managed service. */
export function isWithheld({ message }: Error): boolean {
  return /unknown (sub)?command|NOPERM|not allowed|not supported|unsupported|is disabled/i.test(message);
}

/** For `catch()`: a command that is withheld has no answer, and any other failure stays one. */
export function unlessWithheld(error: Error): null {
  if (isWithheld(error)) return null;
  throw error;
}
