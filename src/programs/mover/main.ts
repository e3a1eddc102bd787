// Migrates data between a topology and an external Redis.
//
//   node mover.cjs          runs the mover
//   node mover.cjs JSON     sends a MoverCommand to the mover in this container, and prints its events

import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { MIGRATION_SIDES, type MoverCommand, type MoverEvent } from '../../contract/mover.js';
import { type CommandHandler, runOrSendCommand, serveCommands } from '../runtime/command-socket.js';
import { serveStatus } from '../runtime/http.js';
import { createLogger, type Logger } from '../runtime/log.js';
import { metricsOf } from './attempt.js';
import { Mover } from './mover.js';
import { type MoverSettings, readSettings } from './settings.js';

/** How long the `writer` command waits if the mover has not yet determined which side accepts writes. */
const WRITER_TIMEOUT_MS = 1000;

/**
 * Returns the handler for the CLI's commands to the mover. The events of `cutover` and `discard` are also written to
 * the pod's log, because these commands modify the source or the target.
 */
function commandHandler(mover: Mover, podLog: Logger<MoverEvent>): CommandHandler<MoverCommand> {
  return (command, reply, flush) => {
    if (command.command === 'dump') return sendDump(mover, reply, flush);
    return execute(mover, command, (event) => {
      reply(event);
      if (command.command === 'cutover' || command.command === 'discard') podLog(event);
    });
  };
}

async function sendDump(mover: Mover, reply: Logger<MoverEvent>, flush: () => Promise<void>): Promise<void> {
  const digest = createHash('sha256');
  for await (const chunk of mover.dumpExternal()) {
    digest.update(chunk);
    reply({ event: 'dump-chunk', base64: chunk.toString('base64'), message: '' });
    await flush();
  }
  reply({ event: 'dump-end', sha256: digest.digest('hex'), message: '' });
}

async function execute(mover: Mover, command: MoverCommand, log: Logger<MoverEvent>): Promise<void> {
  switch (command.command) {
    case 'status':
      return log({ event: 'status', status: mover.status, message: mover.status.text });
    case 'writer': {
      await mover.idle();
      for (let waited = 0; !mover.status.writer && waited < WRITER_TIMEOUT_MS; waited += 20) await sleep(20);
      return log({ event: 'writer', writer: mover.status.writer, message: mover.status.text });
    }
    case 'check':
      return mover.check({ ...command, to: sideIn(command.to) }, command.compare, log);
    case 'cutover':
      return mover.cutOver({ ...command, to: sideIn(command.to) }, log);
    case 'check-discard':
      return log({ event: 'replacement', replacement: await mover.checkDiscard(sideIn(command.side)), message: '' });
    case 'discard': {
      const report = (message: string) => log({ event: 'progress', message });
      await mover.discard(sideIn(command.side), { skipDump: command.skipDump, report });
      return report(
        `The data of the ${command.side} is being replaced by a new copy. 'cdkrs status' shows the progress.`,
      );
    }
    case 'disconnect-clients':
      return mover.disconnectClients();
    default:
      throw new Error('The mover does not know this command. Use the release of cdkrs that generated the manifests.');
  }
}

function sideIn(text: string) {
  const side = MIGRATION_SIDES.find((one) => one === text);
  if (!side) throw new Error(`The side must be 'source' or 'target', got '${text}'.`);
  return side;
}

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
