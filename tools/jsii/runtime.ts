// This file is bundled into the jsii package as lib/runtime.js. It converts the jsii props to the keys of a topology
// file, and reads them with the same code as the CLI, so that both generate the same Kubernetes objects.
import type { Duration, Size } from 'cdk8s';
import type { Construct } from 'constructs';
import { ReadContext } from '../../src/constructs/schema/read-context.js';
import { topologyKeys } from '../../src/constructs/topology/props.js';
import { RedisSentinel, TopologyValidationError } from '../../src/index.js';
import { propsShape, type Shape, type Struct } from './model.js';

const PROPS = propsShape(topologyKeys.schema());

const MILLISECONDS = [
  ['h', 3_600_000],
  ['m', 60_000],
  ['s', 1000],
] as const;

/**
 * Creates the TypeScript construct inside `facade`, its jsii wrapper, from the wrapper's props.
 * @throws TopologyValidationError if the props are invalid
 */
export function createTopology(facade: Construct, props: object): RedisSentinel {
  const reading = ReadContext.begin();
  const values = topologyKeys.read(toValue(PROPS, props, reading), reading);
  const violations = reading.errors.map(({ path, message }) => ({ path, message: `'${path.join('.')}' ${message}` }));
  if (violations.length > 0) throw new TopologyValidationError(facade.node.path, violations);
  // cdk8s ignores the id `Default` when it derives names, so the names are the same as without the wrapper.
  return new RedisSentinel(facade, 'Default', values);
}

function toValue(shape: Shape, value: unknown, at: ReadContext): unknown {
  switch (shape.kind) {
    case 'struct':
      return structValue(shape, value as Record<string, unknown>, at);
    case 'map':
      return Object.fromEntries(
        Object.entries(value as object).map(([key, item]) => [key, toValue(shape.item, item, at.at(key))]),
      );
    case 'list':
    case 'oneOrMore': {
      const items = (value as unknown[]).map((item, index) => toValue(shape.item, item, at.at(index)));
      return shape.kind === 'oneOrMore' && items.length === 1 ? items[0] : items;
    }
    case 'Duration': {
      const total = (value as Duration).toMilliseconds({ integral: false });
      const [unit, length] = MILLISECONDS.find(([, each]) => total % each === 0) ?? ['ms', 1];
      return `${total / length}${unit}`;
    }
    case 'Size':
      return (value as Size).asString();
    case 'intOrString':
      return /^\d+$/.test(value as string) ? Number(value) : value;
    default:
      return value;
  }
}

function structValue({ fields }: Struct, struct: Record<string, unknown>, at: ReadContext): unknown {
  const given = fields.filter(({ name }) => struct[name] !== undefined && struct[name] !== null);
  const values = Object.fromEntries(given.map(({ name, shape }) => [name, toValue(shape, struct[name], at.at(name))]));
  if (fields.some(({ name, isAlternative }) => isAlternative && name === 'enabled')) {
    const { enabled = true, ...options } = values;
    return enabled && Object.keys(options).length > 0 ? options : enabled;
  }
  const alternative = given.find(({ isAlternative }) => isAlternative);
  if (!alternative) return values;
  const other = given.find((field) => field !== alternative);
  if (other) at.at(alternative.name).error(`cannot be combined with '${other.name}'. Remove one of them.`);
  return values[alternative.name];
}
