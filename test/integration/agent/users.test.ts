import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type AclProps, applicationRules, serverUsers } from '../../../src/constructs/topology/acl.js';
import { LOAD_SELECTOR } from '../../../src/programs/agent/secrets/accounts.js';
import { hashOf } from '../../../src/programs/agent/secrets/passwords.js';
import { Connection } from '../../../src/redis/connection.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { hasEngine, PORT, startServer, temporary } from '../../support/agent/engine.js';
import { until } from '../../support/agent/wait.js';

const LOGIN = { user: 'shop', password: 'shop’s "own"' };

describe.each(['redis', 'valkey'] as const)('with %s', (engine) => {
  it.skipIf(!hasEngine(engine))(
    'transactions survive a crash even if login as the default user is disabled',
    async () => {
      const host = freshAddress();
      const dir = temporary();
      const config = join(dir, 'server.conf');
      const rights: AclProps = { defaultUser: { servers: true, sentinels: 'same' }, engine };
      // The agent completes the users in the same way.
      const users =
        serverUsers(rights).replace(/^user default (.*)/, `user default off $1 ${LOAD_SELECTOR}`) +
        `user shop on #${hashOf(LOGIN.password)} ${applicationRules({ name: 'shop' }, rights)}\n`;
      writeFileSync(config, `bind ${host}\nport ${PORT}\ndir ${dir}\nappendonly yes\nappendfsync always\n${users}`);

      const told = async (...commands: string[][]) => {
        const server = await startServer({ engine, host, config, atOnce: true });
        let connection = Connection.open({ host, port: PORT, ...LOGIN });
        await until(async () => {
          if (connection.state === 'closed') connection = Connection.open({ host, port: PORT, ...LOGIN });
          // A server accepts the login while it is still loading, so also wait for PING.
          return (await connection.ready).kind === 'reply' && (await connection.send(['PING'], 2000)).kind === 'reply';
        }, `${engine} has read its file, and lets its user in`);
        const outcomes = await Promise.all(commands.map((command) => connection.send(command, 2000)));
        connection.close();
        await server.kill();
        return outcomes.at(-1);
      };
      await told(['MULTI'], ['SET', 'a', '1'], ['SET', 'b', '2'], ['EXEC']);
      expect(await told(['MGET', 'a', 'b'])).toEqual({ kind: 'reply', reply: ['1', '2'] });
    },
  );
});
