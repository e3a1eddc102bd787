import {
  type AffinityOptions,
  type PodOptions,
  type PodTemplateHook,
  type PodUser,
  Spread,
  type SpreadOptions,
  type Toleration,
} from '../../kube/pod-options.js';
import { nameOf } from '../../kube/reference.js';
import { type EntriesOf, either, mapping } from '../../schema/mappings.js';
import { reference } from '../../schema/props-check.js';
import { duration, seconds } from '../../schema/quantities.js';
import { hasFormat } from '../../schema/tokens.js';
import { choice, count, listOf, named, text, textsByName } from '../../schema/value-kind.js';
import {
  isDnsSubdomain,
  isWithin,
  LABEL_VALUE,
  QUALIFIED_NAME,
  type Violation,
  violation,
} from '../../schema/violation.js';
import { nodeAffinity } from './kubernetes.js';
import type { MemberSettings } from './members.js';
import { annotationRules, labelRules } from './naming.js';

/** The props for pod scheduling and customization. */
export interface PodProps {
  /**
   * Node selector, affinity, tolerations, security and metadata of the pods of servers, Sentinels, proxies and Jobs.
   * @default - each setting's default
   */
  readonly pod?: PodOptions;
  /**
   * Spreads the pods across nodes and zones. A plain `required` or `preferred` sets only `nodes`.
   * @default { nodes: Spread.REQUIRED, zones: Spread.PREFERRED }
   */
  readonly spread?: Spread | Partial<SpreadOptions>;
  /**
   * A function that changes each pod's spec, for settings that have no prop. It can only be set in TypeScript, not in a
   * topology file.
   * @default - the pods are not changed
   */
  readonly podTemplate?: PodTemplateHook;
}

export interface PodSettings extends Pick<PodProps, 'podTemplate'> {
  /** The `pod` prop, or an empty object. */
  readonly pod: PodOptions;
  readonly spread: SpreadOptions;
  /** The termination grace period of the servers and Sentinels, in seconds. */
  readonly grace: number;
  /** The termination grace period of the proxies, in seconds. */
  readonly proxyGrace: number;
}

/** The default termination grace period. It leaves time for a switchover and the server's shutdown. */
const GRACE_SECONDS = 60;
/** The default with more than three servers. In a scale-down, a removed pod stays until another pod has been replaced. */
const SCALE_DOWN_GRACE_SECONDS = 300;

const SPREADS = { required: Spread.REQUIRED, preferred: Spread.PREFERRED };

export const podKeys: EntriesOf<Omit<PodProps, 'podTemplate'>> = {
  pod: mapping<PodOptions>(
    {
      tolerations: listOf(toleration()),
      nodeSelector: textsByName('{ disk: ssd }'),
      affinity: mapping<AffinityOptions>(
        {
          nodeAffinity,
        },
        'affinity: { nodeAffinity: {} }',
      ),
      priorityClassName: text('important'),
      runtimeClassName: text('gvisor'),
      schedulerName: text('volcano'),
      imagePullSecrets: listOf(reference('registry')),
      labels: textsByName('{ team: shop }'),
      annotations: textsByName('{ sidecar.istio.io/inject: "false" }'),
      securityContext: either<'none' | PodUser>(
        { none: 'none' },
        mapping<PodUser>(
          {
            runAsUser: count(1000),
            runAsGroup: count(1000),
            fsGroup: count(1000),
          },
          'securityContext: { runAsUser: 1000 }',
        ),
      ),
      terminationGracePeriod: duration('60s'),
      serviceAccountName: text('cache'),
    },
    'pod: { nodeSelector: { disk: ssd } }',
  ),
  spread: either<Spread | Partial<SpreadOptions>>(
    SPREADS,
    mapping<Partial<SpreadOptions>>(
      {
        nodes: named(SPREADS),
        zones: named(SPREADS),
      },
      'spread: { nodes: required, zones: preferred }',
    ),
  ),
};

function toleration() {
  return mapping<Toleration>(
    {
      key: text('dedicated'),
      operator: choice('Exists', 'Equal'),
      value: text('redis'),
      effect: choice('NoSchedule', 'PreferNoSchedule', 'NoExecute'),
      tolerationSeconds: count(60),
    },
    '{ key: dedicated, operator: Exists }',
  );
}

export function resolvePods(
  { pod = {}, spread = {}, podTemplate }: PodProps,
  { servers }: MemberSettings,
): PodSettings {
  const { nodes = Spread.REQUIRED, zones = Spread.PREFERRED } = typeof spread === 'string' ? { nodes: spread } : spread;
  const chosen = pod.terminationGracePeriod && seconds(pod.terminationGracePeriod);
  const grace = chosen ?? (servers > 3 ? SCALE_DOWN_GRACE_SECONDS : GRACE_SECONDS);
  return { pod, spread: { nodes, zones }, podTemplate, grace, proxyGrace: chosen ?? GRACE_SECONDS };
}

/**
 * The smallest allowed termination grace period. The server's shutdown may take 35 s, and the rest is for the
 * switchover.
 */
const MIN_GRACE_S = 45;
const MAX_GRACE_S = 3600;
const MAX_USER_ID = 2 ** 31 - 1;

export function* podRules({ pod, grace }: PodSettings): Generator<Violation> {
  if (!isWithin(grace, MIN_GRACE_S, MAX_GRACE_S)) {
    yield {
      path: ['pod', 'terminationGracePeriod'],
      message: `'terminationGracePeriod' must be whole seconds from ${MIN_GRACE_S} to ${MAX_GRACE_S} s, got ${grace} s. Remove it to use ${GRACE_SECONDS}s. A terminating master first does a switchover, and then needs up to 35 s to wait for its replicas and write to disk.`,
    };
  }
  for (const name of ['priorityClassName', 'runtimeClassName', 'schedulerName', 'serviceAccountName'] as const) {
    const value = pod[name];
    if (value !== undefined && !isDnsSubdomain(value)) yield notAName(['pod', name], value);
  }
  for (const [index, name] of (pod.imagePullSecrets ?? []).map((secret) => nameOf(secret)).entries()) {
    if (!isDnsSubdomain(name)) yield notAName(['pod', 'imagePullSecrets', index], name);
  }
  yield* labelRules(['pod', 'labels'], pod.labels ?? {});
  yield* annotationRules(['pod', 'annotations'], pod.annotations ?? {});
  for (const [key, value] of Object.entries(pod.nodeSelector ?? {})) {
    if (QUALIFIED_NAME.test(key) && hasFormat(LABEL_VALUE, value)) continue;
    yield violation(
      ['pod', 'nodeSelector', key],
      "'nodeSelector' must contain valid Kubernetes labels",
      `${key}: ${value}`,
      "Copy the label from 'kubectl get nodes --show-labels'.",
    );
  }
  yield* tolerationRules(pod);
  yield* userRules(pod.securityContext);
}

function* userRules(user: PodOptions['securityContext'] = {}): Generator<Violation> {
  if (user === 'none') return;
  for (const [key, number] of Object.entries(user)) {
    const min = key === 'runAsUser' ? 1 : 0;
    if (number === undefined || isWithin(number, min, MAX_USER_ID)) continue;
    yield violation(
      ['pod', 'securityContext', key],
      `'${key}' must be a whole number from ${min} to ${MAX_USER_ID}`,
      number,
      `Remove it to use the default.${min === 1 ? ' Pods must not run as root.' : ''}`,
    );
  }
}

function notAName(path: Violation['path'], got: string): Violation {
  return violation(
    path,
    `'${path[1]}' must be a valid Kubernetes name`,
    got,
    'Use lower-case letters, digits, hyphens and dots.',
  );
}

function* tolerationRules(pod: PodSettings['pod']): Generator<Violation> {
  for (const [index, { key, operator, value, effect, tolerationSeconds }] of (pod.tolerations ?? []).entries()) {
    const path = ['pod', 'tolerations', index];
    if (operator === 'Exists' && value !== undefined) {
      yield violation(
        path,
        "'tolerations' must not have a 'value' with the operator Exists",
        value,
        "Remove 'value', or set 'operator: Equal'.",
      );
    } else if (key === undefined && operator !== 'Exists') {
      yield violation(
        path,
        "'tolerations' must use the operator Exists if there is no 'key'",
        operator,
        "Add a 'key', or set 'operator: Exists' to tolerate all taints.",
      );
    } else if (tolerationSeconds !== undefined && effect !== 'NoExecute') {
      yield violation(
        [...path, 'tolerationSeconds'],
        "'tolerationSeconds' must be used with the effect NoExecute",
        effect ?? 'no effect',
        "Set 'effect: NoExecute'.",
      );
    }
  }
}
