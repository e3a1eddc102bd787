import type { Violation } from '../schema/violation.js';

/**
 * The error that is thrown if a topology's props are invalid. It lists all violations, not only the first.
 *
 * @example
 * try {
 *   new RedisSentinel(chart, 'Cache', { servers: 2 });
 * } catch (error) {
 *   if (!(error instanceof TopologyValidationError)) throw error;
 *   for (const { path, message } of error.violations) console.error(path.join('.'), message);
 * }
 */
export class TopologyValidationError extends Error {
  /** @internal */
  constructor(
    /** The path of the topology in the construct tree, such as `shop/Cache`. */
    readonly constructPath: string,
    /** The validation rules that the props violate. There is at least one. */
    readonly violations: readonly Violation[],
  ) {
    super(`The topology at ${constructPath} is invalid:${violations.map(lineOf).join('')}`);
    this.name = 'TopologyValidationError';
  }
}

/**
 * Formats a validation error as a list item. The item starts with the path of a nested prop, such as
 * `writeSafety.maxLag`, unless the message already names that prop.
 */
function lineOf({ path, message }: Violation): string {
  const dotted = path.join('.');
  const isNamed = path.length < 2 || message.includes(`'${path[0]}.`) || message.startsWith(`'${path[0]}'`);
  return `\n  - ${isNamed ? '' : `${dotted}: `}${message}`;
}
