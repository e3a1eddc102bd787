// Maps the JSON Schema of a topology to types that jsii supports. Go and Java have no unions, so each union gets one form:
//
//   true | false | { … }      a struct with the field `enabled`
//   a keyword | { … }         a struct with the field `preset`
//   a keyword | a list        a struct with the fields `preset` and `items`
//   a value | { … }           a struct with the field `value`
//   a value | a list          a list
//   a string | a number       a string
import { duration, size } from '../../src/constructs/schema/quantities.js';

/** The parts of JSON Schema that topologies use. */
export interface Schema {
  readonly title?: string;
  readonly description?: string;
  readonly type?: string | readonly string[];
  readonly pattern?: string;
  readonly enum?: readonly unknown[];
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: readonly string[];
}

export type Shape =
  | { readonly kind: 'string' | 'number' | 'boolean' | 'Duration' | 'Size' }
  /** A string that is converted to an integer if it has only digits, such as a port. */
  | { readonly kind: 'intOrString' }
  | { readonly kind: 'list' | 'map' | 'oneOrMore'; readonly item: Shape }
  | Enum
  | Struct;

export interface Enum {
  readonly kind: 'enum';
  readonly name: string;
  readonly values: readonly string[];
}

export interface Struct {
  readonly kind: 'struct';
  readonly name: string;
  readonly fields: readonly Field[];
}

export interface Field {
  readonly name: string;
  readonly description: string;
  readonly shape: Shape;
  readonly isRequired?: boolean;
  /**
   * Whether the field represents a non-object branch of a union, such as `enabled` or `preset`. Its value is then used
   * instead of the whole struct.
   */
  readonly isAlternative?: boolean;
}

const UNITS = new Map<unknown, Shape>([
  [duration('').schema().pattern, { kind: 'Duration' }],
  [size('').schema().pattern, { kind: 'Size' }],
]);

/**
 * Converts the JSON Schema of a topology to the jsii struct `RedisSentinelProps`.
 * @throws Error if the schema has a type that cannot be mapped to jsii
 */
export function propsShape(schema: Schema): Struct {
  return { kind: 'struct', name: 'RedisSentinelProps', fields: fieldsOf(schema, '') };
}

/**
 * Converts the JSON Schema of one key to a type that jsii supports.
 * @param name The name of the type. It comes from the key's path, so that a new key never renames an existing type.
 */
function shapeOf(schema: Schema, name: string): Shape {
  const { title, type, items, additionalProperties } = schema;
  if (schema.anyOf) return unionOf(schema.anyOf, name);
  if (isFlag(schema)) return { kind: 'boolean' };
  if (schema.enum) return { kind: 'enum', name, values: schema.enum.map(String) };
  if (schema.properties)
    return { kind: 'struct', name: title ?? `${name}Options`, fields: fieldsOf(schema, title ?? name) };
  if (items) return { kind: 'list', item: shapeOf(items, name) };
  if (typeof additionalProperties === 'object') return { kind: 'map', item: shapeOf(additionalProperties, name) };
  if (Array.isArray(type)) return { kind: type.includes('integer') ? 'intOrString' : 'string' };
  if (type === 'string') return UNITS.get(schema.pattern) ?? { kind: 'string' };
  if (type === 'integer' || type === 'number') return { kind: 'number' };
  throw new Error(`${name} has no form in jsii: ${JSON.stringify(schema)}. Add one in tools/jsii/model.ts.`);
}

function fieldsOf({ properties = {}, required = [] }: Schema, prefix: string): Field[] {
  return Object.entries(properties).map(([name, schema]) => ({
    name,
    description: schema.description ?? '',
    shape: shapeOf(schema, `${prefix}${pascalCase(name)}`),
    isRequired: required.includes(name),
  }));
}

function unionOf(branches: readonly Schema[], name: string): Shape {
  const mappings = branches.filter(({ properties }) => properties);
  const list = branches.find(({ items }) => items)?.items;
  if (mappings.length === 0 && !list) return { kind: 'string' };
  if (mappings.length === 0 && list && !branches.some((branch) => branch.enum)) {
    return { kind: 'oneOrMore', item: shapeOf(list, name) };
  }
  const fields = [
    ...branches.filter((branch) => !mappings.includes(branch)).map((branch) => alternativeOf(branch, name)),
    ...mappings.flatMap((mapping) => fieldsOf({ ...mapping, required: [] }, name)),
  ];
  const repeated = fields.find((field, index) => fields.findIndex((other) => other.name === field.name) < index);
  if (repeated) throw new Error(`${name}Options would have the field ${repeated.name} twice. Rename the key.`);
  return { kind: 'struct', name: `${name}Options`, fields };
}

function alternativeOf(branch: Schema, prefix: string): Field {
  const field = (name: string, description: string): Field => ({
    name,
    description,
    shape: shapeOf(branch, `${prefix}${pascalCase(name)}`),
    isAlternative: true,
  });
  if (isFlag(branch)) return field('enabled', 'Whether the feature is enabled. Default: true');
  if (branch.enum) return field('preset', 'A predefined setting, instead of the other fields.');
  return field(branch.items ? 'items' : 'value', 'An explicit setting, instead of the other fields.');
}

function isFlag(schema: Schema): boolean {
  return schema.type === 'boolean' || schema.enum?.includes(true) === true;
}

export function pascalCase(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** The name of an enum's member: `WITH_SERVERS` for `with-servers`, and `NO_SCHEDULE` for `NoSchedule`. */
export function memberName(value: string): string {
  return value.replaceAll(/(?<=[a-z])(?=[A-Z])|\W+/g, '_').toUpperCase();
}
