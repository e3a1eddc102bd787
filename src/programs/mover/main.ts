// Migrates data between a topology and an external Redis.
//
//   node mover.cjs          runs the mover
//   node mover.cjs JSON     sends a MoverCommand to the mover in this container, and prints its events

import { setTimeout as sleep } from 'node:timers/promises';
import type { MoverEvent } from '../../contract/mover.js';
import { runOrSendCommand, serveCommands } from '../runtime/command-socket.js';
import { serveStatus } from '../runtime/http.js';
import { createLogger } from '../runtime/log.js';
import { metricsOf } from './attempt.js';
import { commandHandler } from './command-handler.js';
import { Mover } from './mover.js';
import { type MoverSettings, readSettings } from './settings.js';

/**
 * The delay before the mover exits after SIGTERM. It lets the last output of a `kubectl exec` command reach the user,
 * because the mover's exit kills all processes in the container.
 */
const EXIT_DELAY_MS = 300;

async function run(settings: MoverSettings): Promise<void> {
  const log = createLogger<MoverEvent>('mover');
  const mover = new Mover(settings.mover, log);
  await serveCommands(settings.socket, 'mover', commandHandler(mover, log));
  await serveStatus(settings.port, () => mover.status, metricsOf);
  process.once('SIGTERM', async () => {
    // An interrupted cutover can leave both sides read-only until the next pod runs.
    await mover.idle();
    await sleep(EXIT_DELAY_MS);
    process.exit(0);
  });
  await mover.run();
}

void runOrSendCommand('mover', readSettings, run);
