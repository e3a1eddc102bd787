// deaf-client.cjs HOST PORT PASSWORD_FILE CA_FILE KEY TIMES SECONDS: requests a key TIMES times on one connection, and
// reads no reply for SECONDS. Uses TLS if CA_FILE is not empty. Prints whether the server closed the connection.
const { readFileSync } = require('node:fs');
const net = require('node:net');
const tls = require('node:tls');

const [host, port, passwordFile, caFile, key, times, seconds] = process.argv.slice(2);
const command = (...words) =>
  `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('')}`;
const password = readFileSync(passwordFile, 'utf8').replace(/\n$/, '');

// Without a `data` listener, only the socket buffers are filled.
const socket = caFile
  ? tls.connect({ host, port: Number(port), servername: host, ca: readFileSync(caFile) })
  : net.connect(Number(port), host);
socket.write(command('AUTH', password) + command('GET', key).repeat(Number(times)));
let closed = false;
for (const event of ['error', 'end', 'close']) {
  socket.on(event, () => {
    closed = true;
  });
}
// The close arrives only after the buffered replies, which are a few megabytes at most.
const after = Number(seconds) * 1000;
setTimeout(() => socket.resume(), after);
setTimeout(() => {
  console.log(closed ? 'closed' : 'open');
  process.exit(0);
}, after + 2000);
