import { MANAGED_BY, MAX_TOPOLOGY_NAME_LENGTH, OWN_LABELS, TOPOLOGY } from '../../../contract/names.js';
import type { EntriesOf } from '../../schema/mappings.js';
import { hasFormat } from '../../schema/tokens.js';
import { text, textsByName } from '../../schema/value-kind.js';
import {
  DNS_SUBDOMAIN,
  isDnsLabel,
  LABEL_VALUE,
  QUALIFIED_NAME,
  type Violation,
  violation,
} from '../../schema/violation.js';

/** The props for names, labels and annotations. */
export interface NamingProps {
  /**
   * The name of the topology, and the prefix of every object's name. Renaming creates a new topology with empty
   * volumes. In a cdk8s app, a topology with volumes must have a name.
   * @default - the name of the topology file. In a cdk8s app without volumes, it is derived from the construct's path.
   */
  readonly name?: string;
  /**
   * The namespace of all objects. It must already exist.
   * @default - the cdk8s chart's namespace if there is one, otherwise the namespace that the manifests are applied to
   */
  readonly namespace?: string;
  /**
   * The master name that clients use to query the Sentinels.
   * @default mymaster
   */
  readonly masterName?: string;
  /**
   * The DNS domain of the Kubernetes cluster.
   * @default cluster.local
   */
  readonly clusterDomain?: string;
  /**
   * Additional labels for every object and pod. For PVCs, set `persistence.claim.labels`. They do not get these labels,
   * because Kubernetes would then reject every change to them.
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /** Additional annotations for every object. @default - none */
  readonly annotations?: Readonly<Record<string, string>>;
}

export type NamingSettings = Required<Omit<NamingProps, 'namespace'>> & Pick<NamingProps, 'namespace'>;

export const namingKeys: EntriesOf<NamingProps> = {
  name: text('cache'),
  namespace: text('caches'),
  masterName: text('mymaster'),
  clusterDomain: text('cluster.local'),
  labels: textsByName('{ team: shop }'),
  annotations: textsByName('{ contact: shop@example.com }'),
};

export function resolveNaming(props: NamingProps & { readonly name: string }): NamingSettings {
  return {
    name: props.name,
    namespace: props.namespace,
    masterName: props.masterName ?? 'mymaster',
    clusterDomain: props.clusterDomain ?? 'cluster.local',
    labels: { ...props.labels },
    annotations: { ...props.annotations },
  };
}

export function* namingRules(settings: NamingSettings): Generator<Violation> {
  if (!/^[a-z]([-a-z0-9]*[a-z0-9])?$/.test(settings.name) || settings.name.length > MAX_TOPOLOGY_NAME_LENGTH) {
    yield violation(
      ['name'],
      `'name' must be at most ${MAX_TOPOLOGY_NAME_LENGTH} lower-case letters, digits and hyphens`,
      settings.name,
      'Choose a name that begins with a letter and does not end with a hyphen. The names of pods and Services are derived from it.',
    );
  }
  if (settings.namespace !== undefined && !isDnsLabel(settings.namespace)) {
    yield violation(
      ['namespace'],
      "'namespace' must be at most 63 lower-case letters, digits and hyphens",
      settings.namespace,
      'Use the name of an existing namespace, or remove it.',
    );
  }
  if (!hasFormat(/^[A-Za-z0-9._-]+$/, settings.masterName)) {
    yield violation(
      ['masterName'],
      "'masterName' must contain only letters, digits, dots, hyphens and underscores",
      settings.masterName,
      'Choose another name, or remove it to use mymaster.',
    );
  }
  if (!hasFormat(DNS_SUBDOMAIN, settings.clusterDomain)) {
    yield violation(
      ['clusterDomain'],
      "'clusterDomain' must be a DNS domain without a trailing dot",
      settings.clusterDomain,
      'Remove it to use cluster.local.',
    );
  }
  yield* labelRules(['labels'], settings.labels);
  yield* annotationRules(['annotations'], settings.annotations);
}

/** Validates labels that the user adds. They must not override the labels that selectors or commands use. */
export function* labelRules(path: readonly string[], labels: Readonly<Record<string, string>>): Generator<Violation> {
  const prop = path.join('.');
  for (const [key, value] of Object.entries(labels)) {
    if (key === MANAGED_BY || key === TOPOLOGY) {
      yield violation(
        [...path, key],
        `'${prop}' must not contain a label by which the cdkrs commands recognize the topology's objects`,
        key,
        'Choose another key, such as app.kubernetes.io/part-of.',
      );
    } else if (OWN_LABELS.includes(key)) {
      yield violation(
        [...path, key],
        `'${prop}' must not contain a label that the topology's selectors use`,
        key,
        'Choose another key.',
      );
    } else if (!QUALIFIED_NAME.test(key)) {
      yield badKey(path, key);
    } else if (!hasFormat(LABEL_VALUE, value)) {
      yield violation(
        [...path, key],
        `'${prop}' must have values of at most 63 letters, digits, hyphens, dots and underscores`,
        value,
        'Change the value, or make it an annotation.',
      );
    }
  }
}

export function* annotationRules(
  path: readonly string[],
  annotations: Readonly<Record<string, string>>,
): Generator<Violation> {
  for (const key of Object.keys(annotations)) if (!QUALIFIED_NAME.test(key)) yield badKey(path, key);
}

function badKey(path: readonly string[], key: string): Violation {
  return violation(
    [...path, key],
    `'${path.join('.')}' must have valid Kubernetes keys`,
    key,
    "Use an optional DNS prefix and '/', followed by at most 63 letters, digits, hyphens, dots and underscores.",
  );
}
