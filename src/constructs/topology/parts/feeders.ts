// The pods that copy data into or out of the topology: the mover, the bridge to a standby site, backups and restores.

import bridge from 'program:programs/bridge/main.ts';
import mover from 'program:programs/mover/main.ts';
import { Construct } from 'constructs';
import { BRIDGE_PROGRAM, MOVER_PROGRAM } from '../../../contract/paths.js';
import { ARCHIVE_PORT, BRIDGE_PORT, BRIDGE_STATUS_PORT, FEED_PORT, MOVER_PORT } from '../../../contract/ports.js';
import { ClientService } from '../../access/services.js';
import { bucketEgress } from '../../backup/backup-pod.js';
import { Backups } from '../../backup/backups.js';
import { ExternalRedis } from '../../mover/external-redis.js';
import { addFeederDeployment, type FeederProps } from '../../mover/feeder-deployment.js';
import type { Listener } from '../../network/topology-network-policy.js';
import { bytes } from '../../schema/quantities.js';
import { dataMemory } from '../../server/memory-budget.js';
import { sentinelPortOf, serverPortOf } from '../../server/profile.js';
import { connectionProps, type Mounts, sentinelAddresses, serverHosts, type TopologyContext } from './context.js';
import { addPolicy } from './network-policies.js';

/**
 * The port on which a migration, bridge or restore pod acts as a master. The head loads the topology's data by
 * replicating from that pod.
 */
const FEED_LISTENER: Listener = { port: FEED_PORT, audience: ['members'] };
const ARCHIVE_LISTENER: Listener = { port: ARCHIVE_PORT, audience: ['metrics'] };

/**
 * Adds the pod that copies data during a migration. It replicates from whichever side currently accepts writes (source
 * or target), and keeps the other side in sync. It has no state of its own, so it can be deleted at any time.
 */
export function addMover(context: TopologyContext, mounts: Mounts): void {
  const { migrateFrom, migrateTo } = context.settings;
  const external = migrateFrom ?? migrateTo;
  if (!external) return;
  addPolicy(context, 'MoverPolicy', {
    name: context.names.mover,
    components: ['mover'],
    listens: [{ port: MOVER_PORT, audience: ['metrics'] }, FEED_LISTENER],
    reaches: ['anything'],
  });
  addFeederDeployment(new Construct(context.scope, 'Mover'), feederProps(context, mounts, external), {
    component: 'mover',
    name: context.names.mover,
    program: { path: MOVER_PROGRAM, text: mover },
    statusPort: MOVER_PORT,
    variables: { DIRECTION: migrateFrom ? 'from' : 'to' },
  });
}

/**
 * Adds the pod and the Service that connect the two sites of an active-standby pair. On the active site, the pod reads
 * the replication stream from a replica, and forwards it to the standby. On the standby, the pod acts as the master of
 * the head. The pod has no state of its own, so it can be deleted at any time.
 */
export function addBridge(context: TopologyContext, mounts: Mounts): void {
  const { standbyOf } = context.settings;
  if (!standbyOf) return;
  addPolicy(context, 'BridgePolicy', {
    name: context.names.bridge,
    components: ['bridge'],
    listens: [
      { port: BRIDGE_STATUS_PORT, audience: ['metrics'] },
      { port: BRIDGE_PORT, audience: ['other-site'] },
      FEED_LISTENER,
    ],
    reaches: ['anything'],
  });
  const { server, password = mounts.secrets.internal, tls, service = {} } = standbyOf;
  const external = ExternalRedis.server(server, {
    password: { secret: password.name, key: password.key },
    tls: tls && { secret: tls.name, keys: tls.keys },
  });
  const name = context.names.bridge;
  const props = feederProps(context, mounts, external);
  const scope = new Construct(context.scope, 'Bridge');
  addFeederDeployment(scope, props, {
    component: 'bridge',
    name,
    program: { path: BRIDGE_PROGRAM, text: bridge },
    statusPort: BRIDGE_STATUS_PORT,
    ports: [{ name: 'site', containerPort: BRIDGE_PORT }],
    variables: {
      BRIDGE_PORT,
      ...(tls && { EXTERNAL_TLS_NAME: tls.serverName ?? name }),
      ...(props.tls?.clients === 'required' && { REQUIRE_CLIENT_CERTIFICATE: 'yes' }),
    },
  });
  const port = { name: 'site', port: BRIDGE_PORT, targetPort: 'site' };
  new ClientService(scope, 'Service', { ...props, name, service, port, component: 'bridge' });
}

export function addBackups(context: TopologyContext, mounts: Mounts): void {
  const { settings } = context;
  const { backup, restore, images, engine, memory, maxmemory } = settings;
  if (!backup && !restore) return;
  addPolicy(context, 'BackupPolicy', {
    name: context.names.backup,
    components: ['backup', ...(backup?.continuous ? (['archive'] as const) : [])],
    listens: [FEED_LISTENER, ...(backup?.continuous ? [ARCHIVE_LISTENER] : [])],
    reaches: [{ membersAs: 'members' }, 'dns', ...bucketEgress([backup, restore])],
  });
  new Backups(context.scope, 'Backups', {
    ...topologySide(context, mounts),
    backup,
    restore,
    server: {
      image: images.engine,
      engine: engine.kind,
      config: mounts.configMapNames[0],
      dataMemory: dataMemory(bytes(memory), maxmemory),
      memory,
    },
    images,
    resources: settings.resources.backup,
    isSite: settings.standbyOf !== undefined,
  });
}

function feederProps(context: TopologyContext, mounts: Mounts, external: ExternalRedis): FeederProps {
  const { settings } = context;
  return {
    ...topologySide(context, mounts),
    external,
    image: settings.images.node,
    resources: settings.resources.mover,
    serviceAccount: settings.pod.serviceAccountName,
  };
}

/**
 * Returns the props with which a pod that copies data connects to the topology. Such a pod replicates from servers or
 * pauses them, so it bypasses the gateway.
 */
function topologySide(context: TopologyContext, mounts: Mounts) {
  return {
    ...connectionProps(context, mounts),
    sentinelAddresses: sentinelAddresses(context.settings, sentinelPortOf(context.settings)),
    servers: serverHosts(context.settings),
    serverPort: serverPortOf(context.settings),
  };
}
