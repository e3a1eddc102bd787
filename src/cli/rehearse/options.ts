import type { ShellKind } from './binaries.js';

export interface RehearsalOptions {
  /**
   * The folders to search for the Redis or Valkey programs, in the format of `PATH`.
   * @default - the PATH of this process
   */
  readonly searchPath?: string;
  /**
   * The folders to search for Redis modules, in the format of `PATH`. A module that is not found is skipped.
   * @default - the module folders of the official image and of Debian's packages
   */
  readonly modulePath?: string;
  /**
   * Whether pods address each other by host name instead of by IP address. In a cluster, pods use host names if TLS is
   * enabled.
   * @default false
   */
  readonly named?: boolean;
  /** The shell that runs the containers' scripts. @default 'system' */
  readonly shell?: ShellKind;
  /**
   * The delay before each consecutive restart of a container, in milliseconds. The last value repeats.
   * @default [0, 1000] - shorter than the kubelet's 0 s, 10 s, 20 s, … 5 min, to keep rehearsals fast
   */
  readonly backoffMs?: readonly number[];
}
