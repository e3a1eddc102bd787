import type { JsonSchema } from '../constructs/schema/value-kind.js';
import { topologyKeys } from '../constructs/topology/props.js';
import { keyDocs } from './key-docs.js';

/** The path of the published JSON Schema in the repository and the package. */
export const SCHEMA_FILE = 'docs/topology.schema.json';

/** Returns the comment that links a topology file to its schema in editors. */
export function schemaLine(path: string): string {
  return `# yaml-language-server: $schema=${path}`;
}

/**
 * Returns the JSON Schema of a topology file, for editors and other tools. It has every key with its type and
 * description. It lacks the rules that involve several keys, which `synth` checks.
 */
export function topologyJsonSchema(): JsonSchema {
  const schema = described(topologyKeys.schema(), []);
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'A Redis or Valkey topology with Sentinel',
    description: 'A topology file in charts/, from which cdk8s-redis-sentinel generates Kubernetes manifests.',
    ...schema,
    properties: { extends: EXTENDS, ...(schema.properties as JsonSchema) },
  };
}

/** The JSON Schema of `extends`. Its description is written here, because no construct prop corresponds to it. */
const EXTENDS: JsonSchema = {
  description:
    'One or more base files whose values this file overrides. Paths are relative to this file. Mappings are merged, and lists are replaced.',
  anyOf: [{ type: 'string' }, { type: 'array', items: { type: 'string' } }],
};

/** Adds a description to every property below `path`. */
function described(schema: JsonSchema, path: readonly string[]): JsonSchema {
  const { properties, items, anyOf } = schema as { properties?: JsonSchema; items?: JsonSchema; anyOf?: JsonSchema[] };
  if (items) return { ...schema, items: described(items, path) };
  if (anyOf) return { ...schema, anyOf: anyOf.map((each) => described(each, path)) };
  if (!properties) return schema;
  const entries = Object.entries(properties).map(([key, property]) => {
    const docs = keyDocs([...path, key]);
    const description = docs.default ? `${docs.description} Default: ${docs.default}` : docs.description;
    return [key, { description, ...described(property as JsonSchema, [...path, key]) }];
  });
  return { ...schema, properties: Object.fromEntries(entries) };
}
