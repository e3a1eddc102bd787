import { LAST_CHECKED } from '../../contract/versions/advisories.js';
import { outdatedImages } from '../../contract/versions/outdated.js';
import { containersOf, type KubeObject, type Workload } from './kubernetes.js';
import type { ManifestFile } from './manifests.js';
import { printError } from './print.js';

/**
 * Returns one warning for each image in the manifests that is outdated on the date `today`. The same manifests can
 * therefore produce different warnings on different days.
 * @param today the date as YYYY-MM-DD
 */
export function imageWarnings(manifests: readonly Pick<ManifestFile, 'source' | 'objects'>[], today: string): string[] {
  const sourcesByWarning = new Map<string, string[]>();
  for (const { source, objects } of manifests) {
    for (const { image, message, remedy } of outdatedImages(objects.flatMap(imagesOf), today)) {
      const warning = `${image}: ${message} (as known on ${LAST_CHECKED}): ${remedy}`;
      sourcesByWarning.set(warning, [...(sourcesByWarning.get(warning) ?? []), source]);
    }
  }
  return [...sourcesByWarning].map(
    ([warning, [first, ...others]]) =>
      `warning: ${first}${others.length > 0 ? ` and ${others.length} more` : ''}: ${warning}`,
  );
}

function imagesOf(object: KubeObject): string[] {
  return containersOf((object as Partial<Workload>).spec?.template?.spec).flatMap(({ image }) => image ?? []);
}

/** The current UTC date as YYYY-MM-DD. `SOURCE_DATE_EPOCH` overrides it, for reproducible builds. */
export function today({ SOURCE_DATE_EPOCH: epoch } = process.env): string {
  return new Date(epoch ? Number(epoch) * 1000 : Date.now()).toISOString().slice(0, 10);
}

/** Prints the warnings about the topologies' settings and images on standard error. */
export function printWarnings(manifests: readonly Pick<ManifestFile, 'source' | 'objects' | 'warnings'>[]): void {
  for (const { source, warnings } of manifests) {
    for (const warning of warnings) printError(`warning: ${source}: ${warning}`);
  }
  for (const warning of imageWarnings(manifests, today())) printError(warning);
}
