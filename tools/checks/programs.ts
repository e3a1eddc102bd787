// Installs the programs that the checks need. Engines and tools come from conda-forge in pinned versions, and are kept
// in the user's cache folder. Programs that conda-forge lacks come from the system's packages. Without a conda client,
// the engines come from there too, except in the release's checks.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';

const CACHE = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'cdk8s-redis-sentinel');

/** The oldest release series that supports every profile. Most tests use it, and several compare it with the newest. */
const REDIS = 'redis-server=7.4.7';
/** Not supported in a topology, but users migrate from and to it. It has no hash field TTLs. */
const OLD_REDIS = 'redis-server=7.0.12';
const OLDEST_SUPPORTED_REDIS = 'redis-server=7.2.11';
const NEWEST_REDIS = 'redis-server=8.8.0';
const VALKEY = 'valkey-server=9.1.0';
const SYSTEM_VALKEY = '/usr/bin/valkey-server';
const KUBECTL = 'kubernetes-client=1.34.3';
const HELM = 'kubernetes-helm=3.19.0';
const KUBE_SCORE = 'github.com/zegl/kube-score/cmd/kube-score@v1.20.0';
const RCLONE_VERSION = '1.73.3';

const CONDA_CLIENT = ['micromamba', 'mamba', 'conda'].find(isInstalled);

let isBuilt = false;

/** The environment of a part's steps. `CHECK_BIN` is the folder with the links to the installed programs. */
export type PartEnvironment = NodeJS.ProcessEnv & { readonly CHECK_BIN: string };
type Installer = (env: PartEnvironment) => void;
export type Need = keyof typeof INSTALLERS;

/** What a part can need. Each function installs it if necessary, and adds it to the part's environment. */
const INSTALLERS = {
  build() {
    if (!isBuilt) run('npm', 'run', '-s', 'build');
    isBuilt = true;
  },
  engines(env) {
    link(env, REDIS, 'redis-');
    link(env, VALKEY, 'valkey-');
    env.ENGINES = join(fromConda(NEWEST_REDIS), 'redis-server');
  },
  'newest-redis': (env) => link(env, NEWEST_REDIS, 'redis-'),
  'old-redis': (env) => addEngine(env, join(fromConda(OLD_REDIS), 'redis-server')),
  'oldest-supported-redis': (env) => addEngine(env, join(fromConda(OLDEST_SUPPORTED_REDIS), 'redis-server')),
  // conda-forge has no Valkey 8, but Debian has.
  'system-valkey'(env) {
    if (existsSync(SYSTEM_VALKEY)) addEngine(env, SYSTEM_VALKEY);
  },
  tools(env) {
    link(env, `rclone=${RCLONE_VERSION}`, 'rclone');
    link(env, 'actionlint=1.7.12', 'actionlint');
    link(env, 'shellcheck=0.9.0', 'shellcheck');
    link(env, KUBECTL, 'kubectl');
    link(env, HELM, 'helm');
  },
  'cluster-tools'(env) {
    link(env, KUBECTL, 'kubectl');
    link(env, HELM, 'helm');
  },
  kind: (env) => link(env, 'kubernetes-kind=0.31.0', 'kind'),
  // conda-forge does not have it. Without Go, its tests are listed as skipped.
  'kube-score'(env) {
    if (isInstalled('go')) linkFolder(env, fromGo(KUBE_SCORE), 'kube-score');
  },
  'quick-packages': () => run('sh', 'tools/prerequisites.sh', 'quick'),
  'all-packages': () => run('sh', 'tools/prerequisites.sh', 'all'),
  java(env) {
    // Unlike conda's JDK, the system's trusts the system's CAs, which Maven needs behind a proxy.
    if (spawnSync('javac', ['--release=25', '--version']).status !== 0) link(env, 'openjdk=25.0.2', 'java');
    run('sh', 'tools/prerequisites.sh', 'maven');
  },
  python: (env) => link(env, 'python=3.15.1', 'python3.15'),
  'machine-packages': () => run('sh', 'tools/prerequisites.sh', 'machines'),
} satisfies Record<string, Installer>;

/** The installers that replace those of the same name if there is no conda client. Tests of other tools are skipped. */
const WITHOUT_CONDA: Partial<Record<Need, Installer>> = {
  engines(env) {
    console.log("No conda client is on the PATH, so the system's engines replace the pinned ones.");
    console.log('If they are too old for a test, install micromamba, mamba or conda.');
    run('sh', 'tools/prerequisites.sh', 'without-conda');
    for (const prefix of ['redis-', 'valkey-']) linkFolder(env, '/usr/bin', prefix);
  },
  'old-redis'() {},
  // kubectl, Helm and kind must be on the PATH, as they are on GitHub's Arm runners.
  'cluster-tools'() {},
  kind() {},
  // The backup tests need `rclone serve s3`, which Debian's rclone lacks.
  tools: (env) => linkFolder(env, fromGo(`github.com/rclone/rclone@v${RCLONE_VERSION}`), 'rclone'),
};

/**
 * Installs programs, and returns the environment in which they come before the system's.
 * @param folder an existing folder for the links to the programs
 * @param mustPin whether a missing conda client is an error, instead of a reason to use the system's engines
 */
export function install(needs: readonly Need[], folder: string, mustPin: boolean): PartEnvironment {
  if (!existsSync('node_modules')) run('npm', 'ci', '--no-audit', '--no-fund');
  const bin = mkdtempSync(join(folder, 'bin-'));
  // These variables would replace a pinned program.
  const overrides = { ENGINES: undefined, HELM: undefined, KUBECTL: undefined, RCLONE: undefined };
  const env = { ...process.env, ...overrides, CHECK_BIN: bin, PATH: [bin, process.env.PATH].join(delimiter) };
  const installers = CONDA_CLIENT || mustPin ? INSTALLERS : { ...INSTALLERS, ...WITHOUT_CONDA };
  for (const need of new Set(needs)) installers[need](env);
  return env;
}

function isInstalled(program: string): boolean {
  return spawnSync('sh', ['-c', 'command -v "$0"', program]).status === 0;
}

/** Adds a server program for the tests that use several versions. */
function addEngine(env: PartEnvironment, path: string): void {
  env.ENGINES = [path, env.ENGINES].join(delimiter);
}

/** Puts only the programs that start with `prefix` on the PATH. Valkey's package also has a `redis-server`. */
function link(env: PartEnvironment, spec: string, prefix: string): void {
  linkFolder(env, fromConda(spec), prefix);
}

function linkFolder(env: PartEnvironment, folder: string, prefix: string): void {
  for (const program of readdirSync(folder).filter((name) => name.startsWith(prefix))) {
    rmSync(join(env.CHECK_BIN, program), { force: true });
    symlinkSync(join(folder, program), join(env.CHECK_BIN, program));
  }
}

/** Installs a package, given as `NAME=VERSION`, into its own folder. Returns the folder of its programs. */
function fromConda(spec: string): string {
  const prefix = join(CACHE, spec.replace('=', '-'));
  const marker = join(prefix, 'complete');
  if (!existsSync(marker)) {
    if (!CONDA_CLIENT) {
      throw new Error(
        `${spec} comes from conda-forge, but no conda client is on the PATH. Install micromamba, mamba or conda.`,
      );
    }
    console.log(`Installing ${spec} in ${prefix}`);
    rmSync(prefix, { recursive: true, force: true });
    mkdirSync(CACHE, { recursive: true });
    run(
      CONDA_CLIENT,
      'create',
      '--yes',
      '--quiet',
      '--prefix',
      prefix,
      '--override-channels',
      '--channel=conda-forge',
      spec,
    );
    writeFileSync(marker, '');
  }
  return join(prefix, 'bin');
}

/** Builds a Go program, given as `PACKAGE@VERSION`, into its own folder. Returns that folder. */
function fromGo(spec: string): string {
  const name = spec.replace(/.*\//, '');
  const folder = join(CACHE, name);
  if (!existsSync(join(folder, name.replace(/@.*/, '')))) {
    console.log(`Building ${name} in ${folder}`);
    run('env', `GOBIN=${folder}`, 'GOTOOLCHAIN=auto', 'CGO_ENABLED=0', 'go', 'install', spec);
  }
  return folder;
}

function run(program: string, ...args: string[]): void {
  execFileSync(program, args, { stdio: ['ignore', 'inherit', 'inherit'] });
}
