// The load generator. It runs in a pod, like an application.
//   load start [LOAD] ACCESS   Starts writing in the background. Returns once every writer has had a write acknowledged.
//   load stop [LOAD]           Stops the load. Returns once all keys are read back and the history is complete.
//   load write [LOAD] ACCESS   Writes in the foreground until SIGTERM, the file HISTORY.stop, or the end of --for.
//   load observe ACCESS        Prints the state of all servers and Sentinels as one line of JSON.
//   load watch ACCESS          Runs `observe` for each line on stdin.
//   load clock                 Prints this pod's time in milliseconds.
// LOAD (see `RunOptions` in run.ts):
//   --history FILE, --run PREFIX, --writers 4, --rate 50, --pause MS, --wait 1, --for 900, --readers 0, --watched N,
//   --pinned HOST:PORT, --pinned-name CERTIFICATE_NAME, --plain HOST:PORT, --first 0
// ACCESS:
//   --sentinels HOST:PORT,... --servers HOST:PORT,... [--password-file FILE] [--ca-file FILE] [--master-name mymaster]
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { filesOf, start, stop } from './background.js';
import { type Access, addressIn, now, parseAddresses, readPassword } from './client.js';
import { observe } from './observe.js';
import { run } from './run.js';

/** How long `start` waits for the first acknowledged writes, in milliseconds. */
const START_TIMEOUT_MS = 30_000;
/** How long `stop` waits for the read-back, in milliseconds. */
const STOP_TIMEOUT_MS = 120_000;

const args = process.argv.slice(2);
const { positionals, values: flags } = parseArgs({
  args,
  allowPositionals: true,
  options: {
    history: { type: 'string', default: '/history/history.jsonl' },
    writers: { type: 'string', default: '4' },
    rate: { type: 'string', default: '50' },
    pause: { type: 'string' },
    wait: { type: 'string', default: '1' },
    run: { type: 'string', default: Date.now().toString(36) },
    readers: { type: 'string', default: '0' },
    watched: { type: 'string' },
    pinned: { type: 'string' },
    'pinned-name': { type: 'string' },
    plain: { type: 'string' },
    first: { type: 'string', default: '0' },
    // The load stops after this many seconds, even if the test never stops it.
    for: { type: 'string', default: '900' },
    // The defaults are the variables that `bind()` sets.
    sentinels: { type: 'string', default: process.env.REDIS_SENTINELS ?? '' },
    servers: { type: 'string', default: '' },
    'password-file': { type: 'string', default: process.env.REDIS_PASSWORD_FILE ?? '' },
    'ca-file': { type: 'string', default: process.env.REDIS_CA_FILE ?? '' },
    'master-name': { type: 'string', default: process.env.REDIS_MASTER_NAME ?? 'mymaster' },
  },
});
const files = filesOf(flags.history);
const name = positionals[0] ?? '';

const commands: Record<string, () => Promise<unknown>> = {
  start: () => start(files, args.slice(1), START_TIMEOUT_MS),
  stop: () => stop(files, STOP_TIMEOUT_MS),
  write,
  observe: observeOnce,
  watch: async () => {
    for await (const _ of createInterface(process.stdin)) await observeOnce();
  },
  clock: async () => console.log(now()),
};

const command = commands[name];
if (!command) {
  console.error(`load: the command must be one of ${Object.keys(commands).join(', ')}, got '${name}'`);
  process.exit(2);
}
// `stop` runs in another process, and reads the exit code from a file.
if (name === 'write') {
  process.on('exit', (code) => {
    // The rename is atomic, so `stop` never reads an empty file.
    writeFileSync(`${files.ended}.new`, String(code));
    renameSync(`${files.ended}.new`, files.ended);
  });
}
command().then(
  () => process.exit(0),
  (error: unknown) => {
    console.error('load:', error);
    process.exit(1);
  },
);

async function observeOnce(): Promise<void> {
  console.log(JSON.stringify(await observe(access())));
}

function write(): Promise<void> {
  return run({
    access: access(),
    files,
    run: flags.run,
    writers: Number(flags.writers),
    rate: Number(flags.rate),
    pause: flags.pause === undefined ? undefined : Number(flags.pause),
    wait: Number(flags.wait),
    readers: Number(flags.readers),
    watched: Number(flags.watched ?? (flags.readers === '0' ? 0 : flags.writers)),
    first: Number(flags.first),
    pinned: flags.pinned ? { ...addressIn(flags.pinned), name: flags['pinned-name'] } : undefined,
    plain: flags.plain ? addressIn(flags.plain) : undefined,
    seconds: Number(flags.for),
  });
}

function access(): Access {
  return {
    sentinels: parseAddresses(flags.sentinels),
    servers: parseAddresses(flags.servers),
    masterName: flags['master-name'],
    password: () => (flags['password-file'] === '' ? undefined : readPassword(flags['password-file'])),
    ca: flags['ca-file'] === '' ? undefined : () => readFileSync(flags['ca-file'], 'utf8'),
  };
}
