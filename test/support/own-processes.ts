import type { ChildProcess } from 'node:child_process';
import { onExit } from '../../src/cli/shared/command.js';

const running = new Set<ChildProcess>();
let isWatching = false;

/** Registers a child process to be killed when this process exits, even if the test run is interrupted. */
export function own<Child extends ChildProcess>(child: Child): Child {
  running.add(child);
  child.once('exit', () => running.delete(child));
  if (!isWatching) {
    onExit(() => {
      for (const each of running) each.kill('SIGKILL');
    });
  }
  isWatching = true;
  return child;
}
