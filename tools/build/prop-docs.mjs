// Extracts the docstrings of RedisSentinelProps for `import docstrings from 'docstrings:props'`. They are the only
// source of the descriptions and defaults in `explain`, `init`, the JSON Schema and docs/configuration.
//
// The extractor follows the type of each prop. If the type is a class such as `Auth`, it reads the type `AuthFields` in
// src/constructs/topology/props instead, which lists the keys of that class in a topology file.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const SELF = fileURLToPath(import.meta.url);
const ROOT = join(dirname(SELF), '../..');
const ENTRY = join(ROOT, 'src/constructs/topology/props.ts');
const CACHE = join(ROOT, 'node_modules/.cache/prop-docs.json');

/**
 * Returns the docstrings by dotted path, and the files that they were read from. Loading the compiler takes most of the time,
 * so the result is cached until one of those files changes.
 */
export function propDocs() {
  return readCache() ?? writeCache(extract());
}

function readCache() {
  try {
    const cached = JSON.parse(readFileSync(CACHE, 'utf8'));
    // A cache that was copied from another checkout lists that checkout's files.
    return cached.inputs.includes(SELF) && cached.hash === hashOf(cached.inputs.map(read)) ? cached : undefined;
  } catch {
    // The cache does not exist yet, or one of its inputs was deleted.
    return undefined;
  }
}

/** Writes the cache atomically, because a build and a test run may start at the same time. */
function writeCache(result) {
  mkdirSync(dirname(CACHE), { recursive: true });
  writeFileSync(`${CACHE}.${process.pid}`, JSON.stringify(result));
  renameSync(`${CACHE}.${process.pid}`, CACHE);
  return result;
}

function read(path) {
  return readFileSync(path, 'utf8');
}

function hashOf(texts) {
  return createHash('sha256').update(texts.join('\0')).digest('hex');
}

function extract() {
  const ts = createRequire(SELF)('typescript6');
  const program = createProgram(ts);
  const sources = program.getSourceFiles().filter((file) => !file.isDeclarationFile);
  return {
    docstrings: Object.fromEntries(docstringsOf(ts, program.getTypeChecker(), sources)),
    inputs: [SELF, ...sources.map((file) => file.fileName)],
    hash: hashOf([read(SELF), ...sources.map((file) => file.text)]),
  };
}

/**
 * Creates a TypeScript program from the project's own files only. Types from packages, such as `Duration`, become `any`
 * and so have no keys.
 */
function createProgram(ts) {
  const options = { strict: true, types: [], lib: ['lib.es5.d.ts'], target: ts.ScriptTarget.ES2022 };
  const host = ts.createCompilerHost(options);
  host.resolveModuleNames = (names, importer) =>
    names.map((name) =>
      /^\..*\.js$/.test(name) ? { resolvedFileName: join(dirname(importer), name.replace(/js$/, 'ts')) } : undefined,
    );
  return ts.createProgram([ENTRY], options, host);
}

function docstringsOf(ts, checker, sources) {
  const declarations = sources
    .filter((file) => file.fileName.includes('/topology/props'))
    .flatMap((file) => file.statements)
    .filter((node) => ts.isInterfaceDeclaration(node) || ts.isTypeAliasDeclaration(node));

  function typeNamed(name) {
    const found = declarations.filter((node) => node.name.text === name);
    if (found.length > 1) throw new Error(`The type ${name} is declared twice in topology/props. Rename one of them.`);
    return found[0] && checker.getTypeAtLocation(found[0].name);
  }

  function propertiesOf(type) {
    if (!type) return [];
    if (type.isUnion()) return type.types.flatMap(propertiesOf);
    if (type.isClass()) return propertiesOf(typeNamed(`${type.symbol.name}Fields`));
    if (checker.isArrayType(type)) return propertiesOf(checker.getTypeArguments(type)[0]);
    return type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection) ? type.getProperties() : [];
  }

  const text = (parts) => ts.displayPartsToString(parts).replaceAll(/\s+/g, ' ').trim();

  function* below(type, prefix) {
    for (const property of propertiesOf(type)) {
      const path = `${prefix}${property.name}`;
      const tag = property.getJsDocTags(checker).find(({ name }) => name === 'default');
      yield [path, { description: text(property.getDocumentationComment(checker)), defaultTag: tag && text(tag.text) }];
      yield* below(checker.getTypeOfSymbol(property), `${path}.`);
    }
  }

  return below(typeNamed('RedisSentinelProps'), '');
}
