import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const EXAMPLE = /(?<=```yaml production\n).*?(?=```)/s;
const DIFF_OUTPUT = /(?<=```text diff\n).*?(?=```)/s;

/**
 * Returns the README with the output of `diff` for its example topology with twice the memory.
 * @param cli the path of the built CLI
 */
export function withDiffOutput(readme: string, cli: string): string {
  const [example] = EXAMPLE.exec(readme) ?? [];
  if (!example || !DIFF_OUTPUT.test(readme)) {
    throw new Error("README.md must have the code blocks 'yaml production' and 'text diff'.");
  }
  const cwd = mkdtempSync(join(tmpdir(), 'readme-'));
  const run = (command: string, topology: string) => {
    writeFileSync(join(cwd, 'charts/production.yaml'), topology);
    const { stdout, stderr } = spawnSync(process.execPath, [cli, command, 'production'], { cwd, encoding: 'utf8' });
    if (!stdout) throw new Error(`${command} failed for the README's example: ${stderr}`);
    return stdout;
  };
  try {
    mkdirSync(join(cwd, 'charts'));
    run('synth', example);
    return readme.replace(DIFF_OUTPUT, () => run('diff', example.replace('memory: 1Gi', 'memory: 2Gi')));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
