import type { Container } from 'kubernetes-types/core/v1.js';
import { COMPONENT } from '../../../../contract/labels.js';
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
