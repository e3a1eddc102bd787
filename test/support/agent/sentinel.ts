import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sentinelTemplate } from '../../../src/constructs/agent/config-templates.js';
import { identity, sentinelConf } from '../../../src/programs/agent/config/config-files.js';
import { internalLogin } from '../../../src/redis/internal-users.js';
import { freshAddress } from './addresses.js';
import { type EngineServer, internalUsers, PASSWORD, PORT, startServer, temporary } from './engine.js';
import { TEMPLATE_FACTS } from './template-facts.js';

const SENTINEL_PORT = 26379;

export interface SentinelsOptions {
  readonly engine?: string;
  readonly epoch?: number;
  readonly addresses?: readonly string[];
}

/** Starts real Sentinels that monitor `master`, with the configuration that the agent generates. */
export async function startSentinels(
  master: string,
  count: number,
  options: SentinelsOptions = {},
): Promise<EngineServer[]> {
  const { engine, epoch = 1, addresses = Array.from({ length: count }, freshAddress) } = options;
  const sentinelIds = addresses.map((_, place) => identity('shop', 'cache', place));
  const start = async (me: string) => {
    const dir = temporary();
    const config = join(dir, 'sentinel.conf');
    const epochs = { configEpoch: epoch, leaderEpoch: epoch, currentEpoch: epoch };
    const common = 'sentinel down-after-milliseconds mymaster 60000\nsentinel failover-timeout mymaster 10000';
    const input = {
      template: sentinelTemplate(TEMPLATE_FACTS, common),
      bind: me,
      port: SENTINEL_PORT,
      redisPort: PORT,
      socket: join(dir, 'sentinel.sock'),
      dir,
      masterName: 'mymaster',
      ...epochs,
    };
    const login = internalLogin('sentinel', PASSWORD);
    const topology = {
      me,
      servers: [master],
      sentinels: addresses,
      sentinelIds,
      auth: { userLines: [`user default on >${PASSWORD} ~* &* +@all`, ...internalUsers(PASSWORD)] },
      serverLogin: login,
      sentinelLogin: login,
      master,
    };
    writeFileSync(config, sentinelConf({ ...input, ...topology }));
    return startServer({ engine, host: me, port: SENTINEL_PORT, config, sentinel: true });
  };
  return Promise.all(addresses.map(start));
}
