// A copy of a topology's volumes has the same data set ID as the original. If the copy also has the same namespace, only
// its origin tells the two apart. Each folder in the bucket therefore belongs to one origin, and no other origin writes to it.

import type { Catalog, IncarnationBackups } from './catalog.js';

const COPY_SUFFIX = /-copy-[0-9a-f]{8}$/;

/** Returns the ID of the folder for a data set whose first folder belongs to another origin. */
export function copyIdOf(dataSet: string, origin: string): string {
  return `${dataSet}-copy-${origin}`;
}

/** Returns the ID that the agents report for the data set in this folder. */
export function dataSetOf(folderId: string): string {
  return folderId.replace(COPY_SUFFIX, '');
}

/**
 * Returns the ID of the folder to which a topology writes the backups of a data set.
 * @param origin identifies the topology's installation in its cluster. Undefined if it is unknown.
 * @param folders the folders of the topology's namespace
 */
export function folderIdOf(
  dataSet: string,
  origin: string | undefined,
  folders: readonly Pick<IncarnationBackups, 'id' | 'origin'>[],
): string {
  if (origin === undefined) return dataSet;
  const copy = copyIdOf(dataSet, origin);
  const originOf = (id: string) => folders.find((folder) => folder.id === id)?.origin;
  // A copy keeps its folder even after the first folder has been deleted.
  return originOf(copy) === undefined && (originOf(dataSet) ?? origin) === origin ? dataSet : copy;
}

/** Returns the ID of the folder with the backups of the running data set, for the topology that listed the bucket. */
export function runningFolderId({ incarnations, namespace, origin }: Catalog, running: string | undefined) {
  const local = incarnations.filter((folder) => folder.namespace === namespace);
  return running === undefined ? undefined : folderIdOf(running, origin, local);
}
