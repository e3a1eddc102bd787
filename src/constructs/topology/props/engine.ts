import {
  Engine,
  type EngineKind,
  type EngineOptions,
  OLDEST_DURABLE_VERSION,
  OLDEST_VERSION,
} from '../../../contract/engine/engine.js';
import { UNSAFE_COMMANDS, type UnsafeCommand } from '../../../contract/engine/unsafe-commands.js';
import { OLDEST_NODE_VERSION, REDIS_VERSION, VALKEY_VERSION } from '../../../contract/versions/images.js';
import { isAtLeast } from '../../../contract/versions/version.js';
import { EXPORTER_IMAGE, HAPROXY_IMAGE, mirrored, NODE_IMAGE, RCLONE_IMAGE } from '../../kube/images.js';
import { type Alternatives, alternatives, type EntriesOf, either, mapping } from '../../schema/mappings.js';
import { hasFormat, hasToken } from '../../schema/tokens.js';
import { choice, flag, listOf, text } from '../../schema/value-kind.js';
import { type Violation, violation } from '../../schema/violation.js';
import type { ProfileSettings } from './profile.js';

/** Replacements for the default images, each with a tag or a digest. */
export interface ImageOptions {
  /**
   * The image of the servers and Sentinels, for both Redis and Valkey. The version in `engine` still determines which
   * features are used.
   * @default - the image of `engine`
   */
  readonly redis?: string;
  /**
   * The image of the agents and Jobs. It must contain Node.js 26 or newer.
   * @default - `images.programs` if it is set, otherwise the official image in the version pinned by this release
   */
  readonly node?: string;
  /**
   * The image of the exporters. It must contain the program `/redis_exporter`.
   * @default - the official image, in the version pinned by this release
   */
  readonly exporter?: string;
  /**
   * The image of the proxies that `access` creates. It must contain HAProxy 2.6 or newer.
   * @default - the official image, in the version pinned by this release
   */
  readonly haproxy?: string;
  /**
   * The image that transfers backups. It must contain rclone 1.65 or newer.
   * @default - the official image, in the version pinned by this release
   */
  readonly rclone?: string;
  /**
   * An image with a static `/bin/busybox`, such as `busybox:1.37.0-musl`. Set it if the image of the engine, HAProxy or
   * rclone has no shell. An init container copies BusyBox to a volume, and all scripts run with that copy.
   * @default - scripts run with `/bin/sh` of each image
   */
  readonly shell?: string;
  /**
   * An image with the programs and scripts that run in the pods. Use the image of this release, or build one from the
   * output of `cdkrs export-programs`. Pods refuse to start if its files differ from this release's.
   * @default - programs and scripts are in ConfigMaps
   */
  readonly programs?: string;
  /**
   * The directory of the `node` executable, if it is not on the `PATH` of the Node.js image.
   * @default - `/nodejs/bin` if the name of `images.node` contains `distroless`, otherwise none
   */
  readonly nodeDirectory?: string;
}

/** The props for the engine and the container images. */
export interface EngineProps {
  /**
   * The server software, Redis or Valkey, and optionally its version.
   * @default Engine.redis() - in the version pinned by this release
   */
  readonly engine?: Engine;
  /**
   * Lets applications on Redis give hash fields a TTL, with `HEXPIRE`, `HSETEX` and similar commands. Redis can lose a
   * later `HPERSIST` or `HINCRBY` of such a field, in every profile. Valkey does not need this option.
   * @default false
   */
  readonly allowHashFieldTtls?: boolean;
  /**
   * The commands that applications may send although they can lose data on this version of Redis. `vadd` loses the update
   * of an existing element. On Redis 8.8 and 8.10, `xdel`, `xdelex` and `xackdel` can make the data files unloadable.
   * @default - none
   */
  readonly allowUnsafeCommands?: readonly UnsafeCommand[];
  /**
   * A registry to pull the official images from. It may include a path, such as `mirror.example.com/docker-hub`. It
   * also applies to the Docker Hub images that you set in other keys, but not to images from other registries.
   * @default - docker.io
   */
  readonly registry?: string;
  /**
   * Overrides for individual images. Each is a complete reference with a tag or digest.
   * @default - the official images
   */
  readonly images?: ImageOptions;
}

/** The complete image reference for each kind of container. */
export interface ImageSettings
  extends Required<Omit<ImageOptions, 'redis' | 'shell' | 'programs' | 'nodeDirectory'>>,
    Pick<ImageOptions, 'shell' | 'programs' | 'nodeDirectory'> {
  /** The image of the servers and Sentinels. */
  readonly engine: string;
}

export interface EngineSettings
  extends Required<Pick<EngineProps, 'engine'>>,
    Pick<EngineProps, 'registry' | 'allowHashFieldTtls' | 'allowUnsafeCommands'> {
  readonly images: ImageSettings;
}

const DISTROLESS_NODE_DIR = '/nodejs/bin';
const NEWER_IMAGE = 'Choose a newer image, or remove the setting to use the default one.';

export const engineKeys: EntriesOf<EngineProps> = {
  engine: either({ redis: Engine.redis(), valkey: Engine.valkey() }, engineOfVersion()),
  allowHashFieldTtls: flag(),
  allowUnsafeCommands: listOf(choice(...UNSAFE_COMMANDS)),
  registry: text('mirror.example.com'),
  images: mapping<ImageOptions>(
    {
      redis: text(`registry.example.com/redis:${REDIS_VERSION}`),
      node: text(NODE_IMAGE),
      exporter: text(EXPORTER_IMAGE),
      haproxy: text(HAPROXY_IMAGE),
      rclone: text(RCLONE_IMAGE),
      shell: text('docker.io/library/busybox:1.37.0-musl'),
      programs: text('registry.example.com/redis-programs:1'),
      nodeDirectory: text(DISTROLESS_NODE_DIR),
    },
    `images: { redis: registry.example.com/redis:${REDIS_VERSION} }`,
  ),
};

/** The YAML form of `Engine`, as written in a topology file: `{ redis: "8.2", image: …, digest: … }`. */
interface EngineFields extends EngineDetails {
  /** Runs this version of Redis. Put the version in quotes. The version is also the tag of the image. */
  readonly redis?: string;
  /** Runs this version of Valkey. Put the version in quotes. The version is also the tag of the image. */
  readonly valkey?: string;
}

type EngineDetails = Pick<EngineOptions, 'image' | 'digest'>;

function engineOfVersion(): Alternatives<Engine> {
  return alternatives<Omit<EngineFields, keyof EngineDetails>, EngineDetails, Engine>(
    { redis: text(`"${REDIS_VERSION}"`), valkey: text(`"${VALKEY_VERSION}"`) },
    { image: text('registry.example.com/redis'), digest: text('sha256:…') },
    ({ redis, valkey }, details) => {
      const kind: EngineKind = valkey === undefined ? 'redis' : 'valkey';
      return Engine.of({ kind, version: valkey ?? redis ?? '', ...details });
    },
  );
}

export function resolveEngine({
  engine = Engine.redis(),
  allowHashFieldTtls,
  allowUnsafeCommands,
  registry,
  images,
}: EngineProps): EngineSettings {
  return {
    engine,
    allowHashFieldTtls,
    allowUnsafeCommands,
    registry,
    images: {
      engine: mirrored(registry, images?.redis ?? engine.imageReference),
      node: mirrored(registry, images?.node ?? images?.programs ?? NODE_IMAGE),
      exporter: mirrored(registry, images?.exporter ?? EXPORTER_IMAGE),
      haproxy: mirrored(registry, images?.haproxy ?? HAPROXY_IMAGE),
      rclone: mirrored(registry, images?.rclone ?? RCLONE_IMAGE),
      shell: mirrored(registry, images?.shell),
      programs: mirrored(registry, images?.programs),
      nodeDirectory: images?.nodeDirectory ?? (images?.node?.includes('distroless') ? DISTROLESS_NODE_DIR : undefined),
    },
  };
}

export function* engineRules(
  { engine, profile }: EngineSettings & ProfileSettings,
  props: EngineProps,
): Generator<Violation> {
  const oldestOfAnyProfile = OLDEST_VERSION[engine.kind];
  const oldest = profile.values.isDurable ? OLDEST_DURABLE_VERSION[engine.kind] : oldestOfAnyProfile;
  if (!/^\d+\.\d+(\.\d+)?(-[\w.-]+)?$/.test(engine.version)) {
    yield {
      path: ['engine', 'version'],
      message: `'engine' must have a version number such as ${oldest}.0, got '${engine.version}'. Set a version number, and add 'digest' to pin an exact image. The version determines which features are used.`,
    };
  } else if (!engine.isAtLeast(oldestOfAnyProfile)) {
    yield {
      path: ['engine', 'version'],
      message: `'engine' must be ${engine.kind} ${oldest} or newer, got ${engine.version}. Choose a newer version. The agent does not support older versions.`,
    };
  } else if (!engine.isAtLeast(oldest)) {
    yield {
      path: ['engine', 'version'],
      message: `'engine' must be ${engine.kind} ${oldest} or newer in the durable profile, got ${engine.version}. Choose a newer version or Valkey, or set 'profile: async' or 'profile: cache'. This version cannot confirm replies from the replicas' disks, so every command would fail.`,
    };
  }
  if (!hasFormat(/^[a-z0-9]([a-z0-9._/:-]*[a-z0-9])?$/, engine.image) || /:[^/]*$/.test(engine.image)) {
    yield {
      path: ['engine', 'image'],
      message: `'engine.image' must be an image name without a tag or digest, got '${engine.image}'. Write it as 'registry.example/library/${engine.kind}', or put the full reference in 'images.redis'. The version is used as the tag.`,
    };
  }
  if (engine.digest !== undefined && !hasToken(engine.digest) && !/^sha256:[0-9a-f]{64}$/.test(engine.digest)) {
    yield {
      path: ['engine', 'digest'],
      message: `'engine.digest' must be 'sha256:' and 64 lower-case hexadecimal digits, got '${engine.digest}'. Copy the digest from the registry, or remove it.`,
    };
  }
  yield* engineImageRules(props.images?.redis, profile);
  yield* overrideRules(props);
}

/** Matches the engine and its version in the name of an official image, also in a mirror. */
const ENGINE_VERSION = /(?:^|\/)(redis|valkey):(\d+)(?:\.(\d+))?(?:$|[.@-])/;

/** Returns the engine that the servers run. A version in the name of `images.redis` takes precedence over `engine`. */
export function engineInImage({ engine, images }: EngineSettings): Engine {
  const [, kind, major, minor] = ENGINE_VERSION.exec(images.engine) ?? [];
  return kind === engine.kind && minor !== undefined ? Engine.of({ kind, version: `${major}.${minor}` }) : engine;
}

/** Refuses an image whose name shows that its engine is too old. A tag such as `7` pulls the newest minor version. */
function* engineImageRules(image: string | undefined, profile: ProfileSettings['profile']): Generator<Violation> {
  const [, kind, major, minor = Infinity] = ENGINE_VERSION.exec(image ?? '') ?? [];
  if (kind === undefined) return;
  const oldest = (profile.values.isDurable ? OLDEST_DURABLE_VERSION : OLDEST_VERSION)[kind as EngineKind];
  if (isAtLeast(`${major}.${minor}`, oldest)) return;
  const rule = `'images.redis' must contain ${kind} ${oldest} or newer in the ${profile.values.name} profile`;
  yield violation(['images', 'redis'], rule, image, NEWER_IMAGE);
}

const REFERENCE = /^[a-z0-9]([a-z0-9._/:-]*[a-z0-9])?(:[\w][\w.-]{0,127})?(@sha256:[0-9a-f]{64})?$/;

/**
 * Validates an image reference.
 * @param example An image and tag that the error message shows as an example.
 */
function* imageRules(path: string[], image: string | undefined, example: string): Generator<Violation> {
  if (image === undefined || hasToken(image) || (REFERENCE.test(image) && image.length < 512)) return;
  const rule = `'${path.join('.')}' must be a valid image reference`;
  yield violation(path, rule, image, `Write it as registry.example.com/${example}.`);
}

/** Matches the major version in the name of an official or a distroless Node.js image, also in a mirror. */
const NODE_MAJOR = /(?:^|\/)(?:node:(\d+)(?:$|[.@-])|nodejs(\d+)-debian)/;

/** Validates an image that runs the programs. It is accepted if its name does not give the version of Node.js. */
export function* nodeImageRules(path: string[], image: string | undefined): Generator<Violation> {
  yield* imageRules(path, image, `node:${OLDEST_NODE_VERSION}`);
  const [, official, distroless] = NODE_MAJOR.exec(image ?? '') ?? [];
  if (Number(official ?? distroless) < OLDEST_NODE_VERSION) {
    const rule = `'${path.join('.')}' must contain Node.js ${OLDEST_NODE_VERSION} or newer`;
    yield violation(path, rule, image, NEWER_IMAGE);
  }
}

function* overrideRules({ engine, registry, images = {} }: EngineProps): Generator<Violation> {
  if (
    registry !== undefined &&
    !hasFormat(/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?(:\d{1,5})?(\/[a-z0-9]([a-z0-9._-]*[a-z0-9])?)*$/, registry)
  ) {
    yield violation(
      ['registry'],
      "'registry' must be a host with an optional port and path",
      registry,
      "Write it without 'https://' and without a trailing slash, such as mirror.example.com:5000/docker-hub.",
    );
  }
  const { nodeDirectory, node, ...references } = images;
  if (nodeDirectory !== undefined && !/^(\/[\w.+-]+)+$/.test(nodeDirectory)) {
    yield {
      path: ['images', 'nodeDirectory'],
      message: `'images.nodeDirectory' must be an absolute path such as ${DISTROLESS_NODE_DIR}, got '${nodeDirectory}'. Set it to the directory that contains the node executable.`,
    };
  }
  yield* nodeImageRules(['images', 'node'], node);
  for (const [key, image] of Object.entries(references)) yield* imageRules(['images', key], image, 'name:tag');
  if (images.redis !== undefined && engine !== undefined && !engine.isOfficial) {
    yield violation(
      ['images', 'redis'],
      "'images.redis' must not be combined with 'engine.image' or 'engine.digest'",
      images.redis,
      'Remove one of them. Both select the image.',
    );
  }
}
