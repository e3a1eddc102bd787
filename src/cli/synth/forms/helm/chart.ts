import { contentHash } from '../../../../constructs/kube/hash.js';
import { HASHED_INVENTORY_ANNOTATION } from '../../../../contract/inventory.js';
import { COMPONENT } from '../../../../contract/labels.js';
import { tagOf } from '../../../../contract/versions/images.js';
import { TopologyManifest } from '../../../diff/topology-manifest.js';
import { GENERATED_MARK } from '../../../shared/dist.js';
import type { KubeObject } from '../../../shared/kubernetes.js';
import type { ManifestFile } from '../../../shared/manifests.js';
import { encode } from '../../../shared/yaml.js';
import { type OutputFile, objectFiles } from '../form.js';
import { templateObjects } from './names.js';
import { notesText } from './notes.js';
import { included, useValues, withOptionalLines } from './values.js';
import { valuesSchema, valuesText } from './values-files.js';

/**
 * Generates a Helm chart for a topology. With its default values, it renders the same objects as the plain format,
 * except for the annotations of the `helm test` hook.
 * @param version the version of this package, which is the first part of the chart's version
 */
export function helmFiles(manifest: ManifestFile, split: boolean, version: string): OutputFile[] {
  const { name } = manifest;
  const objects = templateObjects(manifest);
  const values = useValues(objects, name);
  const notes = notesText(objects);
  const templates = objects.map((object) => adapted(object, name));
  const encoded = (of: readonly KubeObject[]) => Buffer.from(withOptionalLines(encode(of).toString()));
  const files = [
    text('values.yaml', valuesText(values)),
    text('values.schema.json', `${JSON.stringify(valuesSchema(values), undefined, 2)}\n`),
    text('templates/_helpers.tpl', helpersText(name)),
    text('templates/NOTES.txt', notes),
    ...objectFiles(manifest, `${name}/templates`, split, encoded, templates),
  ];
  const content = contentHash(files.map(({ path, bytes }) => [path, bytes.toString()]));
  return [text('Chart.yaml', chartText(manifest, `${version}+${content}`)), ...files];

  function text(path: string, content: string): OutputFile {
    return { path: `${name}/${path}`, bytes: Buffer.from(content) };
  }
}

function chartText({ name, objects }: ManifestFile, version: string): string {
  const topology = new TopologyManifest(name, objects);
  const [, engineVersion = version] = /^v?(\d[\w.]*)/.exec(tagOf(topology.container('redis')?.image ?? '')) ?? [];
  return `# ${GENERATED_MARK}. The version ends in a hash of the chart's content; override it with helm package --version.
apiVersion: v2
name: ${name}
description: A topology of ${topology.setting('ENGINE') === 'valkey' ? 'Valkey' : 'Redis'} with Sentinel
type: application
version: ${version}
appVersion: "${engineVersion}"
kubeVersion: ">=1.29.0-0"
`;
}

function helpersText(chart: string): string {
  return `{{- /* ${GENERATED_MARK}. */ -}}
{{- /* Returns an image's registry and a slash. Takes a list of the root context and the default prefix. */ -}}
{{- define "${chart}.registry" -}}
{{- $values := (first .).Values -}}
{{- with $values.imageRegistry | default ($values.global).imageRegistry }}{{ trimSuffix "/" . }}/{{ else }}{{ last . }}{{ end -}}
{{- end -}}
{{- /* Returns the hash in a Job's name. It changes with the registry, because a Job's image cannot be changed. */ -}}
{{- define "${chart}.hash" -}}
{{- $registry := include "${chart}.registry" (list (first .) "") -}}
{{- if $registry }}{{ print (last .) $registry | sha256sum | trunc 8 }}{{ else }}{{ last . }}{{ end -}}
{{- end -}}
`;
}

/**
 * Adapts an object for Helm. The verification Job becomes a `helm test` hook. The names of other Jobs are made to
 * depend on the image registry: a Job's image cannot be changed, so a new registry needs a new Job.
 */
function adapted(object: KubeObject, chart: string): KubeObject {
  const { kind, metadata } = object;
  const rehashed = (name: string) => name.replace(/[0-9a-f]{8}$/, (hash) => included(`${chart}.hash`, hash));
  if (kind === 'Job' && metadata.labels?.[COMPONENT] === 'verification') {
    return annotated(object, { 'helm.sh/hook': 'test', 'helm.sh/hook-delete-policy': 'before-hook-creation' });
  }
  if (kind === 'Job') return { ...object, metadata: { ...metadata, name: rehashed(metadata.name) } };
  const inventory = metadata.annotations?.[HASHED_INVENTORY_ANNOTATION];
  if (inventory === undefined) return object;
  return annotated(object, {
    [HASHED_INVENTORY_ANNOTATION]: inventory.replace(/^Job(?!.*-verify-\w+$).*/gm, rehashed),
  });
}

function annotated(object: KubeObject, annotations: Readonly<Record<string, string>>): KubeObject {
  const { metadata } = object;
  return { ...object, metadata: { ...metadata, annotations: { ...metadata.annotations, ...annotations } } };
}
