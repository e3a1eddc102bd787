// Brings the data of one Redis to another, and keeps both in step until nobody needs the first one any more.
//
//   node mover.cjs              follows, for as long as it runs
//   node mover.cjs ORDER        tells the one that runs in this pod; orders.ts has them

import { request } from 'node:http';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseLogLine } from '../../contract/log.js';
import type { MoverEvent } from '../../contract/mover.js';
import { sendRequest } from '../runtime/http.js';
import { createLogger } from '../runtime/log.js';
import { serve } from './http.js';
import { Mover } from './mover.js';
import { readSettings } from './mover-settings.js';
import { Orders, parseOrder } from './orders.js';
import { Side } from './side.js';

/** For an order's answer to leave the container, whose processes all end with this one, ms. */
const LAST_WORDS_MS = 300;

const log = createLogger<MoverEvent>('mover');

async function main(words: readonly string[]): Promise<void> {
  const settings = readSettings(process.env);
  if (words.length === 0) {
    const mover = new Mover(new Side(settings.origin), new Side(settings.successor), log);
    const orders = new Orders(mover);
    await serve(settings.port, mover, orders);
    process.once('SIGTERM', async () => {
      // A cut that is broken off may leave the old side closed until the next pod runs.
      await orders.idle;
      await sleep(LAST_WORDS_MS);
      mover.stop();
      process.exit(0);
    });
    void mover.run();
    return;
  }
  parseOrder(words);
  await order(settings.port, words);
}

/** Sends a command to the running mover and prints its events. Exits with 0 only if the command completed. */
async function order(port: number, words: readonly string[]): Promise<void> {
  process.exitCode = 1;
  try {
    const path = `/${words.join('/')}`;
    const response = await sendRequest(request({ host: '127.0.0.1', port, method: 'POST', path }));
    for await (const line of createInterface({ input: response })) {
      console.log(line);
      if (parseLogLine<MoverEvent>(line)?.event === 'done') process.exitCode = 0;
    }
  } catch (error) {
    console.error(`the connection to the mover in this pod failed: ${(error as Error).message}`);
  }
}

main(process.argv.slice(2)).catch((error: Error) => {
  console.error(error.message);
  process.exitCode = 2;
});
