import { type ScalarTag, stringify } from 'yaml';

/**
 * Matches strings that are not numbers in YAML 1.1, but that kubectl and Helm read as numbers. Their Go parser accepts
 * `0o17`, and ignores underscores anywhere. For example, they would read an unquoted label value `9e_1` as a number,
 * and reject it.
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
