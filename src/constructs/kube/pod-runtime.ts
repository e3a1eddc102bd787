import { Size } from 'cdk8s';
import { CONFIG_DIR, PROGRAM_DIR, PROXY_DIR } from '../../contract/paths.js';
import { INSTALL_PROGRAM, RELEASE_DIR } from '../../contract/release.js';
import { container } from './container.js';
import type { ContainerSpec, PodSpec, Volume, VolumeMount } from './pod.js';
import { releaseDigest } from './release-files.js';
import installShell from './scripts/install-shell.sh';

/** The settings that adapt pods to custom images: where to find the shell, Node.js and this library's programs. */
export interface RuntimeImages {
  /** The image to copy a static BusyBox shell from. @default - containers use their own `/bin/sh` */
  readonly shell?: string;
  /** The image to copy this library's programs from. @default - the programs are in ConfigMaps */
  readonly programs?: string;
  /** The directory of the `node` executable. @default - it is on the image's `PATH` */
  readonly nodeDirectory?: string;
}

const SHELL = '/bin/sh';
const SHELL_DIR = '/run/redis-sentinel-shell';
/**
 * The default `PATH` of container runtimes. It is repeated here, because Kubernetes cannot append to an image's `PATH`.
 */
const STANDARD_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const PROGRAM_DIRS: readonly string[] = [CONFIG_DIR, PROGRAM_DIR, PROXY_DIR];
const SOURCES_DIR = '/run/sources';
const TARGETS_DIR = '/run/targets';
/** The `emptyDir` settings of the volumes for BusyBox (up to 2.5 MiB) and for the programs (about 1 MiB in all). */
const IN_MEMORY = { medium: 'Memory', sizeLimit: '8Mi' } as const;

/**
 * Adapts a pod to custom images: it takes the programs and the shell from their own images, and puts `node` on the
 * `PATH`. Each step applies only if its option is set.
 */
export function withRuntime(pod: PodSpec, { programs, shell, nodeDirectory }: RuntimeImages = {}): PodSpec {
  const withPrograms = programs === undefined ? pod : withProgramsFrom(programs, pod);
  const withShell = shell === undefined ? withPrograms : withShellFrom(shell, withPrograms);
  if (nodeDirectory === undefined) return withShell;
  return mapContainers(withShell, (one) => (one.command?.[0] === 'node' ? withPath(one, nodeDirectory) : one));
}

export function mapContainers(pod: PodSpec, change: (container: ContainerSpec) => ContainerSpec): PodSpec {
  return { ...pod, initContainers: pod.initContainers?.map(change), containers: pod.containers.map(change) };
}

export function allContainers({ initContainers = [], containers }: PodSpec): ContainerSpec[] {
  return [...initContainers, ...containers];
}

/**
 * Makes the pod take its programs from an image instead of ConfigMaps. An init container copies the programs into
 * volumes at the same mount points, so all paths in the pod stay the same.
 */
function withProgramsFrom(image: string, pod: PodSpec): PodSpec {
  const mounts = allContainers(pod).flatMap(({ volumeMounts = [] }) => volumeMounts);
  const holdsPrograms = (volume: Volume) =>
    mounts.some(({ name, mountPath }) => name === volume.name && PROGRAM_DIRS.includes(mountPath));
  const targets = pod.volumes.filter(holdsPrograms);
  const sources = targets.filter(({ projected }) => projected?.sources?.length !== 0);
  const sourceOf = (name: string) => `${name}-source`;
  const installer = initContainer(
    'install-programs',
    image,
    ['node', `${RELEASE_DIR}/${INSTALL_PROGRAM}`, releaseDigest(), SOURCES_DIR, TARGETS_DIR],
    [
      ...sources.map(({ name }) => ({ name: sourceOf(name), mountPath: `${SOURCES_DIR}/${name}`, readOnly: true })),
      ...targets.map(({ name }) => ({ name, mountPath: `${TARGETS_DIR}/${name}` })),
    ],
  );
  return {
    ...pod,
    initContainers: [installer, ...(pod.initContainers ?? [])],
    volumes: [
      ...pod.volumes.map((volume) => (holdsPrograms(volume) ? { name: volume.name, emptyDir: IN_MEMORY } : volume)),
      ...sources.map((volume) => ({ ...volume, name: sourceOf(volume.name) })),
    ],
  };
}

function withShellFrom(image: string, pod: PodSpec): PodSpec {
  if (!allContainers(pod).some(usesShell)) return pod;
  const mount = { name: 'shell', mountPath: SHELL_DIR };
  const replaced = (command?: readonly string[]) => command?.map((word) => (word === SHELL ? `${SHELL_DIR}/sh` : word));
  const adapted = mapContainers(pod, (container) => {
    if (!usesShell(container)) return container;
    const { command, lifecycle, volumeMounts = [] } = container;
    const preStop = replaced(lifecycle?.preStop?.exec?.command);
    return {
      ...withPath(container, SHELL_DIR),
      command: replaced(command),
      lifecycle: preStop ? { ...lifecycle, preStop: { exec: { command: preStop } } } : lifecycle,
      volumeMounts: [...volumeMounts, { ...mount, readOnly: true }],
    };
  });
  const installer = initContainer('install-shell', image, [SHELL, '-c', installShell, 'sh', SHELL_DIR], [mount]);
  return {
    ...adapted,
    initContainers: [installer, ...(adapted.initContainers ?? [])],
    volumes: [...pod.volumes, { name: mount.name, emptyDir: IN_MEMORY }],
  };
}

function usesShell({ command, lifecycle }: ContainerSpec): boolean {
  return [command, lifecycle?.preStop?.exec?.command].some((words) => words?.[0] === SHELL);
}

/**
 * Sets the container's `PATH` to the standard directories plus `directory`, so that `kubectl exec` finds the tools in
 * any image.
 */
function withPath(container: ContainerSpec, directory: string): ContainerSpec {
  return { ...container, env: [...(container.env ?? []), { name: 'PATH', value: `${STANDARD_PATH}:${directory}` }] };
}

/**
 * Returns an init container that installs files. It does not raise the pod's resource requests, because it exits before
 * the other containers start, and requests no more than they do.
 */
function initContainer(name: string, image: string, command: string[], volumeMounts: VolumeMount[]): ContainerSpec {
  return container({
    name,
    image,
    command,
    resources: {
      requests: { cpu: '50m', memory: Size.mebibytes(96) },
      limits: { memory: Size.mebibytes(96) },
    },
    volumeMounts,
  });
}
