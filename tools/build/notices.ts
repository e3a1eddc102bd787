// Licence notices for third-party code in bundles, generated from esbuild's metafile.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Metafile } from 'esbuild';

const PACKAGE_DIR = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/;
const LEGAL_FILE = /^(licen[cs]e|copying|notice)\b/i;

/**
 * One notice for each package that contributes code to a bundle: its name, its version, and its licence and NOTICE files.
 * @param root The directory that the paths in the metafile are relative to.
 * @throws Error if a package has no licence file, because it must not be distributed without one.
 */
export function noticesOf(metafile: Metafile, root: string): string[] {
  const directories = Object.values(metafile.outputs)
    .flatMap(({ inputs }) => Object.entries(inputs))
    .flatMap(([path, { bytesInOutput }]) => (bytesInOutput > 0 && PACKAGE_DIR.exec(path)?.[0]) || []);
  return [...new Set(directories)].map((directory) => noticeOf(join(root, directory))).sort();
}

/**
 * Formats the licence notices as a comment for the end of a JavaScript file, so that every copy of the code has them.
 */
export function asComment(notices: readonly string[]): string {
  if (notices.length === 0) return '';
  const lines = ['This file contains the following third-party packages.', '', ...notices.join('\n\n').split('\n')];
  return `${lines.map((line) => `// ${line}`.trimEnd()).join('\n')}\n`;
}

function noticeOf(directory: string): string {
  const read = (file: string) => readFileSync(join(directory, file), 'utf8');
  const { name, version, license }: Record<'name' | 'version' | 'license', string> = JSON.parse(read('package.json'));
  const files = readdirSync(directory).filter((file) => LEGAL_FILE.test(file));
  if (files.length === 0) {
    throw new Error(`${name} ${version} has no licence file, so it cannot be bundled. Use another package.`);
  }
  // Every character that ends a line in JavaScript becomes a newline, so that no text can escape from the comment.
  const texts = files.sort().map((file) =>
    read(file)
      .replace(/\r\n|[\r\u2028\u2029]/g, '\n')
      .trimEnd(),
  );
  return [`=== ${name} ${version} (${license}) ===`, ...texts].join('\n\n');
}
