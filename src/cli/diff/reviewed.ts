import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { namesIn } from '../shared/charts.js';

/**
 * What people review of the manifests in a folder, as text: to parse them takes longer than to write new ones, and most have not
 * changed. Empty where there are none; templates of Helm are nothing that could be compared.
 */
export function reviewed(folder: string): string[] {
  const names = namesIn(folder).filter((name) => name.endsWith('.yaml') && !name.includes('.programs.'));
  return names.includes('Chart.yaml') ? [] : names.map((name) => readFileSync(join(folder, name), 'utf8'));
}
