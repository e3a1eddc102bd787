import { join } from 'node:path';
import { expect, it } from 'vitest';
import { contents, folderWith, run } from '../../unit/cli/command.js';
import { blocksOf } from './support/pages.js';

const CLI = 'npx cdk8s-redis-sentinel ';
/** The subcommands that need no cluster and no Redis. */
const OFFLINE = ['init', 'synth', 'client'];

/** The shell commands of a page, without its generated reference, whose examples are independent of each other. */
function commandsOf(page: string): string[] {
  return blocksOf(page)
    .filter(({ language }) => language === 'sh')
    .flatMap(({ text }) => text.split('\n'))
    .filter((line) => line.startsWith(CLI) || line.startsWith('kubectl apply -f '))
    .filter((line) => !line.includes('--cluster'));
}

it.each(['docs/cli.md', 'docs/getting-started.md'])('the commands of %s write the folder that they apply', (page) => {
  const cwd = folderWith();
  const applied: string[] = [];
  for (const line of commandsOf(page)) {
    const [, , subcommand = '', ...rest] = line.split(' ');
    if (line.startsWith('kubectl')) {
      // Without -R, kubectl reads only the files directly in the folder.
      applied.push(...Object.keys(contents(join(cwd, rest[0] ?? ''))).filter((file) => !file.includes('/')));
    } else if (OFFLINE.includes(subcommand)) {
      expect(run([subcommand, ...rest], { cwd }), line).toMatchObject({ status: 0 });
    }
  }
  expect(applied).toContainEqual(expect.stringMatching(/\.k8s\.yaml$/));
});
