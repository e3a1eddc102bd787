import { ask, type Endpoint } from '../../../redis/connection.js';
import type { CommandTable } from '../resp/commands.js';
import { readCommandsIn } from '../resp/key-specs.js';

const RETRY_MS = 500;
const TIMEOUT_MS = 10_000;

/**
 * Adds the server's reads to `table` once the server is up. A pod keeps its engine and its modules, so this is done once.
 * @param endpoint may throw until the agent has written the relay's settings
 * @returns a function that ends the attempts
 */
export function loadCommands(endpoint: () => Endpoint, table: CommandTable): () => void {
  let isStopped = false;
  const load = async () => {
    if (isStopped) return;
    const outcome = await Promise.try(() => ask(endpoint(), ['COMMAND'], TIMEOUT_MS)).catch(() => undefined);
    if (outcome?.kind === 'reply') table.learn(readCommandsIn(outcome.reply));
    else setTimeout(load, RETRY_MS).unref();
  };
  void load();
  return () => {
    isStopped = true;
  };
}
