import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import program from 'program:programs/mover/main.ts';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { Endpoint } from '../../../../src/redis/endpoint.js';
import { freePort } from '../../../support/free-port.js';

/** Writes the bundled mover and its passwords into a folder. Returns the program and the environment of its pod. */
export async function installMover(folder: string, { endpoints }: Rehearsal, source: Endpoint) {
  const write = (name: string, content = '') => {
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
  const at = (port: number) => endpoints.servers.map((pod) => `${endpoints.addressOf(pod)}:${port}`).join(',');
  const env = {
    PORT: `${await freePort()}`,
    FEED_PORT: `${await freePort()}`,
    AGENT_PORT: `${endpoints.agentPort}`,
    POD_IP: '127.0.0.1',
    SOCKET: join(folder, 'socket'),
    DIRECTION: 'from',
    TOPOLOGY_SERVERS: at(endpoints.serverPort),
    TOPOLOGY_SERVER_PORT: `${endpoints.serverPort}`,
    TOPOLOGY_SENTINELS: at(endpoints.sentinelPort),
    TOPOLOGY_MASTER_NAME: endpoints.masterName,
    TOPOLOGY_PASSWORD_FILE: write('topology', endpoints.internalPassword),
    EXTERNAL_SERVER: `${source.host}:${source.port}`,
    ...(source.password !== undefined && { EXTERNAL_PASSWORD_FILE: write('external', source.password) }),
  };
  return { file: write('mover.cjs', program), env };
}
