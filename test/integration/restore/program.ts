import { execFile } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import backupProgram from 'program:programs/backup/main.ts';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { freePort } from '../../support/free-port.js';
import { own } from '../../support/own-processes.js';
import { removeFolder } from '../../support/remove-folder.js';

/** Linux only. The peak that `process.resourceUsage()` reports can be inherited from the parent process. */
const REPORT_MEMORY = "process.on('exit', () => fs.writeSync(2, fs.readFileSync('/proc/self/status')));";

/**
 * Runs the bundled backup program against a rehearsal, with the environment of its pod.
 * @param variables at least RCLONE_SOCKET and FOLDER
 * @throws Error - if the program exits with an error
 */
export async function runBackupProgram(
  rehearsal: Rehearsal,
  command: 'take' | 'restore',
  variables: Readonly<Record<string, string>>,
  timeoutMs?: number,
) {
  const { endpoints } = rehearsal;
  const folder = mkdtempSync(join(tmpdir(), 'backup-program-'));
  const file = (name: string, content: unknown) => {
    writeFileSync(join(folder, name), String(content));
    return join(folder, name);
  };
  const addresses = (pods: readonly string[], port: number) =>
    pods.map((pod) => `${endpoints.addressOf(pod)}:${port}`).join(',');
  const { tls, internalPassword } = endpoints;
  for (const [name, pem] of Object.entries({ 'ca.crt': tls?.ca, 'tls.crt': tls?.cert, 'tls.key': tls?.key }))
    file(name, pem);
  const env = {
    NAMESPACE: 'shop',
    TOPOLOGY: 'cache',
    MASTER_NAME: endpoints.masterName,
    SENTINELS: addresses(endpoints.sentinels, endpoints.sentinelPort),
    BACKUP_PASSWORD_FILE: join(rehearsal.container('cache-0', 'agent').plan.env.USERS_DIR ?? '', 'backup'),
    POD_IP: '127.0.0.1',
    AGENT_PORT: `${endpoints.agentPort}`,
    FEED_PORT: `${await freePort()}`,
    TOPOLOGY_SERVERS: addresses(endpoints.servers, endpoints.serverPort),
    TOPOLOGY_PASSWORD_FILE: file('password', internalPassword),
    ...(tls && { TOPOLOGY_TLS_DIR: folder, TOPOLOGY_TLS_CLIENT: 'yes' }),
    ...variables,
  };
  try {
    const script = [
      '--max-old-space-size=256',
      '--require',
      file('memory.cjs', `const fs = require('fs'); ${REPORT_MEMORY}`),
      file('backup.cjs', backupProgram),
    ];
    const running = promisify(execFile)(process.execPath, [...script, command], { env, timeout: timeoutMs });
    own(running.child);
    const { stdout, stderr } = await running.catch((error: { stdout: string }) => {
      throw new Error(`The backup program failed:\n${error.stdout}`);
    });
    return { log: stdout, peakMebibytes: Math.ceil(Number(/VmHWM:\s*(\d+)/.exec(stderr)?.[1]) / 1024) };
  } finally {
    await removeFolder(folder);
  }
}
