import { IMAGES } from '../../../../src/contract/versions/images.js';
import { commandOf, execute } from './environment.js';

/** The stand-ins that are nearest to the default images. Each replaces every image of the default's release series. */
const NEAREST_KINDS = new Map([
  [releaseSeriesOf(IMAGES.redis), 'redis-newest'],
  [releaseSeriesOf(IMAGES.valkey), 'valkey-newest'],
]);

const provided = new Map<string, Promise<unknown>>();

/**
 * Runs the IMAGES command once for each image, to make it available in the cluster. Does nothing if IMAGES is not set.
 */
export async function provideImages(images: Iterable<string>): Promise<void> {
  const command = commandOf('IMAGES');
  if (!command) return;
  const [program, ...args] = command;
  for (const image of new Set(images)) {
    let providing = provided.get(image);
    if (!providing) {
      // A container runtime ignores the tag of an image that has a digest.
      providing = execute(program, [...args, kindOf(image), image.replace(/:[^:/]+@/, '@')]);
      provided.set(image, providing);
    }
    await providing;
  }
}

/** Records that a test has loaded a real image into the cluster, so that no stand-in replaces it. */
export function markAsLoaded(image: string): void {
  provided.set(image, Promise.resolve());
}

/** Returns the kind of an image for the IMAGES command, such as `redis` or `redis-alpine`. */
export function kindOf(image: string): string {
  const [, name, tag = ''] = /^(?:.*\/)?([^/:@]+)(?::([^@/]+))?(?:@.*)?$/.exec(image) ?? [];
  if (!name) throw new Error(`an image must be named like 'registry/name:tag', got '${image}'`);
  if (name === 'redis_exporter') return 'exporter';
  // The stand-ins for Alpine contain a static BusyBox.
  if (name === 'busybox') return 'redis-alpine';
  if (name !== 'node' && /(^|-)alpine/.test(tag)) return `${name}-alpine`;
  return NEAREST_KINDS.get(releaseSeriesOf(image)) ?? name;
}

/** Returns an image's name with its major and minor version, such as `redis:8.2`. */
function releaseSeriesOf(image: string): string {
  return image.replace(/^.*\//, '').split('.', 2).join('.');
}
