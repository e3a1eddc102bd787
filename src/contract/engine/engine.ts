import { IMAGES, nameOf, REDIS_VERSION, VALKEY_VERSION } from '../versions/images.js';
import { isAtLeast } from '../versions/version.js';

/** The supported server software. */
export type EngineKind = 'redis' | 'valkey';

/** Options for an engine with a custom or pinned image. */
export interface EngineOptions {
  /** The server software in the image. */
  readonly kind: EngineKind;
  /** The version of the server in the image, such as `8.2.13`. It determines which features are used. */
  readonly version: string;
  /**
   * The name of a custom or mirrored image, without a tag or digest. The version is used as the tag.
   * @default - the official image, `docker.io/library/redis` or `docker.io/valkey/valkey`
   */
  readonly image?: string;
  /**
   * A digest that pins the image: `sha256:` followed by 64 hexadecimal digits.
   * @default - the image is pulled by its tag
   */
  readonly digest?: string;
}

const OFFICIAL_IMAGE: Record<EngineKind, string> = {
  redis: nameOf(IMAGES.redis),
  valkey: nameOf(IMAGES.valkey),
};

/**
 * The oldest supported version of each engine. The agent needs Sentinels that report their epochs, and whose poll
 * intervals can be set with `SENTINEL DEBUG`.
 */
export const OLDEST_VERSION: Record<EngineKind, string> = { redis: '7.2', valkey: '8.0' };

/** The oldest versions for the durable profile. Its relay sends `WAITAOF` after `SPUBLISH`, which hangs in Redis 7.2. */
export const OLDEST_DURABLE_VERSION: Record<EngineKind, string> = { ...OLDEST_VERSION, redis: '7.4' };

/**
 * The server software (Redis or Valkey) and its version. `RedisSentinel` validates the version and any image digest.
 *
 * @example
 * new RedisSentinel(chart, 'Cache', { name: 'cache', engine: Engine.valkey('8.1') });
 */
export class Engine {
  /**
   * Redis from the official image.
   * @param version The image tag, 7.2 or newer. The default is the version that this release was tested with.
   */
  static redis(version: string = REDIS_VERSION): Engine {
    return new Engine({ kind: 'redis', version });
  }

  /**
   * Valkey from the official image.
   * @param version The image tag, 8.0 or newer. The default is the version that this release was tested with.
   */
  static valkey(version: string = VALKEY_VERSION): Engine {
    return new Engine({ kind: 'valkey', version });
  }

  /** Redis or Valkey from a custom image, or pinned by digest. */
  static of(props: EngineOptions): Engine {
    return new Engine(props);
  }

  /** The server software. */
  readonly kind: EngineKind;
  /** The version of the server, such as `8.2.13`. */
  readonly version: string;
  /**
   * The image, without a tag or digest.
   * @internal
   */
  readonly image: string;
  /** @internal */
  readonly digest?: string;

  private constructor(props: EngineOptions) {
    this.kind = props.kind;
    this.version = props.version;
    this.image = props.image ?? OFFICIAL_IMAGE[props.kind];
    this.digest = props.digest;
  }

  /**
   * Whether the official image is pulled by its tag.
   * @internal
   */
  get isOfficial(): boolean {
    return this.image === OFFICIAL_IMAGE[this.kind] && this.digest === undefined;
  }

  /**
   * The image with its tag, and with its digest if there is one.
   * @internal
   */
  get imageReference(): string {
    return `${this.image}:${this.version}${this.digest ? `@${this.digest}` : ''}`;
  }

  /**
   * Compares versions numerically, and ignores a suffix such as `-alpine`.
   * @internal
   */
  isAtLeast(version: string): boolean {
    return isAtLeast(this.version, version);
  }

  // Stops TypeScript from accepting a plain object as an Engine. The published declarations omit the internal members.
  declare private readonly brand: never;
}
