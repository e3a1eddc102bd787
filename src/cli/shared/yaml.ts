import { type ScalarTag, stringify } from 'yaml';

/**
 * What kubectl and Helm take for a number beyond those of YAML 1.1: Go's reader also knows `0o17`, and leaves out underscores
 * wherever they stand. Unquoted, a label `9e_1` would be refused for not being a text.
 */
const GO_NUMBER: ScalarTag = {
  tag: 'go-number',
  default: true,
  test: /^[-+]?(0o)?[\d_]*\.?[\d_]*(e[-+\d_]+)?$/i,
  resolve: Number,
};

/**
 * The objects as a stream of YAML documents, as cdk8s writes them: texts that YAML 1.1 would read as something else are in quotes
 * (`yes`, `12:30`), several lines are a block, and no line is folded.
 */
export function encode(objects: readonly unknown[]): Buffer {
  const documents = objects.map((object) =>
    stringify(object, { version: '1.1', compat: [GO_NUMBER], lineWidth: 0, aliasDuplicateObjects: false }),
  );
  return Buffer.from(documents.join('---\n'));
}
