import { onTestFinished } from 'vitest';
import { Side } from '../../../src/programs/mover/side.js';
import { PlainServer, PROGRAMS, type ServerChoices } from '../mover/support/plain-server.js';

/** A server that ends with the test. */
export async function server(program = PROGRAMS[0], choices: ServerChoices = {}): Promise<PlainServer> {
  if (!program) throw new Error('there is no redis-server');
  const one = await PlainServer.start(program, { password: 'secret', ...choices });
  onTestFinished(() => one.remove());
  return one;
}

/** It as the one server of a topology. @param user as whom it is asked. @default - the default user */
export const sideOf = ({ endpoint: { host, port, password } }: PlainServer, user?: string) =>
  new Side({
    name: 'the topology',
    sentinels: [],
    masterName: '',
    server: { host, port },
    login: () => ({ user, password }),
  });
