// The backup program. An rclone sidecar gives it access to the bucket.
//
//   node backup.cjs take             Takes a backup, and applies the retention policy.
//   node backup.cjs list             Logs the backups of all data sets.
//   node backup.cjs test             Restores a backup into the disposable server in this pod.
//   node backup.cjs restore          Restores a backup into the receiving topology, and promotes it.
//   node backup.cjs archive          Uploads all writes until the pod is terminated.
//   node backup.cjs archive-status   Logs the state of the archiver in this container.

import { existsSync, writeFileSync } from 'node:fs';
import { type BackupEvent, REPLACE_VARIABLE, SELECTOR_VARIABLE } from '../../contract/backup.js';
import type { RetentionPolicy } from '../../contract/backups/retention-policy.js';
import type { RestoreSelector } from '../../contract/backups/selection.js';
import { BACKUP_USER } from '../../redis/internal-users.js';
import { feederOptions, tlsIn } from '../replication/feeder-settings.js';
import { createLogger, withoutRepeats } from '../runtime/log.js';
import { retry } from '../runtime/retry.js';
import { type EnvironmentReader, readEnvironment, readPasswordFile } from '../runtime/settings.js';
import { fetchArchiveStatus, serveArchive } from './archive/serve.js';
import { findBackup, type Restorable, readCatalog } from './find.js';
import { OwnFolder, originOf } from './own-folder.js';
import { runRestoreJob } from './restore/job.js';
import { loadIntoScratchServer } from './restore/load.js';
import { testLatest, testRestore } from './restore-test.js';
import { RcloneStore } from './store.js';
import { activeIncarnation, replicaDumps, runBackup, SentinelSource, serverToDump } from './take.js';

function readStore(read: EnvironmentReader, variable = 'FOLDER'): RcloneStore {
  return new RcloneStore(read.path('RCLONE_SOCKET'), read.text(variable));
}

function readSelector(read: EnvironmentReader): RestoreSelector {
  return JSON.parse(read.optional(SELECTOR_VARIABLE) ?? '{}');
}

/**
 * Reads the retention policy from the environment.
 * @returns undefined if nothing may be deleted
 */
function readRetention(read: EnvironmentReader): RetentionPolicy | undefined {
  if (!read.has('KEEP')) return undefined;
  const optional = (name: string) => (read.has(name) ? read.number(name, 0) : undefined);
  return {
    last: read.number('KEEP', 1),
    daily: optional('KEEP_DAILY'),
    weekly: optional('KEEP_WEEKLY'),
    monthly: optional('KEEP_MONTHLY'),
  };
}

function readSource(read: EnvironmentReader): SentinelSource {
  const passwordFile = read.passwordFile('BACKUP_PASSWORD_FILE');
  const tlsDir = read.optional('TLS_DIR');
  const hasClientCertificate = read.optional('TLS_CLIENT') === 'yes';

  return new SentinelSource({
    masterName: read.text('MASTER_NAME'),
    sentinels: read.addresses('SENTINELS'),
    serverPort: read.has('SOURCE_PORT') ? read.port('SOURCE_PORT') : undefined,
    agentPort: read.port('AGENT_PORT'),
    standbyServers: read.has('STANDBY_SERVERS') ? read.addresses('STANDBY_SERVERS') : undefined,
    login: () => ({
      ...(passwordFile !== undefined && { user: BACKUP_USER, password: readPasswordFile(passwordFile) }),
      tls: tlsIn(tlsDir, hasClientCertificate),
    }),
  });
}

/** Kubernetes copies this file into the pod's status, where `cdkrs status` reads it. */
const TERMINATION_LOG = '/dev/termination-log';
/**
 * The maximum number of characters of a message in the termination log. Kubernetes truncates that log at 4096 bytes, or
 * sooner in a pod with many containers.
 */
const MAX_TERMINATION_TEXT = 900;
/**
 * How to retry while the topology is unavailable. The timeout covers a failover, which takes seconds. It also covers
 * the two minutes that the kubelet may need to mount a new Secret for the backup user.
 */
const SOURCE_RETRY = { delayMs: 1000, timeoutMs: 150_000 };

const log = createLogger<BackupEvent>('backup');
const settings = <T>(build: (read: EnvironmentReader) => T) => readEnvironment(process.env, build);

/** The program's subcommands, by name. Each returns the last event to log. */
const COMMANDS: Readonly<Record<string, () => Promise<BackupEvent>>> = {
  async take() {
    const { root, namespace, own } = await openBucket();
    const { source, ...options } = settings((read) => ({
      source: readSource(read),
      topology: read.text('TOPOLOGY'),
      retention: readRetention(read),
    }));
    await waitForSource(() => Promise.all([source.incarnation(), serverToDump(source), own.origin()]));
    return runBackup(replicaDumps(own.claimFor(source)), root, { ...options, namespace, log });
  },

  async list() {
    const { root, namespace, own } = await openBucket();
    const catalog = { ...(await readCatalog(root, namespace)), origin: await waitForSource(own.origin) };
    return { event: 'listed', catalog, message: `Found ${catalog.incarnations.length} data sets.` };
  },

  async test() {
    const { root, namespace, own } = await openBucket();
    const { server, agents, selector, allowFunctions } = settings((read) => ({
      server: { host: '127.0.0.1', port: read.port('SERVER_PORT') },
      agents: read.addresses('AGENTS'),
      allowFunctions: read.optional('ALLOW_FUNCTIONS') !== 'no',
      selector: read.has(SELECTOR_VARIABLE) ? readSelector(read) : undefined,
    }));
    const load = (backup: Restorable) => loadIntoScratchServer(backup, server, allowFunctions);
    if (selector) return testRestore(await findBackup(root, selector, { namespace }), load);
    const id = await own.find(await waitForSource(() => activeIncarnation(agents)));
    return testLatest(root, { namespace, id }, load);
  },

  async restore() {
    const { root, namespace } = await openBucket();
    const { folder, selector, ownRoot, replace, job } = settings((read) => ({
      folder: read.text('FOLDER'),
      selector: readSelector(read),
      ownRoot: read.has('OWN_FOLDER') ? readStore(read, 'OWN_FOLDER') : undefined,
      replace: read.has(REPLACE_VARIABLE) ? JSON.parse(read.text(REPLACE_VARIABLE)) : undefined,
      job: { ...feederOptions(read), allowFunctions: read.optional('ALLOW_FUNCTIONS') === 'yes' },
    }));
    const onProgress = (message: string) => log({ event: 'progress', message });
    const find = async () => {
      const backup = await findBackup(root, selector, { namespace, ownRoot });
      onProgress(`Restoring ${backup.description}.`);
      return backup;
    };
    const request = `${folder} ${JSON.stringify(selector)}`;
    const onWait = (message: string) => log({ event: 'waiting', message });
    // The settings have getters that read rotated passwords, so they are extended instead of copied.
    const result = await runRestoreJob(Object.assign(job, { request, replace, find, onProgress, onWait }));
    if (result.outcome === 'skipped') return { event: 'restore-skipped', message: 'This restore was already done.' };
    const { backup, keys, dumpLocation = '' } = result;
    const message = `Restored ${keys} keys. The topology accepts writes. ${dumpLocation}`.trim();
    return { event: 'restored', backup, keys, message };
  },

  async archive() {
    const { own, ...bucket } = await openBucket();
    const { port, ...options } = settings((read) => ({
      source: own.claimFor(readSource(read)),
      topology: read.text('TOPOLOGY'),
      port: read.port('PORT'),
    }));
    await serveArchive({ ...options, ...bucket, log }, port);
    return { event: 'progress', message: 'The archiver has stopped.' };
  },

  async 'archive-status'() {
    const status = await fetchArchiveStatus(settings((read) => read.port('PORT')));
    return { event: 'archive-status', status, message: status.problem ?? 'The archive is up to date.' };
  },
};

async function openBucket() {
  const { root, namespace, services } = settings((read) => ({
    root: readStore(read),
    namespace: read.text('NAMESPACE'),
    services: read.optional('ORIGIN_SERVICES')?.split(','),
  }));
  await root.ready();
  return { root, namespace, own: new OwnFolder(root, namespace, async () => services && originOf(services)) };
}

function waitForSource<T>(operation: () => Promise<T>): Promise<T> {
  const report = withoutRepeats((message) => log({ event: 'waiting', message }));
  return retry(operation, { ...SOURCE_RETRY, onError: ({ message }) => report(message) });
}

async function main(command = ''): Promise<void> {
  const unknown = () => Promise.reject(new Error(`The command must be one of ${Object.keys(COMMANDS).join(', ')}.`));
  const event = await (COMMANDS[command] ?? unknown)().catch(
    ({ message }: Error): BackupEvent => ({ event: 'failed', message }),
  );
  log(event);
  if (['take', 'test', 'restore'].includes(command) && existsSync(TERMINATION_LOG)) {
    const line = JSON.stringify({ ...event, message: event.message.slice(0, MAX_TERMINATION_TEXT) });
    // The result is in the log as well, so a read-only file must not fail the Job.
    try {
      writeFileSync(TERMINATION_LOG, line);
    } catch {}
  }
  // A long catalog may still be buffered.
  process.stdout.write('', () => process.exit(event.event === 'failed' ? 1 : 0));
}

void main(process.argv[2]);
