// node -e PROGRAM SECONDS [CLIENTS]: runs minimal clients without timeouts. Each writes to REDIS_HOST:REDIS_PORT every
// few milliseconds, and reconnects when its connection closes. Prints `writing` once all of them write. At the end,
// prints JSON with the longest outage in milliseconds, the connections and the acknowledged writes of each.
const { connect } = require('node:net');
const { readFileSync } = require('node:fs');

const [seconds, clients = 4] = process.argv.slice(1).map(Number);
const { REDIS_HOST: host, REDIS_PORT: port, REDIS_PASSWORD_FILE: file } = process.env;
const password = readFileSync(file, 'utf8').trimEnd();
// Kubernetes replaces two dollar signs in a command with one.
const DOLLAR = '$';
const command = (...words) =>
  `*${words.length}\r\n${words.map((word) => `${DOLLAR}${word.length}\r\n${word}\r\n`).join('')}`;
const PAUSE_MS = 5;
const AGAIN_MS = 20;

const told = Array.from({ length: clients }, () => ({ longest: 0, connections: 0, writes: 0, errors: [] }));
let writing = 0;

function client(self) {
  let last;
  const open = () => {
    self.connections++;
    const socket = connect({ host, port, noDelay: true }, () => socket.write(command('AUTH', password)));
    let isIn = false;
    socket.on('data', (chunk) => {
      const answer = String(chunk);
      if (answer.startsWith('-')) {
        if (!self.errors.includes(answer)) self.errors.push(answer);
        socket.destroy();
        return;
      }
      if (isIn) {
        const now = performance.now();
        if (last === undefined && ++writing === clients) process.stdout.write('writing\n');
        self.longest = Math.max(self.longest, now - (last ?? now));
        last = now;
        self.writes++;
      }
      isIn = true;
      setTimeout(() => socket.write(command('INCR', 'patient')), PAUSE_MS);
    });
    socket.on('error', () => {});
    socket.on('close', () => setTimeout(open, AGAIN_MS));
  };
  open();
  // An outage that is still open counts until now.
  return () => {
    self.longest = Math.max(self.longest, performance.now() - (last ?? 0));
  };
}

const ends = told.map(client);
setTimeout(() => {
  for (const end of ends) end();
  process.stdout.write(`${JSON.stringify(told)}\n`);
  process.exit(0);
}, seconds * 1000);
