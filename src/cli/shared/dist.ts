import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isFolder, isTypeScriptChart } from './charts.js';

/** The text that identifies a file as generated if it is not a Kubernetes object, such as a kustomization. */
export const GENERATED_MARK = 'Made by cdk8s-redis-sentinel';
const MANAGED_BY = 'app.kubernetes.io/managed-by: cdk8s-redis-sentinel';

/** Whether a file's content shows that `synth` generated the file. */
export function isGenerated(content: Buffer | undefined): boolean {
  return [MANAGED_BY, GENERATED_MARK].some((mark) => content?.includes(mark));
}

/**
 * The IDs of the topologies that have manifests in an output folder, such as `cache` or `prod/shop`. The output of
 * TypeScript charts is left out, and symbolic links are not followed.
 */
export function writtenIds(root: string, below = ''): string[] {
  const folder = join(root, below);
  if (!isFolder(folder) || isTypeScriptChart(below)) return [];
  const entries = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !name.startsWith('.'));
  const files = entries.filter((entry) => entry.isFile()).map(({ name }) => name);
  if (below !== '' && files.some((name) => isGenerated(readFileSync(join(folder, name))))) return [below];
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => posix.join(below, name));
  return folders.sort().flatMap((path) => writtenIds(root, path));
}
