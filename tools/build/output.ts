import type { OutputFile } from 'esbuild';

/** Returns the text of the only file that an esbuild run with `write: false` has produced. */
export function outputOf({ outputFiles }: { readonly outputFiles: readonly OutputFile[] }): string {
  const [file, ...others] = outputFiles;
  if (!file || others.length > 0) throw new Error(`esbuild produced ${outputFiles.length} files instead of one.`);
  return file.text;
}
