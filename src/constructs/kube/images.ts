import { IMAGES } from '../../contract/versions/images.js';
import { hasToken } from '../schema/tokens.js';

export const { node: NODE_IMAGE, exporter: EXPORTER_IMAGE, haproxy: HAPROXY_IMAGE, rclone: RCLONE_IMAGE } = IMAGES;

/**
 * Replaces the registry of an image, as in `mirror.example.com/library/node:26`. The registry may include a path, such
 * as `mirror.example.com/docker-hub`.
 */
function fromRegistry(registry: string | undefined, image: string): string {
  if (registry === undefined) return image;
  return `${registry}/${partsOf(image).path}`;
}

/** Applies the `registry` prop to an image that the user has chosen. Only images from Docker Hub move to the mirror. */
export function mirrored(registry: string | undefined, image: string): string;
export function mirrored(registry: string | undefined, image: string | undefined): string | undefined;
export function mirrored(registry: string | undefined, image: string | undefined): string | undefined {
  if (image === undefined || image.startsWith(`${registry}/`)) return image;
  // A token at the start of the reference may include a registry.
  const [start = ''] = image.split(/[/:@]/);
  return partsOf(image).isOnDockerHub && !hasToken(start) ? fromRegistry(registry, image) : image;
}

/** Splits an image reference as container runtimes do, for which `redis` means `docker.io/library/redis`. */
function partsOf(image: string): { readonly isOnDockerHub: boolean; readonly path: string } {
  const [, host = 'docker.io', path = ''] = /^(?:([^/]*[.:][^/]*|localhost)\/)?(.*)$/.exec(image) ?? [];
  const isOnDockerHub = /^(index\.|registry-1\.)?docker\.io$/.test(host);
  return { isOnDockerHub, path: isOnDockerHub && !path.includes('/') ? `library/${path}` : path };
}
