import type { ServiceSpec } from 'kubernetes-types/core/v1.js';
import type { NetworkPolicySpec } from 'kubernetes-types/networking/v1.js';
import { VOLUMES } from '../../constructs/kube/container.js';
import { UNSAFE_COMMANDS } from '../../contract/engine/unsafe-commands.js';
import { INSTANCE } from '../../contract/names.js';
import { RELAY_READ_PORT } from '../../contract/ports.js';
import { USER_LIST_KEY, type UserList } from '../../contract/users.js';
import { containersOf, variableOf } from '../shared/kubernetes.js';
import { listed } from '../shared/phrases.js';
import { type DiffRule, type DiffSides, ifBoth, type RuleFinding } from './finding.js';
import { type TopologyManifest, textOf } from './topology-manifest.js';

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
      : 'Clients connect with TLS, and verify the servers with the CA in `REDIS_CA_SECRET_NAME`',
  ),
  // The client settings follow the servers by one stage, so these two rules read the servers' own settings.
  {
    area: 'clients',
    field: 'agent TLS_CLIENTS',
    read: (topology) => topology.setting('TLS_CLIENTS'),
    describe: ifBoth(
      (to, from) =>
        `\`tls.clients\` changes from \`${from}\` to \`${to}\`${to === 'required' ? '. Clients without a certificate are rejected' : ''}`,
    ),
  },
  {
    area: 'clients',
    field: 'StatefulSet volumes',
    read: serverPasswordLocation,
    describe: (to, from, { before, after }) =>
      to && from && usersOf(before).length + usersOf(after).length > 0
        ? passwordMove('The servers', to, from)
        : undefined,
  },
  {
    area: 'clients',
    field: 'users.acl unsafe commands',
    read: (topology) => deniedCommands(topology).join(),
    describe(_, __, { before, after }) {
      const added = deniedCommands(after).filter((command) => !deniedCommands(before).includes(command));
      if (added.length === 0) return;
      return {
        message: `Applications can no longer send ${listed(added.map((command) => command.toUpperCase()))}, which can lose data on this version of Redis`,
        advice: 'If they do, see docs/guarantees.md#denied-commands',
      };
    },
  },
  {
    area: 'clients',
    field: 'users.acl -hexpire',
    read: (topology) => String(topology.configuration('users.acl').some((line) => line.includes(' -hexpire '))),
    describe: (isDenied) =>
      isDenied === 'true'
        ? {
            message: 'Applications can no longer give hash fields a TTL',
            advice: 'If they send `HEXPIRE`, `HSETEX` or `HGETEX`, see docs/guarantees.md#hash-field-ttls-on-redis',
          }
        : 'Applications can give hash fields a TTL',
  },
  {
    area: 'clients',
    field: 'users.acl default',
    read: (topology) => String(isDefaultDisabled(topology)),
    describe: (isOff) =>
      isOff === 'true' ? 'The default user is disabled. Clients need a user name' : 'The default user is enabled',
  },
  {
    area: 'clients',
    field: `ConfigMap ${USER_LIST_KEY}`,
    read: (topology) => textOf(userListOf(topology)?.users),
    describe: (_, __, { before, after }) => {
      const [old = [], now = []] = [before, after].map((side) => userListOf(side)?.users);
      const changed = now.filter(({ name, rules }) => old.some((one) => one.name === name && one.rules !== rules));
      if (changed.length === 0) return undefined;
      return `The permissions of ${changed.map(({ name }) => name).join(', ')} change within two minutes, on open connections too`;
    },
  },
  {
    area: 'clients',
    field: 'ConfigMap REDIS_PASSWORD_SECRET_NAME, REDIS_USERS_JSON',
    read: (topology) => topology.clientVariable('REDIS_USERS_JSON') ?? serverPasswordLocation(topology),
    describe: (to, from, sides) =>
      usersOf(sides.before).length + usersOf(sides.after).length > 0 ? userChange(sides) : passwordChange(to, from),
  },
  {
    area: 'clients',
    field: 'agent GATEWAY_PORT',
    read: ({ isDurable }) => String(isDurable),
    describe: (_, __, { after }) => relayChange(after),
  },
  variableRule('REDIS_MASTER_ADDRESS', (to, from) => {
    if (to === undefined) return `The master Service ${from} is removed. Clients that use it must connect another way`;
    return from === undefined
      ? `Clients without Sentinel support can reach the master at ${to}`
      : `Clients reach the master at ${to} instead of ${from}`;
  }),
  {
    area: 'clients',
    field: 'ConfigMap sidecar.cfg',
    read: (topology) => topology.find('ConfigMap', topology.names.sidecar)?.metadata.name,
    describe: (to, from) =>
      to === undefined
        ? `The ConfigMap ${from} is removed. If an application's pods have the sidecar proxy, set \`access.sidecar\`, or they cannot start`
        : `Applications can run the sidecar proxy, with the ConfigMap ${to}`,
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
        const found = topology.find('Service', topology.names[service]);
        return found && String((found.spec as ServiceSpec).type ?? 'ClusterIP');
      },
      describe: ifBoth((to, from, { after }) => `The Service ${after.names[service]} is a ${to} instead of a ${from}`),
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
function variableRule(name: string, describe: DiffRule['describe']): DiffRule {
  return { area: 'clients', field: `ConfigMap ${name}`, read: (topology) => topology.clientVariable(name), describe };
}

/** Returns the peers that the NetworkPolicy admits, as text for comparison. The topology's own pods are left out. */
function admittedPeers(topology: TopologyManifest): string | undefined {
  const policy = topology.find('NetworkPolicy', topology.names.networkPolicy);
  const rules = (policy?.spec as NetworkPolicySpec | undefined)?.ingress;
  const others = rules?.map(
    ({ from }) => from?.filter(({ podSelector }) => !podSelector?.matchLabels?.[INSTANCE]) ?? 'all',
  );
  return others && textOf([...new Set(others.flat().map(textOf))].sort());
}

function externalAddress(topology: TopologyManifest): string | undefined {
  const pod = (topology.workload('sentinel') ?? topology.workload('server'))?.spec.template.spec;
  const [host, port] = ['EXTERNAL_HOST', 'EXTERNAL_FIRST_PORT'].map((name) => variableOf(containersOf(pod), name));
  return host && `${host}:${port}`;
}

function serverPasswordLocation(topology: TopologyManifest): string | undefined {
  const secret = topology.pod?.volumes?.find(({ name }) => name === VOLUMES.auth)?.secret;
  return secret && `the key \`${secret.items?.[0]?.key}\` of the Secret ${secret.secretName}`;
}

function addresses(list: string | undefined): string {
  return (list ?? '').replaceAll(',', ', ');
}

function passwordChange(to: string | undefined, from: string | undefined): string | RuleFinding {
  if (to === undefined) return 'Clients no longer need a password';
  if (from === undefined) return `Clients need the password in ${to}`;
  return passwordMove('Clients', to, from);
}

function passwordMove(readers: string, to: string, from: string): RuleFinding {
  return {
    message: `${readers} read the password from ${to} instead of ${from}`,
    overlap: { message: 'Both must contain the same password during the rolling update' },
  };
}

function userChange({ before, after }: DiffSides): string | RuleFinding {
  const [old, now] = [usersOf(before), usersOf(after)];
  if (now.length === 0) return `Applications log in as the default user instead of ${old.join(', ')}`;
  const removed = old.filter((name) => !now.includes(name));
  const added = now.filter((name) => !old.includes(name));
  const sentences = [
    ...(old.length === 0 ? [`Applications log in as ${now.join(', ')} instead of the default user`] : []),
    ...(removed.length > 0 ? [`Applications can no longer log in as ${removed.join(', ')}`] : []),
    ...(added.length > 0 && old.length > 0 ? [`Applications can log in as ${added.join(', ')}`] : []),
    ...(old.length === 1 && now.length > 1
      ? ['The client ConfigMap loses REDIS_USERNAME, so applications that read it must set that variable themselves']
      : []),
  ];
  const message = sentences.join('. ') || 'The passwords of the ACL users come from different Secrets or keys';
  const needsNewPods = ({ name, passwordKey }: UserList['users'][number]) =>
    added.includes(name) && (passwordKey === undefined || !userListOf(before));
  const late = (userListOf(after)?.users ?? []).filter(needsNewPods).map(({ name }) => name);
  const waitsForUser = after.find('Role', after.names.userSecrets) !== undefined;
  if (late.length === 0 && (waitsForUser || added.length === 0)) return message;
  if (late.length === 0) {
    const advice =
      'Give a new user to its application in a later commit, because it can take two minutes to reach the servers';
    return { message, advice };
  }
  const advice = `Give ${late.join(', ')} to applications in a later commit, because the old pods refuse that login`;
  if (old.length > 0 || !isDefaultDisabled(after) || userListOf(before)) return { message, overlap: { advice } };
  const steps = 'To avoid that, first upgrade the topology without users';
  return { message, overlap: { outcome: 'outage', message: 'Logins fail until all pods are replaced', advice: steps } };
}

export function userListOf(topology: TopologyManifest): UserList | undefined {
  return JSON.parse(topology.configuration(USER_LIST_KEY).join('') || 'null') ?? undefined;
}

export function isDefaultDisabled(topology: TopologyManifest): boolean {
  const list = userListOf(topology);
  // A running topology from an earlier release has no such list.
  return list
    ? list.defaultUser !== 'open'
    : topology.configuration('users.acl').some((line) => line.startsWith('user default off'));
}

function relayChange({ isDurable }: TopologyManifest): RuleFinding {
  const overlap = { message: 'Reads from a replica can fail until all pods are replaced' };
  if (!isDurable) return { message: 'Replies no longer wait for a replica', overlap };
  return {
    message: 'Every write waits for a replica',
    advice: `If applications read from replicas, first allow port ${RELAY_READ_PORT} in their own NetworkPolicies`,
    overlap,
  };
}

/** Returns the ACL users that the client settings offer to applications. */
function usersOf(topology: TopologyManifest): string[] {
  const users: { name: string }[] = JSON.parse(topology.clientVariable('REDIS_USERS_JSON') ?? '[]');
  return users.map(({ name }) => name);
}

function deniedCommands(topology: TopologyManifest): string[] {
  const rules = topology.configuration('users.acl').flatMap((line) => line.split(' '));
  return UNSAFE_COMMANDS.filter((command) => rules.includes(`-${command}`));
}
