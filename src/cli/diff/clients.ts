import type { ServiceSpec } from 'kubernetes-types/core/v1.js';
import type { NetworkPolicySpec } from 'kubernetes-types/networking/v1.js';
import { INSTANCE } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { containersOf } from '../shared/kubernetes.js';
import { type DiffRule, ifBoth } from './finding.js';
import { textOf } from './normalize.js';
import type { TopologyManifest } from './topology-manifest.js';

/** The rules for changes that affect clients: addresses, passwords, TLS and network access. */
export const CLIENTS: readonly DiffRule[] = [
  variableRule(
    'REDIS_MASTER_NAME',
    (to, from) => `Clients ask the Sentinels for the master \`${to}\` instead of \`${from}\``,
  ),
  variableRule(
    'REDIS_SENTINELS',
    (to, from) => `The Sentinels are ${addresses(to)} instead of ${addresses(from)}. Reconfigure the clients`,
  ),
  variableRule('REDIS_TLS', (to) =>
    to === undefined
      ? 'Clients connect without TLS'
      : 'Clients connect with TLS, and verify the servers with the CA in `REDIS_CA_SECRET`',
  ),
  variableRule('REDIS_TLS_CLIENTS', (to, from) =>
    to && from
      ? `\`tls.clients\` changes from \`${from}\` to \`${to}\`${to === 'required' ? '. Clients without a certificate are rejected' : ''}`
      : undefined,
  ),
  {
    area: 'clients',
    field: 'ConfigMap REDIS_SECRET, REDIS_SECRET_KEY',
    read: passwordLocation,
    describe: (to, from) => {
      if (to === undefined) return 'Clients no longer need a password';
      if (from === undefined) return `Clients need the password in ${to}`;
      return `Clients read the password from ${to} instead of ${from}. Both must contain the same password during the rolling update`;
    },
  },
  variableRule('REDIS_USERS_JSON', (to, from) => {
    const [now, before] = [usersIn(to), usersIn(from)];
    const removed = before.filter((name) => !now.includes(name));
    const added = now.filter((name) => !before.includes(name));
    if (removed.length > 0) return `Applications can no longer log in as ${removed.join(', ')}`;
    return added.length > 0
      ? `Applications can log in as ${added.join(', ')}`
      : 'The passwords of the ACL users come from different Secrets or keys';
  }),
  variableRule('REDIS_MASTER', (to, from) => {
    if (to === undefined) return `The master Service ${from} is removed. Clients that use it must connect another way`;
    return from === undefined
      ? `Clients without Sentinel support can reach the master at ${to}`
      : `Clients reach the master at ${to} instead of ${from}`;
  }),
  {
    area: 'clients',
    field: 'agent MIN_REPLICAS',
    read: (topology) =>
      topology.profile === 'strict' && !topology.setting('GATEWAY_PORT') ? topology.setting('MIN_REPLICAS') : undefined,
    describe: ifBoth(
      (to, from) =>
        `A write that must not be lost now needs \`WAIT ${to}\` instead of \`WAIT ${from}\`: change the clients first. The guarantee is weaker during the rollout (see docs/guarantees.md)`,
    ),
  },
  {
    area: 'clients',
    field: 'gateway EXTERNAL_HOST, EXTERNAL_FIRST_PORT',
    read: externalAddress,
    describe: (to, from) => {
      if (to === undefined) return `Clients outside the cluster can no longer connect to ${from}`;
      if (from === undefined) return `Clients outside the cluster can connect to the Sentinels; the first is at ${to}`;
      return `The external address of the first Sentinel changes from ${from} to ${to}. Reconfigure the clients outside the cluster`;
    },
  },
  ...(['master', 'read'] as const).map(
    (service): DiffRule => ({
      area: 'clients',
      field: 'Service spec.type',
      read: (topology) => {
        const found = topology.find('Service', new Names(topology.name)[service]);
        return found && String((found.spec as ServiceSpec).type ?? 'ClusterIP');
      },
      describe: ifBoth(
        (to, from, { after }) => `The Service ${new Names(after.name)[service]} is a ${to} instead of a ${from}`,
      ),
    }),
  ),
  {
    area: 'clients',
    field: 'NetworkPolicy spec.ingress',
    read: admittedPeers,
    describe: (to, from) => {
      if (to === undefined) return 'There is no NetworkPolicy: every pod in the cluster can reach the servers';
      if (from === undefined)
        return 'A NetworkPolicy admits only pods with the client label. Make sure that the clients have this label';
      return 'The NetworkPolicy admits a different set of clients (`network`)';
    },
  },
  {
    area: 'clients',
    field: 'redis.conf maxclients',
    read: (topology) => topology.directive('maxclients'),
    describe: ifBoth((to, from) => `A server accepts up to ${to} connections instead of ${from}`),
  },
];

/** Creates a `diff` rule that compares one variable in the ConfigMap of client connection settings. */
function variableRule(
  name: string,
  describe: (to: string | undefined, from: string | undefined) => string | undefined,
): DiffRule {
  return {
    area: 'clients',
    field: `ConfigMap ${name}`,
    read: (topology) => topology.clientVariable(name),
    describe,
  };
}

/** Returns the peers that the NetworkPolicy admits, as text for comparison. The topology's own pods are left out. */
function admittedPeers(topology: TopologyManifest): string | undefined {
  const policy = topology.find('NetworkPolicy', new Names(topology.name).networkPolicy);
  const rules = (policy?.spec as NetworkPolicySpec | undefined)?.ingress;
  const others = rules?.map(
    ({ from }) => from?.filter(({ podSelector }) => !podSelector?.matchLabels?.[INSTANCE]) ?? 'all',
  );
  return others && textOf([...new Set(others.flat().map(textOf))].sort());
}

function externalAddress(topology: TopologyManifest): string | undefined {
  const pod = (topology.workload('sentinel') ?? topology.workload('server'))?.spec.template.spec;
  const env = containersOf(pod).flatMap((container) => container.env ?? []);
  const [host, port] = ['EXTERNAL_HOST', 'EXTERNAL_FIRST_PORT'].map(
    (key) => env.find(({ name }) => name === key)?.value,
  );
  return host && `${host}:${port}`;
}

function passwordLocation(topology: TopologyManifest): string | undefined {
  const [secret, key] = ['REDIS_SECRET', 'REDIS_SECRET_KEY'].map((name) => topology.clientVariable(name));
  return secret && `the key \`${key}\` of the Secret ${secret}`;
}

function addresses(list: string | undefined): string {
  return (list ?? '').replaceAll(',', ', ');
}

function usersIn(json: string | undefined): string[] {
  return json === undefined ? [] : (JSON.parse(json) as { name: string }[]).map(({ name }) => name);
}
