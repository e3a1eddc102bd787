import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { MIGRATION_SIDES, type MoverCommand, type MoverEvent } from '../../contract/mover.js';
import { createLogger, type Logger } from '../runtime/log.js';
import type { Mover } from './mover.js';

/** How long the command `writer` waits for the mover to read the agents' record. */
const WRITER_TIMEOUT_MS = 1000;

/**
 * Accepts commands on a Unix socket, which only processes in the mover's container can open. Behind a service mesh,
 * connections from other pods also come from a loopback address, so a TCP port would not be safe.
 */
export async function serveCommands(path: string, mover: Mover, log: Logger<MoverEvent>): Promise<Server> {
  rmSync(path, { force: true });
  const server = createServer((socket) => void serve(socket, mover, log));
  await once(server.listen(path), 'listening');
  return server;
}

/** Reads one command, and replies with its events. A command continues if its client disconnects. */
async function serve(socket: Socket, mover: Mover, podLog: Logger<MoverEvent>): Promise<void> {
  socket.on('error', () => {});
  const reply = createLogger<MoverEvent>('mover', socket);
  try {
    const [line] = await once(
      createInterface({ input: socket }).on('error', () => {}),
      'line',
    );
    const command = JSON.parse(line) as MoverCommand;
    const isLogged = command.command === 'cutover' || command.command === 'discard';
    await execute(mover, command, (event) => {
      reply(event);
      if (isLogged) podLog(event);
    });
    reply({ event: 'done', message: 'done' });
  } catch (error) {
    reply({ event: 'failed', message: (error as Error).message });
  }
  socket.end();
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
    case 'discard':
      await mover.discard(sideIn(command.side));
      return log({ event: 'progress', message: `The data of the ${command.side} is being replaced by a new copy.` });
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
