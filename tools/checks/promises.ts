export interface ReadmePromise {
  readonly promise: string;
  readonly file: string;
  /** A part of the test's name. */
  readonly name: string;
}

/**
 * The README's promises, each with the quick test that checks it on real servers.
 * The part `quick` fails if one of these tests is skipped.
 */
export const PROMISES: readonly ReadmePromise[] = [
  {
    promise: 'Planned restarts lose no writes',
    file: 'test/integration/topology/planned-stop.test.ts',
    name: 'moves the master at most twice in a rolling restart',
  },
  {
    promise: 'A crashed master is replaced immediately',
    file: 'test/integration/topology/crash.test.ts',
    name: 'fails over immediately after a kill',
  },
  {
    promise: 'A hung master is replaced',
    file: 'test/integration/topology/hang.test.ts',
    name: 'replaces a hung master',
  },
  {
    promise: 'An empty master cannot wipe its replicas',
    file: 'test/integration/topology/crash.test.ts',
    name: 'never lets a master that restarts empty wipe its replicas',
  },
  {
    promise: '`durable` survives pauses, crashes and a lost volume',
    file: 'test/integration/topology/durable.test.ts',
    name: 'loses no acknowledged write in a pause, a crash',
  },
  {
    promise: '`durable` survives a partition (needs root and nftables)',
    file: 'test/integration/topology/partial-partition.test.ts',
    name: 'if the Sentinels cannot reach a master',
  },
  {
    promise: '`SENTINEL FAILOVER` loses no writes',
    file: 'test/integration/topology/promotion-safety.test.ts',
    name: 'turns SENTINEL FAILOVER into a switchover',
  },
  {
    promise: 'Split-brain protection',
    file: 'test/integration/topology/isolated-master.test.ts',
    name: 'an isolated master acknowledges no write',
  },
  {
    promise: 'The data survives a full outage',
    file: 'test/integration/topology/full-outage.test.ts',
    name: 'restores all data after a full outage',
  },
  {
    promise: 'An uncertain election waits for a manual promotion',
    file: 'test/integration/topology/uncertain.test.ts',
    name: 'durable waits for a manual promotion',
  },
  {
    promise: 'Valkey, and the verification Job',
    file: 'test/integration/topology/valkey.test.ts',
    name: 'starts, survives a kill and a planned stop, and verifies',
  },
  {
    promise: 'A Service that routes to the master (needs HAProxy)',
    file: 'test/integration/topology/proxy.test.ts',
    name: 'is rerouted after a failover',
  },
  {
    promise: 'TLS and ACL users (needs OpenSSL)',
    file: 'test/integration/topology/users-tls.test.ts',
    name: 'permissions suffice for a failover',
  },
  {
    promise: 'Backups (needs rclone)',
    file: 'test/integration/backup/backup.test.ts',
    name: 'restore every type of value',
  },
  {
    promise: 'Point-in-time recovery (needs rclone)',
    file: 'test/integration/backup/point-in-time.test.ts',
    name: 'every second can be restored',
  },
  {
    promise: 'Metrics and alerts (needs Prometheus)',
    file: 'test/integration/topology/dashboard.test.ts',
    name: 'through a switchover, a failover and full memory',
  },
  {
    promise: '`status`',
    file: 'test/integration/topology/status.test.ts',
    name: 'derives the status from the agents',
  },
  {
    promise: 'A standby in another cluster',
    file: 'test/integration/bridge/switch.test.ts',
    name: 'a planned switch and the switch back lose no write',
  },
  {
    promise: 'Live migration',
    file: 'test/integration/mover/mover.test.ts',
    name: 'a cutover, a rollback and a second cutover lose nothing',
  },
];
