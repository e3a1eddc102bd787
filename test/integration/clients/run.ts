import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

export const run = ([program, ...args]: readonly [string, ...string[]], cwd: string) =>
  promisify(execFile)(program, args, { cwd });
