import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import waitAofPreload from 'program:cli/rehearse/wait-aof-preload.ts';
import { isAtLeast, versionIn } from '../../contract/versions/version.js';

export type EngineName = 'redis' | 'valkey';
/** The shell and utilities that the containers use: this machine's, or BusyBox as in Alpine images. */
export type ShellKind = 'system' | 'busybox';

/** The local programs that stand in for the container images. */
export interface Binaries {
  /** The version of the Redis or Valkey server. */
  readonly version: string;
  /** The `PATH` of the containers. */
  readonly path: string;
  /** The path of the local shell to run when a container's command calls `/bin/sh`. */
  readonly shell: string;
  /** The options for the gateway's Node.js. They emulate `WAITAOF` if the server lacks it, and are empty otherwise. */
  readonly gatewayOptions: readonly string[];
}

const FIRST_VERSION_WITH_WAITAOF = '7.2';

/** The `PATH` of the official images. */
const IMAGE_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * Finds the Redis or Valkey programs in `searchPath` and symlinks them into `folder`, which comes first in the
 * containers' `PATH`. Throws if the server is not installed.
 */
export function gatherBinaries(folder: string, engine: EngineName, shell: ShellKind, searchPath: string): Binaries {
  mkdirSync(folder, { recursive: true });
  const server = findInPath(`${engine}-server`, searchPath);
  if (!server) throw new Error(missing(engine, searchPath));
  // The command-line client is optional. Only users and tests need it.
  const client = findInPath(`${engine}-cli`, searchPath);
  // Keep the file names, because Redis selects its mode from the name under which it is started.
  for (const program of [server, client]) if (program) symlinkSync(program, join(folder, basename(program)));
  const version = versionIn(execFileSync(server, ['--version'], { encoding: 'utf8' })) ?? 'of unknown version';
  const preload = join(folder, 'wait-aof.cjs');
  const gatewayOptions = isAtLeast(version, FIRST_VERSION_WITH_WAITAOF) ? [] : ['--require', preload];
  if (gatewayOptions.length > 0) writeFileSync(preload, waitAofPreload);
  if (shell === 'system') return { version, gatewayOptions, path: `${folder}:${IMAGE_PATH}`, shell: '/bin/sh' };
  linkBusybox(folder);
  return { version, gatewayOptions, path: folder, shell: join(folder, 'sh') };
}

function linkBusybox(folder: string): void {
  const busybox = findInPath('busybox', IMAGE_PATH);
  if (!busybox) throw new Error("'busybox' is not installed. On Debian, run: apt-get install busybox");
  for (const applet of execFileSync(busybox, ['--list'], { encoding: 'utf8' }).split('\n')) {
    if (applet && applet !== 'busybox') symlinkSync(realpathSync(busybox), join(folder, applet));
  }
}

function findInPath(program: string, searchPath: string): string | undefined {
  return searchPath
    .split(delimiter)
    .filter((folder) => folder.startsWith('/'))
    .map((folder) => join(folder, program))
    .find((path) => existsSync(path));
}

function missing(engine: EngineName, searchPath: string): string {
  const fix = engine === 'redis' ? "Install it with 'sh tools/prerequisites.sh'" : 'Install Valkey';
  return `The manifest's engine is ${engine}, but '${engine}-server' is not in ${searchPath}. ${fix}.`;
}

/** The module folders of the official image and of Debian's packages. */
const MODULE_PATH = ['/usr/local/lib/redis/modules', '/usr/lib/redis/modules'].join(delimiter);

const LINE = /^loadmodule (\S+)(.*)\n?/gm;

/** Maps the Redis modules that a configuration loads to module files on this machine. */
export class Modules {
  /** @param path the folders to search, in the format of `PATH` */
  constructor(private readonly path = MODULE_PATH) {}

  /** Finds a local module with the same path, or else with the same file name. Returns undefined if there is none. */
  find(module: string): string | undefined {
    return existsSync(module) ? module : findInPath(basename(module), this.path);
  }

  /** Rewrites `loadmodule` lines to use local files, and removes those whose module is not installed. */
  localize(configuration: string): string {
    return configuration.replace(LINE, (_, module: string, words: string) => {
      const file = this.find(module);
      return file === undefined ? '' : `loadmodule ${file}${words}\n`;
    });
  }

  /** Returns one message for each `loadmodule` line: the module's local path, or a warning that it is missing. */
  notesOn(configuration: string): string[] {
    return [...configuration.matchAll(LINE)].map(([, module = '']) => {
      const file = this.find(module);
      const name = basename(module);
      return file === undefined
        ? `THE MODULE ${name} IS NOT ON THIS MACHINE: the servers run without it, so it is not tested`
        : `module ${name} is loaded from the local file ${file}`;
    });
  }
}
