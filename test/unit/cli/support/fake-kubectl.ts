import { spawn } from 'node:child_process';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { folderWith, MAIN, type Run } from '../command.js';
import { call } from './call.js';

interface Answer {
  readonly out?: string;
  readonly err?: string;
  readonly code?: number;
  readonly hang?: true;
}

/**
 * Fake kubectl replies, keyed by the start of the arguments. The first matching key is used, and a list gives the
 * replies to consecutive calls.
 */
export type Answers = Readonly<Record<string, Answer | readonly Answer[]>>;

export interface Call {
  readonly words: readonly string[];
  readonly stdin?: string;
}

/** Runs the CLI against a fake kubectl that records its calls. */
export class FakeKubectl {
  readonly folder: string;

  constructor(answers: Answers, files: Readonly<Record<string, string>> = {}) {
    this.folder = folderWith({ ...files, 'answers.json': JSON.stringify(answers) });
  }

  get calls(): Call[] {
    const file = join(this.folder, 'calls');
    if (!existsSync(file)) return [];
    // The last element is dropped because it is empty, or a line that is still being written.
    const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line));
  }

  get environment(): Record<string, string> {
    return {
      KUBECTL: join(import.meta.dirname, 'kubectl.cjs'),
      ANSWERS: join(this.folder, 'answers.json'),
      CALLS: join(this.folder, 'calls'),
    };
  }

  /** Starts the real program, so that the test can send it signals. */
  start(...words: string[]) {
    const env = { ...process.env, ...this.environment };
    const child = spawn(process.execPath, [MAIN, ...words], { cwd: this.folder, env });
    let stdout = '';
    let stderr = '';
    child.stdout.on('data', (chunk) => {
      stdout += chunk;
    });
    child.stderr.on('data', (chunk) => {
      stderr += chunk;
    });
    const ended = new Promise<Run>((resolve) => {
      child.on('close', (status) => resolve({ status, stdout, stderr }));
    });
    return { child, ended, printed: () => stdout };
  }

  /** Runs the command and the fake kubectl in this process. */
  run(...words: string[]): Promise<Run> {
    return call(words, this.folder, { ...process.env, ...this.environment });
  }

  /** Replaces the replies for later calls. The rename keeps a running call from reading a partial file. */
  set answers(answers: Answers) {
    const file = join(this.folder, 'answers.json');
    writeFileSync(`${file}.new`, JSON.stringify(answers));
    renameSync(`${file}.new`, file);
  }
}
