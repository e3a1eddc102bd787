// Extracts the docstrings of RedisSentinelProps for `import docstrings from 'docstrings:props'`. They are the only
// source of the descriptions and defaults in `explain`, `init`, the JSON Schema and docs/configuration.
//
// The extractor follows the type of each prop. If the type is a class such as `Auth`, it reads the type `AuthFields` in
// src/constructs/topology/props instead, which lists the keys of that class in a topology file.
import { join } from 'node:path';
import { isInterfaceDeclaration, isTypeAliasDeclaration } from 'typescript/ast/is';
import { API, type Program, SymbolFlags, type Symbol as TsSymbol, type Type } from 'typescript/sync';

const SOURCE = join(import.meta.dirname, '../../src');

interface Docstring {
  readonly description: string;
  readonly defaultTag?: string;
}

/** Returns the docstrings by dotted path, and the files that they were read from. */
export function propDocs(): { docstrings: Record<string, Docstring>; inputs: string[] } {
  using api = new API();
  const options = { strict: true, types: [], lib: ['lib.es5.d.ts'] };
  // Only the project's own files are resolved. Types from packages, such as `Duration`, become `any` and have no keys.
  const moduleResolver = api.createModuleResolver(options, {
    resolveModuleName: (name, folder) =>
      /^\..*\.js$/.test(name) ? { resolvedFileName: join(folder, name.replace(/js$/, 'ts')) } : {},
  });
  const program = api.createProgram([join(SOURCE, 'constructs/topology/props.ts')], options, { moduleResolver });
  const inputs = program.getSourceFileNames().filter((file) => !file.endsWith('.d.ts'));
  return { docstrings: Object.fromEntries(docstringsOf(program, inputs)), inputs };
}

function docstringsOf(program: Program, files: readonly string[]): Iterable<[string, Docstring]> {
  const { checker } = program.getProject();
  const declarations = files
    .filter((file) => file.includes('/topology/props'))
    .flatMap((file) => [...(program.getSourceFile(file)?.statements ?? [])])
    .filter((node) => isInterfaceDeclaration(node) || isTypeAliasDeclaration(node));

  function typeNamed(name: string): Type | undefined {
    const found = declarations.filter((node) => node.name.text === name);
    if (found.length > 1) throw new Error(`The type ${name} is declared twice in topology/props. Rename one of them.`);
    return found[0] && checker.getTypeAtLocation(found[0].name);
  }

  function propertiesOf(type: Type | undefined): readonly TsSymbol[] {
    if (!type) return [];
    if (type.isUnionType()) return type.getTypes().flatMap(propertiesOf);
    const symbol = type.getSymbol();
    if (symbol && symbol.flags & SymbolFlags.Class) return propertiesOf(typeNamed(`${symbol.name}Fields`));
    if (type.isTypeReference() && checker.isArrayType(type)) return propertiesOf(checker.getTypeArguments(type)[0]);
    return type.isObjectType() || type.isIntersectionType() ? type.getProperties() : [];
  }

  const oneLine = (text = '') => text.replaceAll(/\s+/g, ' ').trim();

  function* below(type: Type | undefined, prefix: string): Generator<[string, Docstring]> {
    for (const property of propertiesOf(type)) {
      const path = `${prefix}${property.name}`;
      const tag = property.getJsDocTags(checker).find(({ name }) => name === 'default');
      const description = oneLine(property.getDocumentationComment(checker));
      yield [path, { description, defaultTag: tag && oneLine(tag.text) }];
      yield* below(checker.getTypeOfSymbol(property), `${path}.`);
    }
  }

  return below(typeNamed('RedisSentinelProps'), '');
}
