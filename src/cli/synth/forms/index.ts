import { type OutputFormat, objectFiles } from './form.js';
import type { Format } from './formats.js';
import { helmFiles } from './helm/chart.js';
import { kustomizeFiles } from './kustomize.js';

export function outputFormatOf(format: Format, split: boolean, version: string): OutputFormat {
  if (format === 'kustomize') return (manifest) => kustomizeFiles(manifest, split);
  if (format === 'helm') return (manifest) => helmFiles(manifest, split, version);
  return (manifest) => objectFiles(manifest, manifest.name, split);
}
