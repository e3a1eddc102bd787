import type { Command } from '../command.js';
import { backups } from './backups.js';
import { client } from './client.js';
import { completionCommand } from './completion.js';
import { convert } from './convert.js';
import { cutover } from './cutover.js';
import { diff } from './diff.js';
import { explain } from './explain.js';
import { helpCommand } from './help.js';
import { init } from './init.js';
import { rehearse } from './rehearse.js';
import { resize } from './resize.js';
import { restore } from './restore.js';
import { simulate } from './simulate.js';
import { status } from './status.js';
import { synth } from './synth.js';
import { validate } from './validate.js';
import { verify } from './verify.js';
import { version } from './version.js';

const all = () => COMMANDS;

/** In the order in which they are needed. */
export const COMMANDS: readonly Command[] = [
  init,
  convert,
  validate,
  synth,
  diff,
  explain,
  simulate,
  rehearse,
  verify,
  status,
  cutover,
  backups,
  restore,
  resize,
  client,
  completionCommand(all),
  helpCommand(all),
  version,
];

/** The one that needs no name. */
export const DEFAULT_COMMAND = synth;
