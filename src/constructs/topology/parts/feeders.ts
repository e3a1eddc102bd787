// The pods that copy data into or out of the topology: the mover, the bridge to a standby site, backups and restores.
import { ARCHIVE_PORT, FEED_PORT } from '../../../contract/ports.js';
import { bucketEgress } from '../../backup/backup-pod.js';
import { Backups } from '../../backup/backups.js';
import {
  BRIDGE_LISTENERS,
  BridgeDeployment,
  type FeederProps,
  MOVER_LISTENERS,
  MoverDeployment,
} from '../../mover/feeder-deployment.js';
import type { Listener } from '../../network/topology-network-policy.js';
import { bytes } from '../../schema/quantities.js';
import { dataMemory } from '../../server/memory-budget.js';
import type { TopologySettings } from '../settings.js';
import { connectionProps, type Mounts, serverHosts, type TopologyContext } from './context.js';
import { addPolicy } from './network-policies.js';

/**
 * The port on which a migration, bridge or restore pod acts as a master. The head loads the topology's data by
 * replicating from that pod.
 */
const FEED_LISTENER: Listener = { port: FEED_PORT, audience: ['members'] };
const ARCHIVE_LISTENER: Listener = { port: ARCHIVE_PORT, audience: ['metrics'] };

export function addMover(context: TopologyContext, mounts: Mounts): void {
  const { migrateFrom, migrateTo } = context.settings;
  const external = migrateFrom ?? migrateTo;
  if (!external) return;
  addPolicy(context, 'MoverPolicy', {
    name: context.names.mover,
    components: ['mover'],
    listens: [...MOVER_LISTENERS, FEED_LISTENER],
    reaches: ['anything'],
  });
  new MoverDeployment(context.scope, 'Mover', {
    ...feederProps(context, mounts),
    external,
    direction: migrateFrom ? 'from' : 'to',
  });
}

export function addBridge(context: TopologyContext, mounts: Mounts): void {
  const { standbyOf } = context.settings;
  if (!standbyOf) return;
  addPolicy(context, 'BridgePolicy', {
    name: context.names.bridge,
    components: ['bridge'],
    listens: [...BRIDGE_LISTENERS, FEED_LISTENER],
    reaches: ['anything'],
  });
  new BridgeDeployment(context.scope, 'Bridge', {
    ...feederProps(context, mounts),
    otherSite: standbyOf,
  });
}

export function addBackups(context: TopologyContext, mounts: Mounts): void {
  const { settings } = context;
  const { backup, restore, images, engine, memory, maxmemory } = settings;
  if (!backup && !restore) return;
  addPolicy(context, 'BackupPolicy', {
    name: context.names.backup,
    components: ['backup', ...(backup?.continuous ? (['archive'] as const) : [])],
    listens: [FEED_LISTENER, ...(backup?.continuous ? [ARCHIVE_LISTENER] : [])],
    reaches: ['members', 'dns', ...bucketEgress([backup, restore])],
  });
  new Backups(context.scope, 'Backups', {
    ...connectionProps(context, mounts),
    backup,
    restore,
    server: {
      image: images.engine,
      engine: engine.kind,
      config: mounts.configMapNames[0],
      dataMemory: dataMemory(bytes(memory), maxmemory),
      memory,
    },
    hasUsers: usesAclUsers(settings),
    images,
    resources: settings.resources.backup,
    servers: serverHosts(settings),
    isSite: settings.standbyOf !== undefined,
  });
}

function feederProps(context: TopologyContext, mounts: Mounts): Omit<FeederProps, 'external'> {
  const { settings } = context;
  return {
    ...connectionProps(context, mounts),
    user: usesAclUsers(settings) ? ('mover' as const) : undefined,
    servers: serverHosts(settings),
    image: settings.images.node,
    resources: settings.resources.mover,
    serviceAccount: settings.pod.serviceAccountName,
  };
}

/**
 * Whether the topology's own components log in as ACL users. This is false in the first stage of adding users to a
 * running topology (`defaultUser: used`), because some servers then still have only the default user.
 */
function usesAclUsers({ auth }: TopologySettings): boolean {
  return auth.users !== undefined && auth.defaultUser !== 'used';
}
