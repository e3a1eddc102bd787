/**
 * The init container of pods that get their programs from an image: `install.cjs DIGEST SOURCES TARGETS`.
 *
 * Each directory in TARGETS is a volume. Into each volume, the installer copies the configuration from the directory of
 * the same name in SOURCES, and the programs from the installer's own directory.
 *
 * DIGEST is the expected SHA-256 of the list of the programs' checksums. If it does not match, the installer copies
 * nothing and exits with 1.
 */

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { checksums, sha256 } from '../../contract/release.js';

/**
 * Reads the files in a directory, by name. It skips the kubelet's own entries in a ConfigMap volume, such as `..data`.
 */
function filesIn(directory: string): Record<string, Buffer> {
  const names = existsSync(directory) ? readdirSync(directory).filter((name) => !name.startsWith('..')) : [];
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(directory, name))]));
}

const [, program = '', expected, sources = '', targets = ''] = process.argv;
const release = filesIn(dirname(program));
const digest = sha256(checksums(release));
if (digest !== expected) {
  console.error(
    `The image in images.programs contains programs that do not match these manifests (digest ${digest}, expected ${expected}). ` +
      'Run `cdkrs export-programs` with the version that wrote the manifests, and build the image again.',
  );
  process.exit(1);
}
for (const volume of readdirSync(targets)) {
  // The programs come last, so that a ConfigMap cannot replace one.
  for (const [name, content] of Object.entries({ ...filesIn(join(sources, volume)), ...release })) {
    writeFileSync(join(targets, volume, name), content);
  }
}
