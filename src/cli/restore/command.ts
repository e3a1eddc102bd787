import { type Command, PROGRAM } from '../shared/command.js';
import { EXIT } from '../shared/exit-codes.js';
import { print, printJson } from '../shared/print.js';
import { asInvoked } from '../shared/suggested.js';

export const restore: Command = {
  name: 'restore',
  summary: 'Writes the file of a topology that begins with a backup of another',
  usage: 'FILE|NAME [-o FILE|NAME] [--backup NAME | --time TIME]',
  notes: [
    "The new topology is like the old one, with 'restore' added. It takes the newest backup, and where backups are continuous all that was saved after it. No cluster is asked, and nothing happens before you apply it.",
    'Where the old topology is gone, write over its own file to keep its name. Its new backups then go to another folder.',
  ],
  operands: { kind: 'topology', min: 1, max: 1 },
  options: [
    {
      name: '--output',
      short: '-o',
      value: 'FILE',
      example: 'charts/shop.yaml',
      meaning: 'the new topology file, or its name alone; NAME-restored unless given',
    },
    { name: '--backup', value: 'NAME', example: '2026-12-22T03-00-00Z', meaning: 'which one, as `backups` lists it' },
    {
      name: '--time',
      value: 'TIME',
      example: '2026-12-22T14:03:07Z',
      meaning: 'up to the end of this second, in UTC; for continuous backups',
    },
    { name: '--force', meaning: 'write over a file that is there' },
  ],
  examples: [
    { command: 'restore shop --time 2026-12-22T14:03:07Z', meaning: "'shop-restored', as 'shop' was in that second" },
    { command: 'restore shop -o shop --force', meaning: "'shop' itself, for a new cluster" },
  ],
  async run({ operands: [file = ''], json, value, has }) {
    const { writeRestoring } = await import('./run.js');
    const choice = { backup: value('--backup'), time: value('--time') };
    const written = writeRestoring({ file, output: value('--output'), force: has('--force'), ...choice });
    if (json) printJson(written);
    else
      print(
        `${written.file} written\nNext: ${asInvoked(`${PROGRAM} synth ${written.file}`)} --stdout | kubectl apply -f -`,
      );
    return EXIT.ok;
  },
};
