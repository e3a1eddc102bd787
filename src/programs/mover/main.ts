// Brings the data of one Redis to another, and keeps both in step until nobody needs the first one any more.
//
//   node mover.cjs              follows, for as long as it runs
//   node mover.cjs ORDER        tells the one that runs in this pod; orders.ts has them
import { request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { serve } from './http.js';
import { Mover } from './mover.js';
import { readSettings } from './mover-settings.js';
import { Orders, parseOrder } from './orders.js';
import { Side } from './side.js';

/** For an order's answer to leave the container, whose processes all end with this one, ms. */
const LAST_WORDS_MS = 300;

const say = (line: string) => console.log(`${new Date().toISOString()} mover ${line}`);

function main(words: readonly string[]): void {
  const settings = readSettings(process.env);
  if (words.length === 0) {
    const mover = new Mover(new Side(settings.origin), new Side(settings.successor), say);
    const orders = new Orders(mover);
    serve(settings.port, mover, orders);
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
  order(settings.port, words);
}

/** Prints what it hears; the exit status is 0 only where all was done. */
function order(port: number, words: readonly string[]): void {
  process.exitCode = 1;
  const asked = request({ host: '127.0.0.1', port, method: 'POST', path: `/${words.join('/')}` }, (response) => {
    let said = '';
    response.setEncoding('utf8');
    response.on('data', (text: string) => {
      process.stdout.write(text);
      said += text;
    });
    response.on('end', () => {
      if (`\n${said}`.endsWith('\ndone\n')) process.exitCode = 0;
    });
  });
  asked.on('error', (error) => console.error(`nobody answers in this pod: ${error.message}`));
  asked.end();
}

try {
  main(process.argv.slice(2));
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 2;
}
