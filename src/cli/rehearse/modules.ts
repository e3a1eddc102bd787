import { basename, delimiter } from 'node:path';
import { findInPath } from './binaries.js';

/** The module folders of the official image and of Debian's packages. */
const MODULE_PATH = ['/usr/local/lib/redis/modules', '/usr/lib/redis/modules'].join(delimiter);

const LINE = /^loadmodule (\S+)(.*)\n?/gm;

/** Maps the Redis modules that a configuration loads to module files on this machine. */
export class Modules {
  /** @param path the folders to search, in the format of `PATH` */
  constructor(private readonly path = MODULE_PATH) {}

  /** Finds a local module with the same file name. Returns undefined if there is none. */
  find(module: string): string | undefined {
    return findInPath(basename(module), this.path);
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
