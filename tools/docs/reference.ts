// Generates docs/api.md with TypeDoc. With `--print`, it prints the page instead of writing it.
// It fails if an export has no docstring, or if the public API mentions a type that src/index.ts does not export.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type ResolveHookSync, registerHooks } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { ProjectReflection, Reflection } from 'typedoc';

// TypeDoc uses the compiler API of TypeScript 6, which differs from that of version 7, so its import is redirected.
const resolve: ResolveHookSync = (name, context, next) => next(name === 'typescript' ? 'typescript6' : name, context);
registerHooks({ resolve });
const { Application, ReflectionKind } = await import('typedoc');

const root = fileURLToPath(new URL('../..', import.meta.url));
const app = await Application.bootstrapWithPlugins({ options: join(root, 'tools/docs/typedoc.json') });
const project = await app.convert();
if (!project) process.exit(1);
flattenInterfaces(project);
app.validate(project);
for (const name of undocumented(project)) app.logger.warn(`${name} has no docstring.`);
if (app.logger.hasErrors() || app.logger.hasWarnings()) process.exitCode = 1;

const folder = mkdtempSync(join(tmpdir(), 'api-reference-'));
try {
  await app.outputs.writeOutput({ name: 'markdown', path: folder }, project);
  const page = `${readFileSync(join(root, 'tools/docs/api-intro.md'), 'utf8')}\n${withoutRepeats(readFileSync(join(folder, 'README.md'), 'utf8'))}`;
  if (process.argv.includes('--print')) process.stdout.write(page);
  else writeFileSync(join(root, 'docs/api.md'), page);
} finally {
  rmSync(folder, { recursive: true });
}

/** Removes the sections that only repeat a signature: parameters without descriptions, and a bare return type. */
function withoutRepeats(page: string): string {
  return page
    .replaceAll(/^#+ Parameters\n\n\| Parameter \| Type \|\n(\|.*\n)+\n/gm, '')
    .replaceAll(/^#+ Returns\n\n.*\n\n(?=#|<a|\*\*\*)/gm, '')
    .replaceAll(/^#+ Get Signature\n\n/gm, '');
}

/** Makes the reference list inherited props directly on each interface, because the base interfaces are not public. */
function flattenInterfaces(project: ProjectReflection): void {
  for (const type of project.getReflectionsByKind(ReflectionKind.Interface)) {
    if (!type.isDeclaration()) continue;
    // A pod spec's hundreds of Kubernetes fields are documented by Kubernetes.
    if (type.extendedTypes?.some((base) => base.type === 'reference' && base.name === 'PlainManifest')) {
      for (const member of type.children?.filter(isInherited) ?? []) project.removeReflection(member);
      for (const group of type.groups ?? []) group.children = group.children.filter((child) => !isInherited(child));
    }
    type.extendedTypes = type.extendedBy = type.typeHierarchy = undefined;
    for (const member of type.children ?? []) member.inheritedFrom = member.overwrites = undefined;
  }
}

function isInherited(member: Reflection): boolean {
  return member.isDeclaration() && member.inheritedFrom !== undefined;
}

/**
 * Returns the names of the exports and members that have no docstring. TypeDoc's own check is not used, because it also
 * requires docstrings inside inline types.
 */
function undocumented(project: ProjectReflection): string[] {
  return (project.children ?? [])
    .flatMap((type) => [type, ...(type.children ?? [])])
    .filter((item) => !item.kindOf(ReflectionKind.Constructor))
    .filter((item) => ![item, item.getSignature, ...(item.signatures ?? [])].some((part) => part?.hasComment()))
    .map((item) => item.getFriendlyFullName());
}
