import { parseAllDocuments } from 'yaml';
import { topologyOf } from '../../contract/labels.js';
import { isServerSet, type KubeObject } from '../shared/kubernetes.js';

/**
 * One side of a comparison, old or new: the Kubernetes objects of each topology, keyed by the topology's name. If
 * several topologies have the same name, their keys start with a folder or a namespace, as in `prod/shop`.
 */
export type DiffSide = ReadonlyMap<string, readonly KubeObject[]>;

/**
 * Groups objects by the topology that they belong to, using their labels and namespace. An object whose labels match no
 * topology is added to the first group.
 */
export function topologiesIn(objects: readonly KubeObject[]): DiffSide {
  const sets = objects.filter(isServerSet).map(({ metadata }) => metadata);
  const setsNamed = (name: string | undefined) => sets.filter((set) => set.name === name);
  const ownerOf = ({ metadata }: KubeObject) => {
    const sameName = setsNamed(topologyOf(metadata.labels));
    return sameName.find(({ namespace }) => namespace === metadata.namespace) ?? sameName[0] ?? sets[0];
  };
  const side = new Map(sets.map((set) => [set, [] as KubeObject[]]));
  for (const object of objects) side.get(ownerOf(object) as KubeObject['metadata'])?.push(object);
  const keyOf = ({ name, namespace = 'default' }: KubeObject['metadata']) =>
    setsNamed(name).length > 1 ? `${namespace}/${name}` : name;
  return new Map([...side].filter(([, own]) => own.length > 0).map(([set, own]) => [keyOf(set), own]));
}

/**
 * Parses the Kubernetes objects in YAML or JSON text, including the items of a `List`. Returns an empty array for other
 * text, such as a topology file.
 */
export function objectsIn(text: string): KubeObject[] {
  if (!/^(apiVersion:|\{)/m.test(text)) return [];
  return parseAllDocuments(text, { version: '1.1' }).flatMap((document) => {
    const value = 'toJS' in document ? (document.toJS() as Partial<KubeObject> | null) : null;
    if (value?.kind === 'List') return (value.items ?? []) as KubeObject[];
    return value?.apiVersion && value.kind && value.metadata?.name ? [value as KubeObject] : [];
  });
}

/**
 * Parses the Kubernetes objects in all files of one folder. If one file is a Kustomization that sets a namespace, all
 * objects get that namespace.
 * @param texts the contents of the files
 */
export function objectsTogether(texts: readonly string[]): KubeObject[] {
  const kustomization = texts.find((text) => /^kind: Kustomization$/m.test(text)) ?? '';
  const [, namespace] = /^namespace: (\S+)$/m.exec(kustomization) ?? [];
  const objects = texts.flatMap(objectsIn);
  if (namespace === undefined) return objects;
  return objects.map((object) => ({ ...object, metadata: { ...object.metadata, namespace } }));
}

/** Returns an object without its namespace. A live object always has a namespace, but a manifest may omit it. */
export function withoutNamespace(object: KubeObject): KubeObject {
  return { ...object, metadata: { ...object.metadata, namespace: undefined } };
}
