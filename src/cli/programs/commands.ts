import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { IN_CLUSTER } from '../shared/in-cluster.js';
import { print, printJson } from '../shared/print.js';

/** The package version, injected by the build. */
declare const VERSION: string;

const DEFAULT_FOLDER = 'programs-image';

export const exportPrograms: Command = {
  name: 'export-programs',
  summary: 'Writes the in-pod programs and a Dockerfile, for a custom image',
  usage: '[-o FOLDER]',
  notes: [
    'Build an image from FOLDER, push it, and set images.programs to it. The pods then run no code from ConfigMaps. Build a new image for each version of this project.',
  ],
  operands: { kind: 'none', min: 0, max: 0 },
  options: [
    {
      name: '--output',
      short: '-o',
      value: 'FOLDER',
      example: DEFAULT_FOLDER,
      meaning: `the build context, which must be new or empty; default: ${DEFAULT_FOLDER}`,
    },
  ],
  examples: [{ command: 'export-programs -o programs-image', meaning: 'the build context for docker build' }],
  async run({ value, json }) {
    const { writeBuildContext } = await import('./export.js');
    const folder = value('--output') ?? DEFAULT_FOLDER;
    const digest = writeBuildContext(folder, VERSION);
    if (json) printJson({ folder, version: VERSION, digest });
    else print(`Wrote the programs of version ${VERSION} to ${folder}. Next: docker build -t IMAGE ${folder}`);
    return EXIT.ok;
  },
};

export const verifyPrograms: Command = {
  name: 'verify-programs',
  summary: 'Checks that a running topology has the programs of this release',
  usage: 'TOPOLOGY',
  notes: [
    'Compares the SHA-256 of each program and script with this release. Checks the files in the mounted ConfigMaps, and inside the running Node.js containers (with kubectl exec). Exits with 1 if a file differs or cannot be read.',
    'To check container images and commands, use diff --cluster instead.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: IN_CLUSTER,
  examples: [{ command: 'verify-programs production -n caches', meaning: 'for an audit' }],
  async run({ operands: [operand = ''], value, json }) {
    const { targetOf } = await import('../shared/target.js');
    const { checkPrograms } = await import('./verify.js');
    const target = targetOf(operand, value('--namespace'), value('--context'));
    const checks = await checkPrograms(target);
    const problems = checks.flatMap(({ source, problem }) => (problem === undefined ? [] : [`${source}: ${problem}`]));
    if (json) printJson({ topology: target.name, version: VERSION, verified: problems.length === 0, checks });
    else if (problems.length === 0) print(`${target.name}: ${checks.length} files match version ${VERSION}`);
    else print([`${target.name}: the programs do not match version ${VERSION}`, ...problems].join('\n  '));
    return problems.length === 0 ? EXIT.ok : EXIT.failed;
  },
};
