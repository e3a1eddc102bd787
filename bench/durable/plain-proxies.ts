import { type ChildProcess, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { REDIS_PORT } from '../../src/contract/ports.js';
import { HAPROXY_PATH, hasHaproxy } from '../../test/integration/topology/support/proxy.js';

/** A TCP proxy that only forwards bytes. It shows the cost of the extra hop, which any relay has. */
export interface PlainProxy {
  readonly name: string;
  readonly port: number;
  readonly process: ChildProcess;
}

const NODE_PORT = 7001;
const HAPROXY_PORT = 7002;

/** Starts single-threaded proxies to the server at `host`, on that address: one in Node.js, and HAProxy if it is installed. */
export function startPlainProxies(host: string, folder: string): PlainProxy[] {
  const script = `
    const net = require('node:net');
    net.createServer({ noDelay: true }, (client) => {
      const server = net.connect({ host: '${host}', port: ${REDIS_PORT}, noDelay: true });
      for (const socket of [client, server]) socket.on('error', () => {});
      client.pipe(server).pipe(client);
    }).listen(${NODE_PORT}, '${host}');`;
  const node = { name: 'Node.js', port: NODE_PORT, process: spawn(process.execPath, ['-e', script]) };
  if (!hasHaproxy) return [node];

  const config = join(folder, 'haproxy.cfg');
  const lines = ['global', 'nbthread 1', 'listen plain', 'mode tcp', `bind ${host}:${HAPROXY_PORT}`];
  writeFileSync(config, [...lines, `server master ${host}:${REDIS_PORT}`, ''].join('\n'));
  const haproxy = spawn('haproxy', ['-f', config], { env: { PATH: HAPROXY_PATH } });
  return [node, { name: 'HAProxy', port: HAPROXY_PORT, process: haproxy }];
}
