import { type ScalarTag, stringify } from 'yaml';
import { printBytes, printJson } from './terminal.js';

/**
 * Matches strings such as `0o17` and `9e_1`, so that they get quoted. YAML 1.1 reads them as strings, but the Go parser
 * of kubectl and Helm reads them as numbers, which are invalid as label values, for example.
 */
const GO_NUMBER: ScalarTag = {
  tag: 'go-number',
  default: true,
  test: /^[-+]?(0o)?[\d_]*\.?[\d_]*(e[-+\d_]+)?$/i,
  resolve: Number,
};

/**
 * Serializes objects as a multi-document YAML stream, as cdk8s does. Strings that YAML 1.1 would read as another type
 * (`yes`, `12:30`) are quoted, and long lines are not folded.
 */
export function encode(objects: readonly unknown[]): Buffer {
  const documents = objects.map((object) =>
    stringify(object, { version: '1.1', compat: [GO_NUMBER], lineWidth: 0, aliasDuplicateObjects: false }),
  );
  return Buffer.from(documents.join('---\n'));
}

/** Prints Kubernetes objects as a YAML stream or, with `--json`, as a `List`. */
export function printObjects(json: boolean | undefined, items: readonly unknown[]): void {
  if (json) printJson({ apiVersion: 'v1', kind: 'List', items });
  else printBytes(encode(items));
}
