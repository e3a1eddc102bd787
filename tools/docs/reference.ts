// Generates docs/api.md with TypeDoc. With `--print`, it prints the page instead of writing it.
// It fails if an export has no docstring, or if the public API mentions a type that src/index.ts does not export.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type ResolveHookSync, registerHooks } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { DeclarationReflection, ProjectReflection, Reflection } from 'typedoc';

// TypeDoc uses the compiler API of TypeScript 6, which differs from that of version 7, so its import is redirected.
const resolve: ResolveHookSync = (name, context, next) => next(name === 'typescript' ? 'typescript6' : name, context);
registerHooks({ resolve });
const { Application, ReflectionKind } = await import('typedoc');

/** The types and methods that the page leaves out. api-intro.md gives the reason. */
const OMITTED = [
  // Copies of Kubernetes types.
  ...['IpBlock', 'LabelSelector', 'LabelSelectorRequirement', 'Toleration'],
  ...['NetworkEgressRule', 'NetworkIngressRule', 'NetworkPeer', 'NetworkPort'],
  ...['NodeAffinity', 'NodeSelector', 'NodeSelectorRequirement', 'NodeSelectorTerm', 'PreferredSchedulingTerm'],
  // What cdk8s-plus provides or calls.
  ...['BindableContainer', 'BindableWorkload', 'CpuAmount', 'NamedResource', 'PeerSelector', 'PeerSelectorConfig'],
  ...['RedisSentinelReference.toNetworkPolicyPeerConfig', 'RedisSentinelReference.toPodSelector'],
  ...['TopologyResource.apiGroup', 'TopologyResource.resourceName', 'TopologyResource.resourceType'],
];

/** The rarely used options whose descriptions stand only in the configuration reference, with their key and page. */
const DESCRIBED_AS_KEYS = {
  ContainerResourceOptions: ['resources', 'resources'],
  ExternalAccessOptions: ['access.external', 'network'],
  FailoverOptions: ['failover', 'durability'],
  ImageOptions: ['images', 'servers'],
  OtherSite: ['standbyOf', 'migration'],
  PodOptions: ['pod', 'pods'],
  PollPeriods: ['failover.pollPeriods', 'durability'],
  ResourceOptions: ['resources', 'resources'],
  RestoreOptions: ['restore', 'backups'],
};

const root = fileURLToPath(new URL('../..', import.meta.url));
const app = await Application.bootstrapWithPlugins({ options: join(root, 'tools/docs/typedoc.json') });
const project = await app.convert();
if (!project) process.exit(1);
listInheritedMembers(project);
flattenInterfaces(project);
app.validate(project);
for (const name of undocumented(project)) app.logger.warn(`${name} has no docstring.`);
if (app.logger.hasErrors() || app.logger.hasWarnings()) process.exitCode = 1;
for (const name of OMITTED) {
  const reflection = project.getChildByName(name);
  if (!reflection) throw new Error(`${name} is not exported. Remove it from OMITTED in tools/docs/reference.ts.`);
  remove(project, reflection);
}

const folder = mkdtempSync(join(tmpdir(), 'api-reference-'));
try {
  await app.outputs.writeOutput({ name: 'markdown', path: folder }, project);
  const body = withLinksToKeys(withoutRepeats(readFileSync(join(folder, 'README.md'), 'utf8')));
  const page = `${readFileSync(join(root, 'tools/docs/api-intro.md'), 'utf8')}\n${body}`;
  if (process.argv.includes('--print')) process.stdout.write(page);
  else writeFileSync(join(root, 'docs/api.md'), page);
} finally {
  rmSync(folder, { recursive: true });
}

/** Removes the sections that only repeat a signature, and the anchors to which the page does not link. */
function withoutRepeats(page: string): string {
  return page
    .replaceAll(/^#+ Parameters\n\n\| Parameter \| Type \|\n(\|.*\n)+\n/gm, '')
    .replaceAll(/^#+ Returns\n\n.*\n\n(?=#|<a|\*\*\*)/gm, '')
    .replaceAll(/^#+ Get Signature\n\n/gm, '')
    .replaceAll(/^#+ (Overrides|Extends)\n\n.*\n\n/gm, '')
    .replaceAll(/<a id="(.+?)"><\/a>\s+/g, (anchor, id) => (page.includes(`(#${id})`) ? anchor : ''));
}

/** Replaces the descriptions in the tables of `DESCRIBED_AS_KEYS` with a link. Throws if an optional prop has no default. */
function withLinksToKeys(page: string): string {
  return Object.entries(DESCRIBED_AS_KEYS).reduce((text, [type, [key, keyPage]]) => {
    const [table] = text.split(`### ${type}\n`)[1]?.match(/(^\|.*\n)+/m) ?? [];
    if (!table) throw new Error(`${type} has no table. Remove it from DESCRIBED_AS_KEYS in tools/docs/reference.ts.`);
    const [, withoutDefault] = /^\| `(\w+)\?`(?!.*\*\*Default\*\*)/m.exec(table) ?? [];
    if (withoutDefault) throw new Error(`${type}.${withoutDefault} is optional, but has no tag @default.`);
    const namesAndTypes = table.replaceAll(/^(\| .+? \| .+? \|) .*/gm, '$1');
    const link = `For their meanings and defaults, see [the keys below \`${key}\`](configuration/${keyPage}.md).`;
    return text.replace(table, () => `${namesAndTypes}\n${link}\n`);
  }, page);
}

/** Replaces the members that a type inherits from an exported type with their names, and a link to that type. */
function listInheritedMembers(project: ProjectReflection): void {
  const baseOf = (member: DeclarationReflection) => member.inheritedFrom?.reflection?.parent;
  const inherited = (project.children ?? []).flatMap((type) =>
    [...Map.groupBy(type.children ?? [], baseOf)].flatMap(([base, members]) => (base ? { type, base, members } : [])),
  );
  for (const { type, base, members } of inherited) {
    const names = members.map(({ name }) => name).filter((name) => !OMITTED.includes(`${base.name}.${name}`));
    type.comment?.summary.push(
      { kind: 'text', text: '\n\nInherited from ' },
      { kind: 'inline-tag', tag: '@link', text: base.name, target: base },
      { kind: 'text', text: `: ${names.map((name) => `\`${name}\``).join(', ')}.` },
    );
    for (const member of members) remove(project, member);
  }
}

/** Lists the other inherited props directly on each interface, because their base interfaces are not public. */
function flattenInterfaces(project: ProjectReflection): void {
  for (const type of project.getReflectionsByKind(ReflectionKind.Interface)) {
    if (!type.isDeclaration()) continue;
    // A pod spec's hundreds of Kubernetes fields are documented by Kubernetes.
    if (type.extendedTypes?.some((base) => base.type === 'reference' && base.name === 'PlainManifest')) {
      for (const member of type.children?.filter(isInherited) ?? []) remove(project, member);
    }
    type.extendedTypes = type.extendedBy = type.typeHierarchy = undefined;
    for (const member of type.children ?? []) member.inheritedFrom = member.overwrites = undefined;
  }
}

/** Removes a type or member from the project, and from the groups that the page lists, which TypeDoc does not update. */
function remove(project: ProjectReflection, reflection: Reflection): void {
  const { parent } = reflection;
  project.removeReflection(reflection);
  if (!parent?.isContainer()) return;
  for (const group of parent.groups ?? []) group.children = group.children.filter((child) => child !== reflection);
  parent.groups = parent.groups?.filter(({ children }) => children.length > 0);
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
