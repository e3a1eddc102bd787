import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { own } from './own-processes.js';

const MAIN = join(import.meta.dirname, '../../build/main.js');
/** The slowest script installs the package from Git, which builds it. */
const SCRIPT_TIMEOUT_MS = 15 * 60_000;
const PROMPT_TIMEOUT_MS = 3 * 60_000;
/** redis-cli requests the cursor position if it starts before `kubectl exec` has sent the terminal's size. */
const CURSOR = { request: '\x1b[6n', reply: '\x1b[1;80R' };

export const CTRL_C = '\x03';

/** The keyboard and screen of a running script. */
export interface Terminal {
  /** Waits for output that matches the pattern, after the output of the previous wait. */
  waitFor(pattern: RegExp): Promise<void>;
  type(keys: string): void;
}

export interface ScriptOptions {
  /** The exit statuses of the commands that are expected to fail, in order. @default - every command succeeds */
  readonly failures?: readonly number[];
  /** Runs the script on a terminal, and acts as its user. This needs `script` from util-linux. @default - no terminal */
  readonly user?: (terminal: Terminal) => Promise<void>;
}

/** Returns a user who enters a line at each of these prompts. */
export function answering(...answers: readonly (readonly [prompt: RegExp, line: string])[]): ScriptOptions {
  return {
    async user(terminal) {
      for (const [prompt, line] of answers) {
        await terminal.waitFor(prompt);
        terminal.type(`${line}\r`);
      }
    },
  };
}

export const CONFIRMED = answering([/\[y\/N\]/, 'y']);

/** A user's shell in a new folder, in which the built CLI is on the PATH and available through `npx`. */
export class Shell {
  /** The working directory. */
  readonly folder: string;
  protected readonly home: string;
  protected readonly bin: string;
  protected readonly env: NodeJS.ProcessEnv;

  /** @param parent an existing folder, which the caller removes */
  constructor(parent: string, files: Readonly<Record<string, string>> = {}) {
    this.home = mkdtempSync(join(parent, 'shell-'));
    this.folder = join(this.home, 'project');
    this.bin = join(this.home, 'node_modules/.bin');
    for (const folder of [this.folder, this.bin]) mkdirSync(folder, { recursive: true });
    for (const name of ['cdkrs', 'cdk8s-redis-sentinel']) symlinkSync(MAIN, join(this.bin, name));
    const { CDK8S_OUTDIR: _, ...inherited } = process.env;
    this.env = {
      ...inherited,
      PATH: [this.bin, process.env.PATH].join(delimiter),
      // npx must never download a package of the same name.
      npm_config_yes: 'false',
      npm_config_update_notifier: 'false',
      CDK8S_CHECK_UPGRADE: 'false',
      npm_config_audit: 'false',
      npm_config_progress: 'false',
      // npm sets these for its scripts. They would point a nested npm at this repository.
      npm_config_local_prefix: undefined,
      npm_package_json: undefined,
    };
    this.write(files);
  }

  write(files: Readonly<Record<string, string>>): void {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.folder, name)), { recursive: true });
      writeFileSync(join(this.folder, name), text);
    }
  }

  read(file: string): string {
    return readFileSync(join(this.folder, file), 'utf8');
  }

  /** Runs a script. Returns its output, and the exit status of the last command that failed, or 0. */
  async run(script: string): Promise<{ code: number; text: string }> {
    const { failures, text } = await this.execute(script);
    return { code: failures.at(-1) ?? 0, text };
  }

  /** Runs a script and returns its output. Throws unless each of its commands exits as expected. */
  async must(script: string, { failures: expected = [], user }: ScriptOptions = {}): Promise<string> {
    const { failures, text } = await this.execute(script, user);
    if (failures.join() === expected.join()) return text;
    throw new Error(`Expected the exit statuses [${expected}], got [${failures}]:\n${script}\n${text}`);
  }

  /** As in an interactive shell, the script continues after a command fails or is interrupted. */
  private async execute(script: string, user?: ScriptOptions['user']): Promise<{ failures: number[]; text: string }> {
    const folder = mkdtempSync(join(this.home, 'script-'));
    const [file, statuses] = [join(folder, 'script.sh'), join(folder, 'statuses')];
    writeFileSync(statuses, '');
    writeFileSync(file, `set -o pipefail\ntrap : INT\ntrap 'echo $? >>"${statuses}"' ERR\n${script}`);
    const [program, args] = user
      ? ['script', ['-qefc', `stty cols 200 rows 50; exec bash '${file}'`, '/dev/null']]
      : ['bash', [file]];
    const child = own(spawn(program, args, { cwd: this.folder, env: this.env }));
    const kill = () => {
      child.kill('SIGKILL');
      // A command that outlives the shell would keep the pipes open.
      for (const stream of [child.stdout, child.stderr]) stream.destroy();
    };
    const timer = setTimeout(kill, SCRIPT_TIMEOUT_MS);
    let output = '';
    let isClosed = false;
    child.stdin.on('error', () => {});
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (chunk: string) => {
        output += chunk;
        if (chunk.includes(CURSOR.request)) child.stdin.write(CURSOR.reply);
      });
    }
    const closed = new Promise<number | null>((resolve, reject) => child.on('close', resolve).on('error', reject));
    const exited = closed.finally(() => {
      isClosed = true;
      clearTimeout(timer);
    });
    const text = () => stripVTControlCharacters(output).replaceAll('\r', '');
    let seen = 0;
    const waitFor = async (pattern: RegExp) => {
      for (const deadline = Date.now() + PROMPT_TIMEOUT_MS; !pattern.test(text().slice(seen)); await sleep(50)) {
        if (isClosed || Date.now() > deadline) throw new Error(`No output matches ${pattern}:\n${script}\n${text()}`);
      }
      seen = text().length;
    };
    if (!user) child.stdin.end();
    await user?.({ waitFor, type: (keys) => child.stdin.write(keys) }).catch((error) => {
      kill();
      throw error;
    });
    const code = (await exited) ?? -1;
    const failures = readFileSync(statuses, 'utf8').split('\n').filter(Boolean).map(Number);
    // The trap misses a failure on the left of `&&`.
    return { failures: code === 0 || code === failures.at(-1) ? failures : [...failures, code], text: text() };
  }
}
