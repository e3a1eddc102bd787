// Passes a command to the bridge or the mover, which runs in the test's process.
const { connect } = require('node:net');

const [path, command] = process.argv.slice(2);
const socket = connect(path).on('data', (events) => {
  process.stdout.write(events);
  if (events.includes('"event":"failed"')) process.exitCode = 1;
});
socket.write(`${command}\n`);
