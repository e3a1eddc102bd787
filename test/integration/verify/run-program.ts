import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import program from 'program:programs/verify/main.ts';
import { parseLog } from '../../../src/contract/log.js';
import type { VerificationReport } from '../../../src/contract/verification.js';
import type { ProgramSettings } from '../../../src/programs/verify/job-settings.js';
import { own } from '../../support/own-processes.js';

export interface Outcome {
  readonly code: number | null;
  /** The messages of all events before the report. */
  readonly lines: readonly string[];
  readonly report: VerificationReport;
}

/** Returns the environment variables that the Job would set. */
function environment(settings: ProgramSettings, passwordFile: string): Record<string, string> {
  return {
    TOPOLOGY: settings.topology,
    MASTER_NAME: settings.masterName,
    SENTINEL_ADDRESSES: settings.sentinels.map(({ host, port }) => `${host}:${port}`).join(','),
    EXPECTED_SERVERS: String(settings.servers),
    EXPECTED_SENTINELS: String(settings.sentinels.length),
    EXPECTED_QUORUM: String(settings.quorum),
    EXPECTED_MIN_REPLICAS: String(settings.minReplicas),
    EXPECTED_MAX_LAG: String(settings.maxLagSeconds),
    READY_TIMEOUT: String(settings.readyTimeoutSeconds),
    PASSWORD_FILE: passwordFile,
    ...(settings.drill && {
      MODE: settings.drill.mode,
      DRILL_LIMIT: String(settings.drill.limitSeconds),
      DRILL_WRITERS: String(settings.drill.writers),
    }),
  };
}

/** Runs the bundled verification program as a child process. */
export async function runProgram(
  settings: ProgramSettings,
  overrides: Record<string, string | undefined> = {},
  during?: (kill: (signal: NodeJS.Signals) => void) => void,
  /** Called with each log message. */
  told: (line: string) => void = () => {},
): Promise<Outcome> {
  const folder = mkdtempSync(join(tmpdir(), 'verify-'));
  try {
    const passwordFile = join(folder, 'password');
    const file = join(folder, 'verify.cjs');
    writeFileSync(passwordFile, `${settings.password}\n`);
    writeFileSync(file, program);
    const env = { ...environment(settings, passwordFile), ...overrides };
    const child = own(spawn(process.execPath, [file], { env, stdio: ['ignore', 'pipe', 'inherit'], timeout: 50_000 }));
    let output = '';
    child.stdout.setEncoding('utf8').on('data', (text) => {
      output += text;
      for (const { message } of parseLog(text)) told(message);
    });
    during?.((signal) => child.kill(signal));
    const code = await new Promise<number | null>((resolve) => child.once('close', resolve));
    const events = output
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    return { code, lines: events.slice(0, -1).map(({ message }) => message), report: events.at(-1).report };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
