import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { type LogEvent, type ProgramName, parseLogLine } from '../../contract/log.js';
import { createLogger, type Logger } from './log.js';
import type { Environment } from './settings.js';

/**
 * Runs one command, and passes its events to `reply`. Throws if the command fails.
 * @param flush waits until the events so far have been sent, and rejects if the client has disconnected
 */
export type CommandHandler<Command> = (
  command: Command,
  reply: Logger<LogEvent>,
  flush: () => Promise<void>,
) => Promise<void>;

/**
 * Accepts commands on a Unix socket, which only processes in the same container can open. A loopback TCP port would not
 * be safe, because a service mesh makes connections from other pods look local.
 */
export async function serveCommands<Command>(
  path: string,
  program: ProgramName,
  handler: CommandHandler<Command>,
): Promise<Server> {
  rmSync(path, { force: true });
  const server = createServer((socket) => void serve(socket, createLogger(program, socket), handler));
  await once(server.listen(path), 'listening');
  return server;
}

/** Reads one command, and replies with its events. A command continues if its client disconnects. */
async function serve<Command>(socket: Socket, reply: Logger<LogEvent>, handler: CommandHandler<Command>) {
  socket.on('error', () => {});
  try {
    const [line] = await once(
      createInterface({ input: socket }).on('error', () => {}),
      'line',
    );
    const flush = () =>
      new Promise<void>((resolve, reject) => socket.write('', (error) => (error ? reject(error) : resolve())));
    await handler(JSON.parse(line), reply, flush);
    reply({ event: 'done', message: 'done' });
  } catch (error) {
    reply({ event: 'failed', message: (error as Error).message });
  }
  socket.end();
}

/** Sends a command as JSON, and prints its events. The exit code is 0 only if the command has completed. */
async function sendCommand(path: string, program: ProgramName, command: string): Promise<void> {
  process.exitCode = 1;
  const socket = connect(path);
  socket.write(`${command}\n`);
  try {
    for await (const line of createInterface({ input: socket })) {
      console.log(line);
      if (parseLogLine(line)?.event === 'done') process.exitCode = 0;
    }
  } catch (error) {
    console.error(`The connection to the ${program} failed: ${(error as Error).message}`);
  }
}

/** Runs a program. If the command line has a command, sends it to the running program in this container instead. */
export async function runOrSendCommand<Settings extends { readonly socket: string }>(
  program: ProgramName,
  readSettings: (environment: Environment) => Settings,
  run: (settings: Settings) => Promise<void>,
): Promise<void> {
  const command = process.argv[2];
  try {
    const settings = readSettings(process.env);
    await (command === undefined ? run(settings) : sendCommand(settings.socket, program, command));
  } catch (error) {
    console.error((error as Error).message);
    process.exit(2);
  }
}
