// A kuberc file changes the defaults of kubectl's flags. With `delete --interactive` or `--dry-run` as a default,
// kubectl deletes nothing and still exits with 0.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { onExit } from './command.js';

const POLICY_PREFIX = 'credentialPlugin';

let kuberc: Promise<string> | undefined;

/** Returns the environment for kubectl, in which the user's kuberc changes no command. */
export async function kubectlEnvironment(): Promise<NodeJS.ProcessEnv> {
  kuberc ??= kubercWithoutDefaults();
  return { ...process.env, KUBERC: await kuberc };
}

/** Returns `off`, or a temporary file with the kuberc's restrictions on credential plugins, which must still apply. */
async function kubercWithoutDefaults(): Promise<string> {
  const text = readKuberc();
  if (!text.includes(POLICY_PREFIX)) return 'off';
  // Most commands start faster without the parser.
  const { parse } = await import('yaml');
  const kept = Object.entries(parse(text) ?? {}).filter(
    ([key]) => key === 'apiVersion' || key === 'kind' || key.startsWith(POLICY_PREFIX),
  );
  const folder = mkdtempSync(join(tmpdir(), 'cdkrs-'));
  onExit(() => rmSync(folder, { recursive: true, force: true }));
  const file = join(folder, 'kuberc');
  writeFileSync(file, JSON.stringify(Object.fromEntries(kept)));
  return file;
}

function readKuberc(): string {
  const path = process.env.KUBERC || join(homedir(), '.kube', 'kuberc');
  try {
    return path === 'off' ? '' : readFileSync(path, 'utf8');
  } catch (error) {
    if (/^(ENOENT|ENOTDIR)$/.test((error as NodeJS.ErrnoException).code ?? '')) return '';
    throw new Error(`Cannot read ${path}. Correct its permissions, or set KUBERC=off. ${(error as Error).message}`);
  }
}
