import { stringify } from 'yaml';
import { isMapping } from '../../constructs/schema/value-kind.js';
import { wrapped } from '../shared/print.js';
import { escapeControls } from '../shared/terminal.js';

const WIDTH = 110;

/**
 * Formats a topology as YAML. A value is written in flow style if it fits on one line, and in block style otherwise.
 * @param comments the comments to put above top-level keys
 */
export function topologyLines(
  topology: Readonly<Record<string, unknown>>,
  comments: ReadonlyMap<string, string>,
  indent = '',
): string[] {
  return Object.entries(topology).flatMap(([key, value]) => {
    const comment = comments.get(key);
    const line = `${indent}${inline(key)}: ${inline(value)}`;
    const lines =
      line.length <= WIDTH
        ? [line]
        : isMapping(value)
          ? [`${indent}${inline(key)}:`, ...topologyLines(value, new Map(), `${indent}  `)]
          : [`${indent}${inline(key)}:`, ...block(value, `${indent}  `)];
    return [...(comment === undefined ? [] : commented(comment)), ...lines];
  });
}

function inline(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inline).join(', ')}]`;
  if (isMapping(value)) {
    const entries = Object.entries(value).map(([key, one]) => `${inline(key)}: ${inline(one)}`);
    return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
  }
  // Quote strings with characters that are special in flow style, such as commas and braces.
  return typeof value === 'string' && /^[\w./@-][\w./@ -]*$/.test(value)
    ? stringify(value, { lineWidth: 0 }).trimEnd()
    : JSON.stringify(value);
}

function block(value: unknown, indent: string): string[] {
  return stringify(value, { lineWidth: 0 })
    .trimEnd()
    .split('\n')
    .map((line) => `${indent}${line}`);
}

/** Wraps text into YAML comment lines. `hanging` indents all lines after the first. */
export function commented(text: string, hanging = ''): string[] {
  // Escape line breaks, which would end the YAML comment. The text can contain values from the input file.
  return wrapped(escapeControls(text), WIDTH - 2, hanging).map((line) => `# ${line}`.trimEnd());
}
