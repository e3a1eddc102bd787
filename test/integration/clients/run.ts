import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

export const run = ([program, ...args]: readonly [string, ...string[]], cwd: string, env: NodeJS.ProcessEnv = {}) =>
  promisify(execFile)(program, args, { cwd, env: { ...process.env, ...env } });
