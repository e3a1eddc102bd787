import type { Command } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { print, printJson } from '../shared/print.js';
import { asInvoked } from '../shared/suggested.js';

export const init: Command = {
  name: 'init',
  summary: 'Creates a topology file with comments',
  usage: '[NAME|FILE] [--force]',
  notes: [
    "With NAME, writes NAME.yaml (in charts/ if that folder exists). The default NAME is 'topology'. With FILE, writes to that path. With -, writes to standard output. Optional settings are included as comments. If the folder has a base file, such as _base.yaml, the new file extends it.",
  ],
  operands: { kind: 'file', min: 0, max: 1 },
  options: [{ name: '--force', meaning: 'overwrite the file if it exists' }],
  examples: [{ command: 'init shop', meaning: "a topology called 'shop', in shop.yaml or charts/shop.yaml" }],
  async run({ operands: [file], json, has }) {
    const { initialize } = await import('./run.js');
    const { PACKAGE_DIR } = await import('../shared/package-dir.js');
    const { path, text } = initialize({ file, force: has('--force'), home: PACKAGE_DIR });
    if (json) printJson({ file: path, text });
    else if (path === undefined) print(text.trimEnd());
    else print(`${path} new\nNext: ${asInvoked(`cdk8s-redis-sentinel synth ${path}`)}`);
    return EXIT.ok;
  },
};
