/**
 * Reads a number from an environment variable.
 * @throws if it is not a non-negative integer
 */
export function numbered(variable: string, otherwise: number): number {
  const number = Number(process.env[variable] ?? otherwise);
  if (!Number.isInteger(number) || number < 0) {
    throw new Error(`${variable} must be a whole number from 0, got '${process.env[variable]}'`);
  }
  return number;
}
