// node -e "$(cat slow-cut.cjs)" FROM TO MS PASSWORD_FILE
//
// A cutover takes about 30 ms, which is too short to inject a fault. This program waits until one starts on the master
// FROM, and then stalls it by pausing writes on the master TO for MS milliseconds.
const { readFileSync } = require('node:fs');
const { connect } = require('node:net');

const [from, to, ms, passwordFile] = process.argv.slice(1);
const login = `AUTH ${readFileSync(passwordFile, 'utf8').trim()}\r\n`;
const [old, heir] = [from, to].map((host) => connect({ host, port: 6379, noDelay: true }));

heir.write(login);
heir.once('data', () => {
  old.write(login);
  console.log('ready');
});
old.on('data', (users) => {
  // A cutover creates this user just before it pauses writes.
  if (users.includes('cdk8s-redis-sentinel')) {
    old.destroy();
    heir.end(`CLIENT PAUSE ${ms} WRITE\r\n`);
  } else setTimeout(() => old.write('ACL USERS\r\n'), 1);
});
