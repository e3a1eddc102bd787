import type { Container } from 'kubernetes-types/core/v1.js';
import { GROUPS } from '../../../../constructs/topology/keys.js';
import { COMPONENT } from '../../../../contract/labels.js';
import { MAX_TOPOLOGY_NAME_LENGTH } from '../../../../contract/names.js';
import { GENERATED_MARK } from '../../../shared/charts.js';
import { containersOf, type KubeObject, type Pvc, podSpecsIn, type Workload } from '../../../shared/kubernetes.js';

/** The default values of the generated chart. */
export interface Values {
  readonly name: string;
  /** The CPU requests and limits, by component and container. */
  readonly cpu: Tree<{ requests?: string; limits?: string }>;
  /** The volume size and storage class, by component. */
  readonly storage: Readonly<Record<string, { size: string; className: string }>>;
}

type Tree<T> = Readonly<Record<string, Readonly<Record<string, T>>>>;

/** The components whose CPU requests and limits can be set in the chart's values. */
const LONG_RUNNING = ['server', 'sentinel', 'proxy'];

/**
 * Replaces the registry, CPU and storage settings in `objects` with Helm template expressions, modifying the objects.
 * Returns the original settings, which become the chart's default values.
 */
export function useValues(objects: readonly KubeObject[], name: string): Values {
  const cpu: Record<string, Record<string, { requests?: string; limits?: string }>> = {};
  const storage: Record<string, { size: string; className: string }> = {};
  for (const object of objects) {
    const component = object.metadata.labels?.[COMPONENT] ?? '';
    for (const container of podSpecsIn(object).flatMap(containersOf)) {
      container.image = container.image && imageFrom(container.image, name);
      if (LONG_RUNNING.includes(component)) useCpu(container, component, cpu);
    }
    if (object.kind !== 'StatefulSet') continue;
    for (const claim of (object as Workload).spec.volumeClaimTemplates ?? [])
      storage[component] = useStorage(claim, component);
  }
  return { name, cpu, storage };
}

function imageFrom(image: string, chart: string): string {
  const [registry = ''] = /^(?:[^/]*[.:][^/]*|localhost)\//.exec(image) ?? [];
  return `${included(`${chart}.registry`, registry)}${image.slice(registry.length)}`;
}

/**
 * Returns a Helm expression that calls a named template from `_helpers.tpl`. The expression evaluates to `byDefault`
 * unless the chart's values set an image registry.
 */
export function included(template: string, byDefault: string): string {
  return `{{ include \`${template}\` (list . \`${byDefault}\`) }}`;
}

function useCpu(
  { name, resources }: Container,
  component: string,
  found: Record<string, Record<string, object>>,
): void {
  const defaults: Record<string, string> = {};
  for (const kind of ['requests', 'limits'] as const) {
    const amounts = resources?.[kind];
    if (amounts?.cpu === undefined) continue;
    defaults[kind] = amounts.cpu;
    amounts.cpu = `{{ ${valueExpression('resources', component, name, kind, 'cpu')} }}`;
  }
  if (Object.keys(defaults).length > 0) found[component] = { ...found[component], [name]: defaults };
}

function useStorage({ spec }: Pvc, component: string): { size: string; className: string } {
  const { requests = {} } = spec.resources ?? {};
  const defaults = { size: requests.storage ?? '', className: spec.storageClassName ?? '' };
  requests.storage = `{{ ${valueExpression('storage', component, 'size')} }}`;
  spec.storageClassName = `{{ with ${valueExpression('storage', component, 'className')} }}`;
  return defaults;
}

/**
 * Returns the Helm expression for a chart value, such as `.Values.a.b`. Uses `index` if a key has a special character,
 * such as a hyphen.
 */
function valueExpression(...keys: readonly string[]): string {
  if (keys.every((key) => /^\w+$/.test(key))) return `.Values.${keys.join('.')}`;
  return `index .Values ${keys.map((key) => `\`${key}\``).join(' ')}`;
}

/**
 * Rewrites each YAML line of the form `key: {{ with … }}…` so that the `with` block encloses the whole line. Helm then
 * omits the field if its chart value is empty.
 */
export function withOptionalLines(text: string): string {
  return text.replaceAll(
    /^( *)([\w-]+): .*?(\{\{ with .*? \}\}).*$/gm,
    (_, indent: string, key: string, condition: string) =>
      `${indent}${condition.replace('{{', '{{-')}\n${indent}${key}: {{ . | quote }}\n${indent}{{- end }}`,
  );
}

const QUANTITY = '^[0-9]+(\\.[0-9]+)?(m|k|Ki|M|Mi|G|Gi|T|Ti|P|Pi|E|Ei)?$';
const REGISTRY = { type: 'string', pattern: '^[A-Za-z0-9._:/-]*$' };

export function valuesText({ name, cpu, storage }: Values): string {
  return [
    `# ${GENERATED_MARK}. Override values with -f or --set, because synth overwrites this file.`,
    '# For all other settings, edit the topology file and run synth again, which validates them.',
    '',
    '# The prefix of every object name. Changing it creates a new topology with empty volumes.',
    `name: ${name}`,
    '',
    '# The registry to pull all images from, such as registry.example.com. If it is empty, global.imageRegistry is used.',
    'imageRegistry: ""',
    ...(Object.keys(cpu).length === 0
      ? []
      : [
          '',
          '# CPU resources by component. Memory is part of the server configuration, so set it in the topology file.',
          'resources:',
          ...Object.entries(cpu).flatMap(([component, containers]) => [
            `  ${component}:`,
            ...Object.entries(containers).flatMap(([container, kinds]) => [
              `    ${container}:`,
              ...Object.entries(kinds).map(([kind, amount]) => `      ${kind}: { cpu: ${amount} }`),
            ]),
          ]),
        ]),
    ...(Object.keys(storage).length === 0
      ? []
      : [
          '',
          '# Volume settings, which cannot be changed after installation. An empty className selects the default storage class.',
          'storage:',
          ...Object.entries(storage).map(
            ([component, { size, className }]) => `  ${component}: { size: ${size}, className: "${className}" }`,
          ),
        ]),
    '',
  ].join('\n');
}

/** The JSON schema of the chart's values. It makes Helm reject unknown keys instead of ignoring them. */
export function valuesSchema({ cpu, storage }: Values): object {
  const amount = { type: ['string', 'number'], pattern: QUANTITY };
  const own = {
    name: { type: 'string', pattern: '^[a-z]([-a-z0-9]*[a-z0-9])?$', maxLength: MAX_TOPOLOGY_NAME_LENGTH },
    imageRegistry: REGISTRY,
    // A parent chart's `condition: NAME.enabled` reads this value.
    enabled: { type: 'boolean' },
    resources: object(
      mapValues(cpu, (containers) =>
        object(
          mapValues(containers, (kinds) => object(mapValues(kinds, () => object({ cpu: amount, memory: MEMORY })))),
        ),
      ),
    ),
    storage: object(mapValues(storage, () => object({ size: amount, className: { type: 'string' } }))),
    // Helm passes a parent chart's `global` values to every subchart, so allow any key here.
    global: { type: 'object', properties: { imageRegistry: { ...REGISTRY, type: ['string', 'null'] } } },
  };
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    $comment: `${GENERATED_MARK}.`,
    ...object({ ...refusals(), ...own }),
  };
}

const MEMORY = refused(
  'memory also determines settings in redis.conf: set `memory` or `resources` in the topology file, and run synth again',
);

/** Returns JSON schemas for keys that users may mistake for Helm values. Each rejects its key with an explanation. */
function refusals(): Record<string, object> {
  const keys = GROUPS.flatMap((group) => Object.keys(group.keys));
  const inFile = (key: string) =>
    refused(`\`${key}\` is not a Helm value: set it in the topology file, and run synth again`);
  const count = refused(
    'the number of servers is part of their configuration: set `servers` in the topology file, and run synth again',
  );
  return {
    ...Object.fromEntries(keys.map((key) => [key, inFile(key)])),
    namespace: refused('the namespace comes from the release: use helm --namespace'),
    replicas: count,
    replicaCount: count,
    servers: count,
  };
}

/**
 * Returns a JSON schema that rejects a key and explains why. The schema's only allowed value is the text of `reason`.
 * Helm's error message lists the allowed values, so the user sees the reason.
 */
function refused(reason: string): { readonly description: string; readonly enum: readonly string[] } {
  return { description: reason, enum: [reason] };
}

function object(properties: Readonly<Record<string, unknown>>): object {
  return { type: 'object', additionalProperties: false, properties };
}

function mapValues<T, U>(from: Readonly<Record<string, T>>, map: (value: T) => U): Record<string, U> {
  return Object.fromEntries(Object.entries(from).map(([key, value]) => [key, map(value)]));
}
