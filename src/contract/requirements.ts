// The requirements of the pods on their volume, container runtime and engine. docs/platforms.md lists them for users.

/** The format of the files that this release keeps on a data volume. docs/internals.md describes it. */
export const VOLUME_FORMAT = 1;

/** The results of an agent's tests of its pod. A field is set only if a test has shown that a requirement is not met. */
export interface UnmetRequirements {
  /** The folder or file that the pod may not use. `owner` and `user` have the form `UID:GID`, and `mode` is octal. */
  readonly access?: Readonly<Record<'path' | 'owner' | 'mode' | 'user', string>>;
  /** The format of a volume that a newer release has written. */
  readonly newerFormat?: number;
  /** Another running pod that uses the same folder, as `NAMESPACE/NAME`. */
  readonly otherOwner?: string;
  /** The path of a named pipe that another container has created, but that the agent cannot see. */
  readonly pipe?: string;
  /** The Sentinel's reaction to hello messages, as a verb phrase. */
  readonly hello?: string;
  /** The error code of `link()`. */
  readonly linkError?: string;
}

export interface Requirement {
  /** An `error` makes the topology unhealthy. A `warning` is tolerated. */
  readonly finding: 'error' | 'warning';
  /** Whether the condition keeps the pod from starting. */
  readonly blocksStart?: true;
  readonly fix: string;
}

/** The condition for each unmet requirement. `status` and the verification Job print the same fix. */
export const REQUIREMENTS = {
  VolumeNotWritable: {
    finding: 'error',
    blocksStart: true,
    fix: "Give the volume's folder to that user with `chown -R` on its node, or set `pod.securityContext.runAsUser` to its owner if that is not root: see docs/runbooks.md#redissentinelvolumenotwritable",
  },
  VolumeTooNew: {
    finding: 'error',
    blocksStart: true,
    fix: 'Synthesize the manifests with the newer release of cdk8s-redis-sentinel that wrote the volume, and apply them: see docs/runbooks.md#redissentinelvolumetoonew',
  },
  VolumeShared: {
    finding: 'error',
    blocksStart: true,
    fix: 'Give each PersistentVolume its own folder: see docs/runbooks.md#redissentinelvolumeshared',
  },
  LauncherUnreachable: {
    finding: 'error',
    blocksStart: true,
    fix: 'Remove `pod.runtimeClassName`, or make the runtime share the volume `run`: see docs/platforms.md#gvisor',
  },
  HelloIgnored: {
    finding: 'error',
    fix: 'Set `engine` to a tested version: see docs/runbooks.md#redissentinelhelloignored',
  },
  HardLinksUnsupported: {
    finding: 'warning',
    fix: 'Use block storage instead of a file share: see docs/runbooks.md#redissentinelhardlinksunsupported',
  },
} as const satisfies Record<string, Requirement>;
