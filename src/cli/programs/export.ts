import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { RELEASE_FILES, releaseDigest } from '../../constructs/kube/release-files.js';
import { checksums, RELEASE_DIR } from '../../contract/release.js';
import { IMAGES } from '../../contract/versions/images.js';
import type { exportProgramsCommand } from '../commands/local.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { printResult } from '../shared/terminal.js';

/**
 * Writes the Docker build context of an image for `images.programs`. The folder is created atomically.
 * @throws UsageError if the folder is not empty
 */
export function run({ output: folder, json }: OptionsOf<typeof exportProgramsCommand>): void {
  if (existsSync(folder) && readdirSync(folder).length > 0) {
    throw new UsageError(`${folder} is not empty. Delete it, or choose another folder with --output.`);
  }
  mkdirSync(dirname(resolve(folder)), { recursive: true });
  const temporary = mkdtempSync(`${resolve(folder)}.`);
  try {
    const draft = join(temporary, 'context');
    mkdirSync(join(draft, 'programs'), { recursive: true });
    for (const [name, text] of Object.entries(RELEASE_FILES)) writeFileSync(join(draft, 'programs', name), text);
    writeFileSync(join(draft, 'SHA256SUMS'), checksums(RELEASE_FILES));
    writeFileSync(join(draft, 'Dockerfile'), dockerfile(VERSION));
    renameSync(draft, folder);
  } finally {
    rmSync(temporary, { recursive: true, force: true });
  }
  const text = `Wrote the programs of version ${VERSION} to ${folder}. Next: docker build -t IMAGE ${folder}`;
  printResult(json, { folder, version: VERSION, digest: releaseDigest() }, text);
}

/**
 * Returns the Dockerfile for an image with the in-pod programs. It makes the files readable by all users regardless of
 * the umask, because the pods run as several different users.
 */
function dockerfile(version: string): string {
  return `# The programs of cdk8s-redis-sentinel ${version}. The base can be any image with Node.js 20 or newer.
ARG BASE=${IMAGES.node}
FROM $BASE
# Distroless images have Node.js in this directory.
ENV PATH=$PATH:/nodejs/bin
COPY --chmod=0555 programs/ ${RELEASE_DIR}/
`;
}
