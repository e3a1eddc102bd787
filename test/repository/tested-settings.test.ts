// No setting may be on only in versions that the checks do not run.
import { expect, it } from 'vitest';
import { DEFRAGMENTATION_SINCE, DIRECTIVES_SINCE, supports } from '../../src/contract/engine/directives.js';
import type { EngineKind } from '../../src/contract/engine/engine.js';
import { isAtLeast } from '../../src/contract/versions/version.js';
import { read } from './docs/support/pages.js';

const PINNED = [...read('tools/checks/programs.ts').matchAll(/'(redis|valkey)-server=([\d.]+)'/g)].map(
  ([, kind, version]) => ({ kind: kind as EngineKind, version: version as string }),
);
const KINDS = ['redis', 'valkey'] as const;

it.each(Object.entries(DIRECTIVES_SINCE))('the checks run each engine with %s', (directive, { engine }) => {
  const running = PINNED.filter(({ kind, version }) => supports(directive, kind, version)).map(({ kind }) => kind);
  expect(new Set(running)).toEqual(new Set(engine ? [engine] : KINDS));
});

it.each(KINDS)('the checks run %s with active defragmentation', (engine) => {
  const versions = PINNED.filter(({ kind }) => kind === engine).map(({ version }) => version);
  expect(versions.filter((version) => isAtLeast(version, DEFRAGMENTATION_SINCE[engine]))).not.toEqual([]);
});
