// Checks the props and options of the TypeScript API with the schema of a topology file. No compiler does that for plain
// JavaScript or `node main.ts`, and a misspelled option would otherwise drop the protection that it asks for.

import { Construct } from 'constructs';
import { type AnyEntries, entriesOf, reportUnknown } from './mappings.js';
import { type HintSources, ReadContext } from './read-context.js';
import { describeValue, isMapping, type PropClass, required, text, type ValueKind } from './value-kind.js';
import type { Violation } from './violation.js';

/** Returns the errors in the structure and the types of a value. */
export function propViolations(kind: ValueKind<unknown>, value: unknown, hints?: HintSources): Violation[] {
  return violationsOf((at) => check(kind, value, at), hints);
}

/** @throws Error if the options of a method or constructor do not match their schema */
export function assertOptions(callee: string, kind: ValueKind<unknown>, options: unknown): void {
  assertValid(callee, propViolations(kind, options));
}

function violationsOf(run: (at: ReadContext) => void, hints?: HintSources): Violation[] {
  const context = ReadContext.begin(hints);
  run(context);
  return context.errors.map(({ path, message }) => ({ path, message: `'${path.join('.') || 'options'}' ${message}` }));
}

function assertValid(callee: string, violations: readonly Violation[]): void {
  const lines = violations.map(({ message }) => `\n  - ${message}`);
  if (lines.length > 0) throw new Error(`The arguments of ${callee} are invalid:${lines.join('')}`);
}

function check(kind: ValueKind<unknown>, value: unknown, at: ReadContext, beside?: unknown): void {
  const { propClass, item } = kind;
  if (value === undefined) {
    if (kind.required) at.error(`is required. Set it to a value such as ${kind.propClass?.example ?? kind.example}`);
  } else if (propClass) {
    if (propClass.isInstance(value)) checkCall(value as object, at);
    else at.error(`must be a value such as ${propClass.example}, got ${describeProp(value, propClass)}`);
  } else if (item && Array.isArray(value)) {
    for (const [index, each] of value.entries()) check(required(item), each, at.at(index));
  } else if (!item && 'entries' in kind && isMapping(value)) {
    checkEntries(entriesOf(kind), value, at);
  } else {
    kind.read(isMapping(value) && kind.fromObject ? kind.fromObject(value, at, beside) : value, at);
  }
}

function describeProp(value: unknown, { isSensitive }: PropClass): string {
  return isSensitive ? typeof value : describeValue(value);
}

function checkEntries(entries: AnyEntries, value: Readonly<Record<string, unknown>>, at: ReadContext): void {
  for (const [key, entry] of Object.entries(entries)) check(entry, value[key], at.at(key), value);
  // A construct, such as a cdk8s-plus Secret, has fields of its own.
  if (Construct.isConstruct(value)) return;
  const unknown = Object.keys(value).filter((key) => !Object.hasOwn(entries, key) && value[key] !== undefined);
  for (const key of unknown) reportUnknown(at.at(key), key, Object.keys(entries));
}

/** Returns the schema of a Kubernetes object's name. A prop may also be the object, such as a cdk8s-plus Secret. */
export function reference(example: string): ValueKind<string> {
  return {
    ...text(example),
    fromObject(value, at, beside) {
      // Options that are written beside the name would be ignored. A key that is read anyway changes nothing.
      const { key: chosen, keys } = Object(beside);
      const isKeyRead = ['password', 'ca.crt', chosen, keys?.ca].includes(value.key);
      const isLiteral = Object.getPrototypeOf(value) === Object.prototype;
      const others = Object.keys(value).filter((key) => key !== 'name' && !(key === 'key' && isKeyRead));
      if (isLiteral && others.length > 0) {
        at.error(
          `must be a name, or an object with only a name, got ${describeValue(value)}. Pass options separately.`,
        );
      }
      return value.name;
    },
  };
}

/** The schema of each parameter of a factory, in order. The keys of an object of options appear directly in error paths. */
export type FactoryParameters = AnyEntries;

interface FactoryCall {
  readonly name: string;
  readonly parameters: FactoryParameters;
  readonly values: readonly unknown[];
}

const CALLS = new WeakMap<object, FactoryCall>();

function checkCall(instance: object, at: ReadContext): void {
  const call = CALLS.get(instance);
  if (call) checkArguments(call, at);
}

function checkArguments({ name, parameters, values }: FactoryCall, at: ReadContext): void {
  const expected = Object.entries(parameters);
  for (const [index, [key, kind]] of expected.entries())
    check(kind, values[index], key === 'options' ? at : at.at(key), values[index + 1]);
  if (values.slice(expected.length).some((value) => value !== undefined)) {
    at.error(`has too many arguments. Call ${name}(${Object.keys(parameters).join(', ')})`);
  }
}

type Factory = (...values: unknown[]) => object;
type FactoryName<C> = { [K in keyof C]: C[K] extends (...values: never[]) => unknown ? K : never }[keyof C];

/**
 * Returns the schema of a prop whose value comes from a static factory, and makes each factory record its arguments. The
 * arguments are checked with the props, so that an error has the prop's path, and all errors are reported together.
 * @param factories the parameters of every static method. Omitting a method is a compile error.
 */
export function madeBy<C extends { readonly prototype: object }>(
  className: string,
  owner: C,
  example: string,
  factories: Readonly<Record<FactoryName<C>, FactoryParameters>>,
): PropClass {
  const methods = owner as unknown as Record<string, Factory>;
  for (const [method, parameters] of Object.entries<FactoryParameters>(factories)) {
    const create = methods[method] as Factory;
    methods[method] = (...values) => recorded({ name: `${className}.${method}`, parameters, values }, create);
  }
  return { example, isInstance: (value) => Object.prototype.isPrototypeOf.call(owner.prototype, value as object) };
}

function recorded(call: FactoryCall, create: Factory): object {
  try {
    const instance = create(...call.values);
    CALLS.set(instance, call);
    return instance;
  } catch (error) {
    // The arguments are so far off that there is no value to check later.
    if (error instanceof TypeError)
      assertValid(
        `${call.name}()`,
        violationsOf((at) => checkArguments(call, at)),
      );
    throw error;
  }
}
