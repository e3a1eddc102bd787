import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ArchiveStatus } from '../../../contract/backup.js';
import { fetchText, serveStatus } from '../../runtime/http.js';
import { flag, gauge, renderMetrics } from '../../runtime/metrics.js';
import { retry } from '../../runtime/retry.js';
import { Archiver, type ArchiverOptions } from './archive.js';

/** How long the last uploads may take after SIGTERM. This is shorter than the pod's grace period. */
const SHUTDOWN_TIMEOUT_MS = 8000;
const INCARNATION_POLL_MS = 1000;
const STATUS_TIMEOUT_MS = 2000;

/**
 * Archives the topology's writes and serves HTTP probes until the pod is terminated. If the topology is recreated,
 * archiving continues in a new folder.
 */
export async function serveArchive(options: Omit<ArchiverOptions, 'incarnation'>, port: number): Promise<void> {
  let archive: Archiver | undefined;
  let isTerminating = false;
  let problem = 'The archiver is starting.';
  const status = (): ArchiveStatus => archive?.status ?? { problem };
  const onError = ({ message }: Error) => {
    if (message !== problem) options.log({ event: 'waiting', message });
    problem = message;
  };
  const archiveForever = async () => {
    while (!isTerminating) {
      const incarnation = await retry(() => options.source.incarnation(), { delayMs: INCARNATION_POLL_MS, onError });
      archive = new Archiver({ ...options, incarnation });
      await archive.run();
      await archive.stop();
      archive = undefined;
    }
  };
  await serveStatus(port, status, archiveMetrics);
  await Promise.race([archiveForever(), once(process, 'SIGTERM')]);
  isTerminating = true;
  await Promise.race([archive?.stop(), sleep(SHUTDOWN_TIMEOUT_MS)]);
}

export function archiveMetrics({ problem }: ArchiveStatus): string {
  const healthy = gauge('healthy', 'Whether recent writes can be restored.', flag(problem === undefined));
  return renderMetrics('redis_sentinel_archive_', [healthy]);
}

export async function fetchArchiveStatus(port: number): Promise<ArchiveStatus> {
  return JSON.parse(await fetchText({ host: '127.0.0.1', port, path: '/status', timeout: STATUS_TIMEOUT_MS }));
}
