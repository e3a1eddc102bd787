import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * What people review of the manifests in a folder, as text: to parse them takes longer than to write new ones, and most have not
 * changed. Empty where there are none; templates of Helm are nothing that could be compared.
 */
export function reviewed(folder: string): string[] {
  const names = readdirIfThere(folder).filter((name) => name.endsWith('.yaml') && !name.includes('.programs.'));
  return names.includes('Chart.yaml') ? [] : names.map((name) => readFileSync(join(folder, name), 'utf8'));
}

export function readdirIfThere(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
