// The props that are copied into manifests unchanged. They are checked as the API server would check them, so that a
// mistake is reported at synth time.

import { isIP } from 'node:net';
import type {
  IpBlock,
  LabelSelector,
  LabelSelectorRequirement,
  NetworkEgressRule,
  NetworkPeer,
  NetworkPort,
} from '../../kube/objects.js';
import type {
  NodeAffinity,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PreferredSchedulingTerm,
} from '../../kube/pod-options.js';
import type { NetworkIngressRule } from '../../network/network.js';
import { type EntriesOf, mapping } from '../../schema/mappings.js';
import { hasToken } from '../../schema/tokens.js';
import {
  choice,
  count,
  describeValue,
  listOf,
  required,
  text,
  textsByName,
  unquoted,
  type ValueKind,
} from '../../schema/value-kind.js';

const MAX_PORT = 65535;
const SET_OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist'] as const;
const REQUIREMENT = '{ key: disk, operator: In, values: [ssd] }';
const TERM = `{ matchExpressions: [${REQUIREMENT}] }`;

const nodeRequirement = kubernetesType<NodeSelectorRequirement>(
  'NodeSelectorRequirement',
  REQUIREMENT,
  {
    key: required(text('disk')),
    operator: required(choice(...SET_OPERATORS, 'Gt', 'Lt')),
    values: listOf(text('ssd')),
  },
  checkValues,
);

const nodeTerm = kubernetesType<NodeSelectorTerm>('NodeSelectorTerm', TERM, {
  matchExpressions: listOf(nodeRequirement),
  matchFields: listOf(nodeRequirement),
});

export const nodeAffinity = kubernetesType<NodeAffinity>(
  'NodeAffinity',
  `{ requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [${TERM}] } }`,
  {
    requiredDuringSchedulingIgnoredDuringExecution: kubernetesType<NodeSelector>(
      'NodeSelector',
      `{ nodeSelectorTerms: [${TERM}] }`,
      { nodeSelectorTerms: required(listOf(nodeTerm)) },
      ({ nodeSelectorTerms }) => nodeSelectorTerms.length === 0 && `must have at least one term, such as ${TERM}`,
    ),
    preferredDuringSchedulingIgnoredDuringExecution: listOf(
      kubernetesType<PreferredSchedulingTerm>(
        'PreferredSchedulingTerm',
        `{ weight: 1, preference: ${TERM} }`,
        { weight: required(count(1)), preference: required(nodeTerm) },
        ({ weight }) => (weight < 1 || weight > 100) && `must have a weight from 1 to 100, got ${weight}`,
      ),
    ),
  },
);

const labelSelector = kubernetesType<LabelSelector>('LabelSelector', '{ matchLabels: { team: shop } }', {
  matchLabels: textsByName('{ team: shop }'),
  matchExpressions: listOf(
    kubernetesType<LabelSelectorRequirement>(
      'LabelSelectorRequirement',
      '{ key: team, operator: In, values: [shop] }',
      { key: required(text('team')), operator: required(choice(...SET_OPERATORS)), values: listOf(text('shop')) },
      checkValues,
    ),
  ),
});

const cidr = checked(
  text('10.0.0.0/8'),
  (value) => !isCidr(value) && `must be a CIDR block such as 10.0.0.0/8, got ${describeValue(value)}`,
);

export const networkPeer = kubernetesType<NetworkPeer>(
  'NetworkPolicyPeer',
  '{ namespaceSelector: { matchLabels: { team: shop } } }',
  {
    podSelector: labelSelector,
    namespaceSelector: labelSelector,
    ipBlock: kubernetesType<IpBlock>('IpBlock', '{ cidr: 10.0.0.0/8 }', {
      cidr: required(cidr),
      except: listOf(cidr),
    }),
  },
  ({ podSelector, namespaceSelector, ipBlock }) =>
    !ipBlock === !(podSelector ?? namespaceSelector) &&
    'must have either an ipBlock or selectors (podSelector, namespaceSelector or both)',
);

const portOrName: ValueKind<number | string> = {
  example: '443',
  schema: () => ({ type: ['integer', 'string'] }),
  read(typed, at) {
    const input = unquoted(typed, at);
    const isNumber = Number.isInteger(input) && Number(input) >= 1 && Number(input) <= MAX_PORT;
    const isName = typeof input === 'string' && /^(?=.*[a-z])(?=.{1,15}$)[a-z0-9]+(-[a-z0-9]+)*$/.test(input);
    if (isNumber || isName) return input as number | string;
    return at.error(`must be a port number from 1 to ${MAX_PORT} or a port name, got ${describeValue(input)}`);
  },
};

const networkPort = kubernetesType<NetworkPort>(
  'NetworkPolicyPort',
  '{ protocol: TCP, port: 443 }',
  { protocol: choice('TCP', 'UDP', 'SCTP'), port: portOrName, endPort: count(8443) },
  ({ port, endPort }) =>
    endPort !== undefined &&
    !(typeof port === 'number' && port <= endPort && endPort <= MAX_PORT) &&
    `must be a valid port range: 'port' must be a number, and 'endPort' must be between 'port' and ${MAX_PORT}`,
);

export const egressRule = kubernetesType<NetworkEgressRule>(
  'NetworkPolicyEgressRule',
  '{ ports: [{ protocol: TCP, port: 443 }] }',
  { to: listOf(networkPeer), ports: listOf(networkPort) },
);

const TUNNEL_RULE = '{ ports: [{ protocol: TCP, port: 15008 }] }';

/**
 * Returns an error message if a NetworkPolicy rule is empty or has an empty list. Otherwise, returns false. Kubernetes
 * treats an empty rule, and an empty list in a rule, as "allow everything".
 */
function checkRestricts(rule: object): string | false {
  const lists: unknown[][] = Object.values(rule).filter((list) => list !== undefined);
  const allowsAll = lists.length === 0 || lists.some((list) => list.length === 0);
  return (
    allowsAll && `must list peers, ports or both, such as ${TUNNEL_RULE}. An empty rule or list would allow everything`
  );
}

export const extraEgressRule = checked(egressRule, checkRestricts);

export const extraIngressRule = kubernetesType<NetworkIngressRule>(
  'NetworkPolicyIngressRule',
  TUNNEL_RULE,
  { from: listOf(networkPeer), ports: listOf(networkPort) },
  checkRestricts,
);

/** Returns the error message for an invalid value, or false. */
type Check<T> = (value: T) => string | false;

/**
 * Returns the schema of a type from the Kubernetes API. The JSON Schema includes the type's fields, but the reference
 * documentation does not list them as separate keys.
 */
function kubernetesType<T extends object>(title: string, example: string, fields: EntriesOf<T>, check?: Check<T>) {
  const { schema, read } = mapping<T>(fields, example);
  return checked<T>({ example, schema: () => ({ title, ...schema() }), read }, check);
}

function checked<T>(kind: ValueKind<T>, check?: Check<T>): ValueKind<T> {
  return {
    ...kind,
    read(input, at) {
      const value = at.valid(() => kind.read(input, at));
      const message = value !== undefined && check?.(value);
      return message ? at.error(message) : value;
    },
  };
}

function checkValues({ operator, values = [] }: NodeSelectorRequirement): string | false {
  if (operator === 'In' || operator === 'NotIn') return values.length === 0 && `must have values for ${operator}`;
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    return values.length > 0 && `must not have values for ${operator}`;
  }
  return !/^-?\d+$/.test(values.join()) && `must have exactly one integer value for ${operator}, such as ["4"]`;
}

export function isCidr(text: string): boolean {
  if (hasToken(text)) return true;
  const [address = '', bits = '', ...more] = text.split('/');
  const family = isIP(address);
  return family !== 0 && more.length === 0 && /^\d{1,3}$/.test(bits) && Number(bits) <= (family === 4 ? 32 : 128);
}
