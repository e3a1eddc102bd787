// @module-tag slow
// The options come from the types that src/index.ts exports, so a new factory or option is tested without being listed.
import { join } from 'node:path';
import { ApiObject, Testing } from 'cdk8s';
import { API, ModuleKind, ScriptTarget, SymbolFlags, type Symbol as TsSymbol, type Type } from 'typescript/sync';
import { afterAll, expect, test } from 'vitest';
import * as api from '../../../src/index.js';
import type { PlainObject } from './synth.js';

const SOURCE = join(import.meta.dirname, '../../../src');
const compiler = new API();
afterAll(() => compiler.close());
const program = compiler.createProgram([join(SOURCE, 'index.ts')], {
  module: ModuleKind.NodeNext,
  target: ScriptTarget.ESNext,
  strict: true,
  types: [],
});
const { checker } = program.getProject();

/** An option, and a function that builds the argument with a given spelling of its name. */
interface Option {
  readonly name: string;
  spelled(name: string): unknown;
}

const isOurs = (symbol: TsSymbol) =>
  symbol.declarations.some((node) => node.resolve()?.getSourceFile().fileName.startsWith(SOURCE));
const isPublic = (symbol: TsSymbol) =>
  isOurs(symbol) && !symbol.getJsDocTags(checker).some(({ name }) => name === 'internal');

/** The types of objects that come from other libraries. */
const FOREIGN = ['NamedResource', 'CpuAmount', 'BindableContainer', 'BindableWorkload'];

function optionsIn(type: Type): Option[] {
  if (type.isUnionType()) return type.getTypes().flatMap(optionsIn);
  if (type.isTypeReference() && checker.isArrayType(type)) {
    const items = checker.getTypeArguments(type).flatMap(optionsIn);
    return items.map(({ name, spelled }) => ({ name, spelled: (typed) => [spelled(typed)] }));
  }
  const symbol = type.getSymbol();
  if (symbol && (symbol.flags & SymbolFlags.Class || FOREIGN.includes(symbol.name))) return [];
  return type
    .getProperties()
    .filter(isOurs)
    .flatMap((property): Option[] => [
      { name: property.name, spelled: (typed) => ({ [typed]: true }) },
      ...optionsIn(checker.getTypeOfSymbol(property)).map(({ name, spelled }) => ({
        name,
        spelled: (typed: string) => ({ [property.name]: spelled(typed) }),
      })),
    ]);
}

const topology = (props: object) => new api.RedisSentinel(Testing.chart(), 'cache', { name: 'cache', ...props });

/** Where the result of each class's factories goes. */
const PROPS: Record<string, (value: PlainObject) => object> = {
  SentinelAuth: (sentinels) => ({ auth: api.Auth.generated({ sentinels }) }),
  ExternalRedis: (migrateFrom) => ({ migrateFrom }),
  Drill: (drill) => ({ verification: { drill } }),
};

function use(owner: string, value: unknown): void {
  if (owner !== 'RedisSentinel') topology(PROPS[owner]?.(value) ?? { [owner.toLowerCase()]: value });
}

interface Callable {
  readonly title: string;
  readonly parameters: readonly TsSymbol[];
  call(values: unknown[]): unknown;
}

function callablesOf(symbol: TsSymbol): Callable[] {
  const { name } = symbol;
  const owner = (api as PlainObject)[name];
  if (typeof owner !== 'function') return [];
  const statics = checker.getTypeOfSymbol(symbol);
  const methods = (type: Type, invoke: (method: string, values: unknown[]) => unknown) =>
    type
      .getProperties()
      .filter(isPublic)
      .flatMap((method) =>
        checker
          .getTypeOfSymbol(method)
          .getCallSignatures()
          .map(
            (signature): Callable => ({
              title: `${name}.${method.name}`,
              parameters: signature.getParameters(),
              call: (values) => invoke(method.name, values),
            }),
          ),
      );
  const constructors = statics
    .getConstructSignatures()
    .map((signature) => signature.getParameters())
    .filter(([first]) => first?.name === 'scope');
  return [
    ...constructors.map((parameters): Callable => ({ title: name, parameters, call: (all) => new owner(...all) })),
    ...methods(statics, (method, values) => use(name, owner[method](...values))),
    ...methods(checker.getDeclaredTypeOfSymbol(symbol), (method, all) => (topology({}) as PlainObject)[method](...all)),
  ];
}

function validArgument({ name }: TsSymbol): unknown {
  if (name === 'scope') return Testing.chart();
  if (name === 'target') return new ApiObject(Testing.chart(), 'app', { apiVersion: 'apps/v1', kind: 'Deployment' });
  return name === 'addresses' ? ['old'] : 'old';
}

const CALLABLES = checker
  .getExportsOfModule(checker.getSymbolOfSourceFile(join(SOURCE, 'index.ts')) as TsSymbol)
  .flatMap((symbol) => callablesOf(checker.getAliasedSymbol(symbol)));

const WITH_OPTIONS = CALLABLES.flatMap((callable) =>
  callable.parameters
    .map((parameter, index) => ({ ...callable, index, options: optionsIn(checker.getTypeOfSymbol(parameter)) }))
    .filter(({ options }) => options.length > 0),
);

test('the walk finds constructors, factories, methods, and the options of list items', () => {
  const namesOf = (title: string) =>
    WITH_OPTIONS.filter((one) => one.title === title).flatMap(({ options }) => options.map(({ name }) => name));
  expect(namesOf('SharedMonitoring')).toContain('runbooks');
  expect(namesOf('Auth.generated')).toContain('keys');
  expect(namesOf('RedisSentinel.bind')).toContain('certificate');
  expect(namesOf('RedisSentinel')).toContain('tolerationSeconds');
});

test.each(WITH_OPTIONS)(
  '$title names the right option for each misspelling',
  ({ parameters, index, options, call }) => {
    const errorOf = (argument: unknown) => {
      try {
        call([...parameters.slice(0, index).map(validArgument), argument]);
        return 'accepted';
      } catch (error) {
        return String(error);
      }
    };
    const missed = options.flatMap(({ name, spelled }) => {
      const argument = spelled(`${name}x`);
      const error = errorOf(argument);
      return error.includes(`did you mean '${name}'?`) ? [] : [`${JSON.stringify(argument)}: ${error}`];
    });
    expect(missed).toEqual([]);
  },
);
