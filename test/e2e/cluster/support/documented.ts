import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { execute, resultsFolder, root } from './environment.js';

const COMMAND_TIMEOUT_MS = 5 * 60_000;

/** Returns the lines of the shell blocks in one section of a page. */
export function commandsIn(page: string, heading: string): string[] {
  const sections = readFileSync(join(root, 'docs', page), 'utf8').split(/^## /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`docs/${page} has no section '${heading}'`);
  const blocks = [...section.matchAll(/```sh\n(.*?)```/gs)].flatMap(([, block = '']) => block.split('\n'));
  return blocks.map((line) => line.trim()).filter((line) => line !== '');
}

/** A user's shell, in which `kubectl` and `cdkrs` work on one namespace. */
export class Shell {
  private readonly folder = mkdtempSync(join(resultsFolder(), 'shell-'));

  constructor(namespace: string, files: Readonly<Record<string, string>>) {
    const script = (name: string, command: string) =>
      writeFileSync(join(this.folder, name), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
    script('kubectl', `env PATH='${process.env.PATH}' '${process.env.KUBECTL ?? 'kubectl'}' -n ${namespace}`);
    script('cdkrs', `'${process.execPath}' '${join(root, 'build/main.js')}'`);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(this.folder, name), text);
  }

  /** @param values replaces the example values in the command */
  async run(command = 'false', values: Readonly<Record<string, string>> = {}): Promise<{ code: number; text: string }> {
    const line = Object.entries(values).reduce((text, [example, real]) => text.replaceAll(example, real), command);
    const env = { ...process.env, KUBECTL: 'kubectl', PATH: `${this.folder}${delimiter}${process.env.PATH}` };
    const options = { cwd: this.folder, env, timeout: COMMAND_TIMEOUT_MS };
    const ended = await execute('bash', ['-o', 'pipefail', '-c', line], options).catch((error) => error);
    return {
      code: ended instanceof Error ? ((ended as { code?: number }).code ?? -1) : 0,
      text: ended.stdout + ended.stderr,
    };
  }

  /** Like `run`, but throws unless the command succeeds. */
  async must(command?: string, values?: Readonly<Record<string, string>>): Promise<string> {
    const { code, text } = await this.run(command, values);
    if (code !== 0) throw new Error(`'${command}' exited with ${code}:\n${text}`);
    return text;
  }
}
