// node bench/run.ts bench/fleet
//   Measures `synth` for the fleet of docs/fleets.md, 30 teams in 3 environments, and `diff` for a version bump. It needs a build.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fleetFiles } from '../../test/support/fleet.js';

const ROOT = join(import.meta.dirname, '../..');
const TEAMS = 30;
const LIMITS = { teamFileLines: 5, synthSeconds: 5, diffLines: 40 };

export function main(): number {
  const cwd = mkdtempSync(join(tmpdir(), 'redis-sentinel-fleet-'));
  try {
    return measure(cwd);
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

function measure(cwd: string): number {
  const files = fleetFiles(join(ROOT, 'docs/fleets.md'), TEAMS);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const teamFiles = Object.entries(files).filter(([path]) => !path.includes('/_'));
  const teamFileLines = Math.max(...teamFiles.map(([, text]) => lineCount(text)));
  const synthSeconds = Math.max(timed(cwd, 'synth', 0).seconds, timed(cwd, 'synth', 0).seconds);
  writeFileSync(join(cwd, 'charts/_base.yaml'), files['charts/_base.yaml']?.replace('8.2.13', '8.12.2') ?? '');
  const { stdout } = timed(cwd, 'diff', 1);
  const figures = { teamFileLines, synthSeconds, diffLines: lineCount(stdout) };
  console.log(`\n${stdout}`);
  console.log({ topologies: teamFiles.length, ...figures, loadAverage: loadavg()[0] });
  return Object.entries(LIMITS).every(([name, limit]) => figures[name as keyof typeof figures] <= limit) ? 0 : 1;
}

/** Runs a command of the CLI, and prints its wall time and its CPU time. */
function timed(cwd: string, command: string, expectedStatus: number) {
  const script = 'TIMEFORMAT="%R %U %S"; time "$@"';
  const args = ['-c', script, 'bash', process.execPath, join(ROOT, 'build/main.js'), command];
  const { status, stdout, stderr } = spawnSync('bash', args, { cwd, encoding: 'utf8' });
  if (status !== expectedStatus) throw new Error(`${command} exited with ${status}: ${stderr}`);
  const [seconds = 0, user = 0, system = 0] = stderr.trim().split(/\s/).slice(-3).map(Number);
  console.log(`${command}: ${seconds.toFixed(1)} s, with ${(user + system).toFixed(1)} s of CPU time`);
  return { seconds, stdout };
}

function lineCount(text: string): number {
  return text.trimEnd().split('\n').length;
}
