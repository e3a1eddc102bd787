import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { namesIn } from '../shared/charts.js';

/**
 * Returns the texts of the manifest files in an output folder, except the files with the bundled programs. Returns an
 * empty array for a Helm chart, whose templates cannot be compared.
 *
 * The caller parses the texts only if needed, because parsing is slow and most files are unchanged.
 */
export function readManifestTexts(folder: string): string[] {
  const names = namesIn(folder).filter((name) => name.endsWith('.yaml') && !name.includes('.programs.'));
  return names.includes('Chart.yaml') ? [] : names.map((name) => readFileSync(join(folder, name), 'utf8'));
}
