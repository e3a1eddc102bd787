import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { Workload } from '../../../../src/cli/shared/kubernetes.js';
import { CONFIG_DIR } from '../../../../src/contract/paths.js';
import { type CommandHandler, serveCommands } from '../../../../src/programs/runtime/command-socket.js';
import { own } from '../../../support/own-processes.js';
import { MAIN, type Run } from '../../../unit/cli/command.js';
import { objectsOf } from './rehearsed.js';

let set: Workload | undefined;

/** The real CLI, with a kubectl that runs commands in the containers of a rehearsal whose Sentinels are in the servers' pods. */
export function commandFor(rehearsal: Rehearsal) {
  set ??= objectsOf().find(({ kind }) => kind === 'StatefulSet') as Workload;
  const labels = set.spec.template.metadata?.labels;
  const items = rehearsal.servers.map((name) => ({
    kind: 'Pod',
    metadata: { name, labels },
    spec: { nodeName: 'local', containers: [] },
  }));
  const cwd = rehearsal.folder;
  const feeder = join(cwd, 'feeder.sock');
  writeFileSync(join(cwd, 'pods.json'), JSON.stringify({ items }));
  for (const pod of rehearsal.servers) {
    for (const container of ['agent', 'redis', 'sentinel']) {
      const variables = Object.entries(rehearsal.container(pod, container).plan.env);
      writeFileSync(join(cwd, `${pod}.${container}.env`), variables.map((pair) => `${pair.join('=')}\0`).join(''));
    }
  }
  const env = {
    ...process.env,
    KUBECTL: join(import.meta.dirname, 'local-kubectl.sh'),
    REHEARSAL: cwd,
    POD_CONFIG_DIR: CONFIG_DIR,
    NODE_PROGRAM: process.execPath,
    CALLS: join(cwd, 'calls'),
  };
  return {
    /** All command lines that kubectl was called with. */
    calls: () => readFileSync(env.CALLS, 'utf8'),
    /** Passes the commands for the pod of a bridge or a mover to `handler`. */
    async serve<Command>(program: 'bridge' | 'mover', handler: CommandHandler<Command>) {
      const server = await serveCommands(feeder, program, handler);
      onTestFinished(() => void server.close());
    },
    run: (args: readonly string[], input = '') =>
      new Promise<Run>((resolve) => {
        const child = execFile(process.execPath, [MAIN, ...args], { cwd, env }, (_, stdout, stderr) =>
          resolve({ status: child.exitCode, stdout, stderr }),
        );
        own(child).stdin?.end(input);
      }),
  };
}
