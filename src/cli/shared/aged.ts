import { agedImages } from '../../contract/versions/age.js';
import { COMPARED } from '../../contract/versions/known.js';
import { containersOf, type KubeObject, type Workload } from './kubernetes.js';
import type { ManifestFile } from './manifests.js';

/**
 * What is known against the images of these manifests, a line for each image. The manifests never depend on the day; these
 * warnings do.
 * @param today as `2026-12-18`
 */
export function imageWarnings(manifests: readonly ManifestFile[], today: string): string[] {
  return manifests.flatMap(({ source, objects }) =>
    agedImages(objects.flatMap(imagesOf), today).map(
      ({ image, what, remedy }) => `warning: ${source}: ${image}: ${what} (as known on ${COMPARED}): ${remedy}`,
    ),
  );
}

function imagesOf(object: KubeObject): string[] {
  return containersOf((object as Partial<Workload>).spec?.template?.spec).flatMap(({ image }) => image ?? []);
}

/** In UTC. `SOURCE_DATE_EPOCH`, in seconds, takes the place of the clock, as reproducible builds have it. */
export function today({ SOURCE_DATE_EPOCH: epoch } = process.env): string {
  return new Date(epoch ? Number(epoch) * 1000 : Date.now()).toISOString().slice(0, 10);
}
