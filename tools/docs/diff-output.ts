import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const DIFF_OUTPUT = /(?<=```text diff\n).*?(?=```)/s;

/**
 * Returns a page with the output of `diff` for a topology of 1Gi whose memory is doubled.
 * @param example the text of charts/production.yaml
 * @param cli the path of the built CLI
 */
export function withDiffOutput(page: string, example: string, cli: string): string {
  if (!DIFF_OUTPUT.test(page)) throw new Error("The page must have the code block 'text diff'.");
  const cwd = mkdtempSync(join(tmpdir(), 'diff-output-'));
  const run = (command: string, topology: string) => {
    writeFileSync(join(cwd, 'charts/production.yaml'), topology);
    const { stdout, stderr } = spawnSync(process.execPath, [cli, command, 'production'], { cwd, encoding: 'utf8' });
    if (!stdout) throw new Error(`${command} failed for the example: ${stderr}`);
    return stdout;
  };
  try {
    mkdirSync(join(cwd, 'charts'));
    run('synth', example);
    const output = run('diff', example.replace('memory: 1Gi', 'memory: 2Gi'));
    // The hashes change with every change to a program.
    return page.replace(DIFF_OUTPUT, () => output.replaceAll(/-[0-9a-f]{8}\b/g, '-<hash>'));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
