#!/usr/bin/env node
// Implements `kubectl get` and `kubectl exec` for a rehearsal. The file REHEARSAL has the pods, and each container's environment.
const { spawnSync } = require('node:child_process');
const { appendFileSync, readFileSync } = require('node:fs');
const { connect } = require('node:net');

const { items, environments, configDir, feeder } = JSON.parse(readFileSync(process.env.REHEARSAL, 'utf8'));
const args = process.argv.slice(2);
appendFileSync(process.env.CALLS, `${args.join(' ')}\n`);
if (args[0] === 'config') {
  console.log('rehearsal');
} else if (args[1] === 'deployment') {
  console.log(JSON.stringify({ metadata: { namespace: 'default' }, spec: { template: { spec: { containers: [] } } } }));
} else if (args[1].startsWith('deployment/')) {
  // The bridge or the mover runs in the test's process.
  const socket = connect(feeder).on('data', (events) => {
    process.stdout.write(events);
    if (events.includes('"event":"failed"')) process.exitCode = 1;
  });
  socket.write(`${args.at(-1)}\n`);
} else if (args[0] === 'get') {
  process.stdout.write(JSON.stringify({ items }));
} else {
  const container = args.indexOf('-c');
  const env = environments[args[container - 1]][args[container + 1]];
  const [program, ...rest] = args.slice(args.indexOf('--') + 1).map((arg) => arg.replace(configDir, env.CONFIG_DIR));
  const stdio = [args.includes('-i') ? 'inherit' : 'ignore', 'inherit', 'inherit'];
  process.exitCode = spawnSync(program === 'node' ? process.execPath : program, rest, { env, stdio }).status ?? 1;
}
