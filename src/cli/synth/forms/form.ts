import { holdsPrograms } from '../../../constructs/kube/program.js';
import type { KubeObject } from '../../shared/kubernetes.js';
import type { ManifestFile } from '../../shared/manifests.js';
import { encode } from '../../shared/yaml.js';

/** An output format, which turns a topology's objects into files. */
export type OutputFormat = (manifest: ManifestFile) => readonly OutputFile[];

export interface OutputFile {
  /** The path of the file, starting with the topology's folder. */
  readonly path: string;
  readonly bytes: Buffer;
}

/**
 * Returns the files for a topology's objects. With `split`, each object gets its own file. Otherwise, all objects share
 * one file, except that the bundled programs go into a second file to keep the first easy to review.
 * @param texts serializes the objects of one file
 * @param written the form in which to write each of `objects`, such as a Helm template. Must be in the same order.
 */
export function objectFiles(
  { name, objects }: Pick<ManifestFile, 'name' | 'objects'>,
  folder: string,
  split: boolean,
  texts: (objects: readonly KubeObject[]) => Buffer = encode,
  written: readonly KubeObject[] = objects,
): OutputFile[] {
  if (!split) {
    const programs = written.filter(holdsPrograms);
    return [
      { path: `${folder}/${name}.k8s.yaml`, bytes: texts(written.filter((object) => !holdsPrograms(object))) },
      ...(programs.length > 0 ? [{ path: `${folder}/${name}.programs.k8s.yaml`, bytes: texts(programs) }] : []),
    ];
  }
  const taken = new Map<string, number>();
  return objects.map((object, i) => {
    const file = `${object.kind}-${object.metadata.name}`.toLowerCase();
    // If two objects would get the same file name, number the later ones.
    const times = taken.get(file) ?? 0;
    taken.set(file, times + 1);
    const path = `${folder}/${file}${times > 0 ? `-${times + 1}` : ''}.yaml`;
    return { path, bytes: texts(written.slice(i, i + 1)) };
  });
}
