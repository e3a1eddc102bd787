// The templates for redis.conf and sentinel.conf, as they appear in the manifest. The agent only fills in their
// placeholders (programs/agent/config/config-files.ts), so a reviewer sees the lines that the processes run with.
import type { AgentFacts, AuthFacts } from './environment.js';

/** The settings that decide which lines the templates have. */
export type TemplateFacts = Pick<AgentFacts, 'masterName' | 'quorum' | 'auth' | 'tls' | 'isDurable'>;

const HEADER = '# The agent fills in the placeholders at each start. Passwords come from the mounted Secrets.';
const RELAY_SOCKET = [
  '# Clients connect to the relay, which uses this socket.',
  'unixsocket <relay-socket>',
  'unixsocketperm 600',
];
const TLS_AUTH_CLIENTS = { none: 'no', optional: 'optional', required: 'yes' } as const;

/**
 * Returns the template for `redis.conf`.
 * @param settings The directives that are the same in every pod, from `RedisConfig`.
 */
export function redisTemplate({ auth, tls, isDurable }: TemplateFacts, settings: string): string {
  return paragraphs(
    [
      HEADER,
      // This line comes first, so that `redisConfig` can override it.
      'busy-reply-threshold <busy-reply-ms>',
      settings.trimEnd(),
      '# Unless activedefrag is set here, the agent turns it on if the server supports it.',
    ],
    [
      ...listenLines(tls),
      ...(isDurable ? RELAY_SOCKET : []),
      'replica-announce-ip <own-address>',
      'replica-announce-port <announced-port>',
      'dir <data-directory>',
      'pidfile <pid-file>',
      "# 'replica-serve-stale-data no' until the first sync, and any settings that are needed to load the data files.",
      '<load-directives>',
    ],
    [
      requirepassLine(auth),
      "# The users in users.acl and users.json, with hashes of their passwords. 'default' has no administrative commands.",
      '<acl-users>',
      'masteruser <replication-user>',
      'masterauth <replication-password>',
    ],
    [
      '# Every server starts as a replica without a master, so an empty server cannot wipe the others.',
      '# Its agent then sends REPLICAOF NO ONE if it is elected, or REPLICAOF with the address of the master.',
      'replicaof <own-address> <closed-port>',
      '# Sentinel cannot promote this server until the agent raises the priority, after the first sync.',
      'replica-priority 0',
    ],
  );
}

/**
 * Returns the template for `sentinel.conf`.
 * @param settings The directives that are the same in every pod, from `SentinelConfig`.
 */
export function sentinelTemplate({ masterName, quorum, tls }: TemplateFacts, settings: string): string {
  return paragraphs(
    [
      HEADER,
      ...listenLines(tls),
      '# If the pod has a gateway, it connects to this socket.',
      'unixsocket <gateway-socket>',
      'unixsocketperm 600',
      'dir <data-directory>',
      'sentinel myid <sentinel-id>',
      'sentinel announce-ip <own-address>',
      'sentinel announce-port <announced-port>',
    ],
    [
      '# The last number is the quorum: how many Sentinels must agree that the master is down.',
      `sentinel monitor ${masterName} <master-address> <master-port> ${quorum}`,
      settings.trimEnd(),
    ],
    [
      '# The users in sentinel-users.acl, with hashes of their passwords. They replace requirepass, because Sentinel',
      '# keeps this file on the volume.',
      '<acl-users>',
      'sentinel sentinel-user <peer-user>',
      'sentinel sentinel-pass <peer-password>',
      `sentinel auth-user ${masterName} <server-user>`,
      `sentinel auth-pass ${masterName} <server-password>`,
    ],
    [
      `sentinel config-epoch ${masterName} <config-epoch>`,
      `sentinel leader-epoch ${masterName} <leader-epoch>`,
      'sentinel current-epoch <current-epoch>',
      '<known-replicas>',
      '<known-sentinels>',
    ],
  );
}

function requirepassLine({ servers }: AuthFacts): string {
  return servers ? 'requirepass <password>' : "# There is no requirepass, because 'auth' turns this password off.";
}

/** Returns the address, port and TLS lines. With TLS, the plaintext port is open only during a transition. */
function listenLines(tls: TemplateFacts['tls']): string[] {
  const plain = ['bind <bind-addresses>', tls && !tls.transition ? 'port 0' : 'port <port>'];
  if (!tls) return plain;
  return [
    ...plain,
    'tls-port <tls-port>',
    'tls-cert-file <tls-cert-file>',
    'tls-key-file <tls-key-file>',
    'tls-ca-cert-file <tls-ca-cert-file>',
    `tls-auth-clients ${TLS_AUTH_CLIENTS[tls.clients]}`,
    // This applies to a replica's connection to its master, and to all outgoing connections of a Sentinel.
    `tls-replication ${tls.transition === 'accept' ? 'no' : 'yes'}`,
    'tls-protocols "TLSv1.2 TLSv1.3"',
  ];
}

function paragraphs(...groups: readonly string[][]): string {
  return groups.map((lines) => `${lines.join('\n')}\n`).join('\n');
}
