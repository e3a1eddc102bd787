import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { read, root } from '../docs/support/pages.js';

it('the SBOM lists bundled packages with their versions and hashes, and no build tools', () => {
  const { components } = JSON.parse(execFileSync('node', ['tools/build/sbom.ts'], { cwd: root, encoding: 'utf8' }));
  const purls = components.map(({ purl }: { purl: string }) => purl);
  // One package each from an in-pod program, a dependency of it, the library and the CLI.
  for (const name of ['ioredis', '@ioredis/commands', 'cdk8s-plus-27', 'commander']) {
    const { version } = JSON.parse(read(`node_modules/${name}/package.json`));
    expect(components).toContainEqual(
      expect.objectContaining({
        purl: `pkg:npm/${name.replace('@', '%40')}@${version}`,
        hashes: [{ alg: 'SHA-512', content: expect.stringMatching(/^[0-9a-f]{128}$/) }],
      }),
    );
  }
  expect(purls).toContain('pkg:npm/constructs');
  expect(purls.join()).not.toMatch(/esbuild|vitest/);
});
