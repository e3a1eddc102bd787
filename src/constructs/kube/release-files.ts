import agent from 'program:programs/agent/main.ts';
import backup from 'program:programs/backup/main.ts';
import bridge from 'program:programs/bridge/main.ts';
import createSecret from 'program:programs/create-secret/main.ts';
import gateway from 'program:programs/gateway/main.ts';
import install from 'program:programs/install/main.ts';
import mover from 'program:programs/mover/main.ts';
import verify from 'program:programs/verify/main.ts';
import { checksums, INSTALL_PROGRAM, sha256 } from '../../contract/release.js';
import drain from '../access/scripts/drain.sh';
import follow from '../access/scripts/follow.lua';
import launch from '../agent/scripts/launch.sh';
import switchover from '../agent/scripts/switchover.sh';
import serveRclone from '../backup/scripts/serve-rclone.sh';

/** The agent's bundled program and the server containers' shell scripts, with their file names in the ConfigMaps. */
export const AGENT_PROGRAM = { file: 'agent.cjs', text: agent } as const;
export const AGENT_SCRIPTS = { 'launch.sh': launch, 'switchover.sh': switchover } as const;

/** Every program and script that a topology's pods run, by file name. */
export const RELEASE_FILES: Readonly<Record<string, string>> = {
  [AGENT_PROGRAM.file]: AGENT_PROGRAM.text,
  ...AGENT_SCRIPTS,
  'backup.cjs': backup,
  'bridge.cjs': bridge,
  'create-secret.cjs': createSecret,
  'drain.sh': drain,
  'follow.lua': follow,
  'gateway.cjs': gateway,
  [INSTALL_PROGRAM]: install,
  'mover.cjs': mover,
  'serve-rclone.sh': serveRclone,
  'verify.cjs': verify,
};

let digest: string | undefined;

/** Returns one SHA-256 digest that covers the names and contents of all `RELEASE_FILES`. */
export function releaseDigest(): string {
  digest ??= sha256(checksums(RELEASE_FILES));
  return digest;
}
