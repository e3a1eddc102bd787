// crowd.cjs SERVERS PORT PASSWORD_FILE CA_FILE CLIENTS SECONDS: keeps CLIENTS connections to the master. Disconnected
// clients all reconnect as soon as there is a master. Prints how many are connected at the end.
const { readFileSync } = require('node:fs');
const net = require('node:net');
const tls = require('node:tls');

const [servers, port, passwordFile, caFile, clients, seconds] = process.argv.slice(2);
const command = (...words) =>
  `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`;
const password = passwordFile ? readFileSync(passwordFile, 'utf8').replace(/\n$/, '') : '';
const login = password ? command('AUTH', password) : '';
const ca = caFile ? readFileSync(caFile) : undefined;
const ASK_EVERY_MS = 2000;

function connect(host) {
  const socket = ca ? tls.connect({ host, port: Number(port), servername: host, ca }) : net.connect(Number(port), host);
  socket.on('error', () => {});
  socket.write(login);
  return socket;
}

let master;
const connected = new Set();
/** The clients that are waiting for a master. */
const waiting = [];

function look(host) {
  const socket = connect(host);
  socket.setEncoding('latin1').on('data', (text) => {
    if (!text.includes('master')) return;
    master = host;
    for (const next of waiting.splice(0)) next();
  });
  socket.write(command('ROLE'));
  setTimeout(() => socket.destroy(), 500);
}

function come() {
  const host = master;
  const socket = connect(host);
  const ask = () => socket.write(command('SET', 'crowd', 'x'));
  ask();
  const timer = setInterval(ask, ASK_EVERY_MS);
  socket.once('connect', () => connected.add(socket));
  socket.resume().once('close', () => {
    clearInterval(timer);
    connected.delete(socket);
    if (master === host) master = undefined;
    // A relay closes its connections one by one, so the next master may already have been found.
    if (master) come();
    else waiting.push(come);
  });
}

setInterval(() => {
  if (!master) for (const host of servers.split(',')) look(host);
}, 100);
for (let client = 0; client < Number(clients); client++) waiting.push(come);
setTimeout(() => {
  console.log(connected.size);
  process.exit(0);
}, Number(seconds) * 1000);
