import { backup } from './backup/command.js';
import { backups } from './backups/command.js';
import { cli } from './cli/command.js';
import { client } from './client/command.js';
import { completionCommand } from './completion/command.js';
import { convert } from './convert/command.js';
import { cutover } from './cutover/command.js';
import { diagnose } from './diagnose/command.js';
import { diff } from './diff/command.js';
import { explain } from './explain/command.js';
import { follow } from './follow/command.js';
import { helpCommand } from './help/command.js';
import { init } from './init/command.js';
import { monitoring } from './monitoring/command.js';
import { exportPrograms, verifyPrograms } from './programs/commands.js';
import { promote } from './promote/command.js';
import { prune } from './prune/command.js';
import { rehearse } from './rehearse/command.js';
import { resize } from './resize/command.js';
import { restore } from './restore/command.js';
import { revoke } from './revoke/command.js';
import type { Command } from './shared/command.js';
import { simulate } from './simulate/command.js';
import { status } from './status/command.js';
import { switchover } from './switchover/command.js';
import { synth } from './synth/command.js';
import { validate } from './validate/command.js';
import { verify } from './verify/command.js';
import { version } from './version/command.js';

const all = () => COMMANDS;

/** All commands, in the order in which the help lists them. */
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
  diagnose,
  cli,
  switchover,
  cutover,
  promote,
  follow,
  backup,
  backups,
  restore,
  resize,
  revoke,
  prune,
  client,
  monitoring,
  exportPrograms,
  verifyPrograms,
  completionCommand(all),
  helpCommand(all),
  version,
];

/** The command that runs if none is given. */
export const DEFAULT_COMMAND = synth;
