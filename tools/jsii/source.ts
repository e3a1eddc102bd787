import { topologyKeys } from '../../src/constructs/topology/props.js';
import { topologyJsonSchema } from '../../src/topology-file/json-schema.js';
import { type Enum, type Field, memberName, propsShape, type Schema, type Shape, type Struct } from './model.js';

/** Returns the props of the jsii construct: every key of a topology file that is also a prop in TypeScript. */
export function facadeProps(): Struct {
  const { properties = {}, ...schema } = topologyJsonSchema() as Schema;
  const props = Object.entries(properties).filter(([key]) => key in topologyKeys.entries);
  return propsShape({ ...schema, properties: Object.fromEntries(props) });
}

/**
 * Returns the TypeScript source of the jsii package's structs and enums.
 * @throws Error if two different types get the same name
 */
export function propsSource(props: Struct = facadeProps()): string {
  const declarations = new Map<string, string>();
  for (const type of namedTypes(props)) {
    const declaration = type.kind === 'enum' ? enumSource(type) : structSource(type);
    if ((declarations.get(type.name) ?? declaration) !== declaration) {
      throw new Error(`Two different types are named ${type.name}. Rename a key, or give its schema a title.`);
    }
    declarations.set(type.name, declaration);
  }
  const header =
    "// Generated from the JSON Schema of a topology. Do not edit.\nimport { Duration, Size } from 'cdk8s';";
  return `${[header, ...declarations.values()].join('\n\n')}\n`;
}

function* namedTypes(shape: Shape): Generator<Enum | Struct> {
  if ('name' in shape) yield shape;
  if ('item' in shape) yield* namedTypes(shape.item);
  if ('fields' in shape) for (const field of shape.fields) yield* namedTypes(field.shape);
}

function enumSource({ name, values }: Enum): string {
  const members = values.map((value) => `  /** The value \`${value}\`. */\n  ${memberName(value)} = '${value}',\n`);
  return `export enum ${name} {\n${members.join('')}}`;
}

function structSource({ name, fields }: Struct): string {
  return `export interface ${name} {\n${fields.map(fieldSource).join('')}}`;
}

function fieldSource({ name, description, shape, isRequired }: Field): string {
  // A cron expression may contain the characters that end a comment.
  const comment = description.replaceAll('*/', '*\\/').replace(' Default: ', '\n   * @default - ');
  return `  /**\n   * ${comment}\n   */\n  readonly ${name}${isRequired ? '' : '?'}: ${typeSource(shape)};\n`;
}

function typeSource(shape: Shape): string {
  if ('name' in shape) return shape.name;
  if (shape.kind === 'map') return `{ [key: string]: ${typeSource(shape.item)} }`;
  if ('item' in shape) return `${typeSource(shape.item)}[]`;
  return shape.kind === 'intOrString' ? 'string' : shape.kind;
}
