import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, readFile, readlink, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { AOF_DIR, MANIFEST } from '../../../src/redis/aof-manifest.js';
import { ask } from '../../../src/redis/connection.js';
import type { Info } from '../../../src/redis/info.js';
import { type Contents, type ReadOptions, readContents } from '../compare-servers.js';
import { own } from '../own-processes.js';

/** A server's files, and what is needed to load them. */
export interface ServerFiles {
  /** The path of the server's executable on this machine. */
  readonly program: string;
  /** The server's redis.conf. */
  readonly configuration: string;
  /** Copies the folder with the append-only files into `folder`. Throws if a rewrite has changed the files meanwhile. */
  copyTo(folder: string): Promise<void>;
}

/** The directives without which the commands in a file could fail. */
const NEEDED_DIRECTIVES = /^(loadmodule|databases|rename-command) .*$/gm;
/** A rewrite can delete a file while it is being copied. */
const COPY_ATTEMPTS = 5;
const SHOWN_LOG_LINES = 4;

/** Returns the files of a server that runs on this machine. */
export async function localFiles(info: Info): Promise<ServerFiles> {
  const process = `/proc/${info.get('process_id')}`;
  const [file, source] = [info.get('config_file'), join(await readlink(`${process}/cwd`), AOF_DIR)];
  return {
    program: await readlink(`${process}/exe`),
    configuration: file ? await readFile(file, 'utf8') : '',
    async copyTo(folder) {
      const manifest = await readFile(join(source, MANIFEST), 'utf8');
      await cp(source, join(folder, AOF_DIR), { recursive: true });
      if (manifest !== (await readFile(join(source, MANIFEST), 'utf8'))) throw new Error('the manifest has changed');
    },
  };
}

/** Loads a copy of the files into a new server process. Returns its data, or the end of its log if it exits instead. */
export async function readFiles(files: ServerFiles, options: ReadOptions): Promise<Contents | string> {
  const folder = await mkdtemp(join(tmpdir(), 'audit-'));
  try {
    await copyFiles(files, folder);
    const path = join(folder, 'socket');
    // As a replica, the server deletes no expired key. The agents start servers in the same way.
    const directives = ['port 0', `unixsocket ${path}`, 'appendonly yes', 'save ""', 'replicaof 127.0.0.1 1'];
    // The process of a rewrite would outlive the server, and write to the folder.
    directives.push('auto-aof-rewrite-percentage 0');
    const needed = files.configuration.match(NEEDED_DIRECTIVES) ?? [];
    await writeFile(join(folder, 'redis.conf'), [...directives, 'logfile log', ...needed, ''].join('\n'));
    // The name selects the mode, and Debian's executable is named after its file checker.
    const server = own(spawn(files.program, ['redis.conf'], { argv0: 'redis-server', cwd: folder, stdio: 'ignore' }));
    const exited = once(server, 'exit');
    try {
      const endpoint = { host: path, port: 0, path };
      while ((await ask(endpoint, ['PING'])).kind !== 'reply') {
        if ((server.exitCode ?? server.signalCode) !== null) return await whyUnloadable(folder);
        await sleep(5);
      }
      return await readContents(endpoint, options);
    } finally {
      server.kill('SIGKILL');
      await exited;
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function copyFiles(files: ServerFiles, folder: string, attempts = COPY_ATTEMPTS): Promise<void> {
  await rm(join(folder, AOF_DIR), { recursive: true, force: true });
  await files
    .copyTo(folder)
    .catch((error) => (attempts > 1 ? copyFiles(files, folder, attempts - 1) : Promise.reject(error)));
}

async function whyUnloadable(folder: string): Promise<string> {
  const log = await readFile(join(folder, 'log'), { encoding: 'utf8', flag: 'a+' });
  const errors = log.match(/ # .*/g) ?? [];
  return `the files cannot be loaded:${errors.slice(-SHOWN_LOG_LINES).join('')}`;
}
