// @module-tag long
import { expect, it } from 'vitest';
import { Profile } from '../../../src/index.js';
import { inNode } from '../../e2e/clients/programs/node.js';
import { Application } from '../topology/support/application.js';
import { healthyRehearsal } from '../topology/support/rehearsed.js';

const CRASHES = 4;

/** Twenty writers that append unique numbers to a list, so that a crash interrupts some of them. */
const pushing = (command: string) => `
let last = 0;
for (let writer = 0; writer < 20; writer++) void (async () => {
  for (;;) {
    const n = ++last;
    await redis.${command}('list', String(n)).then(() => console.log('ok', n), () => new Promise((resolve) => setTimeout(resolve, 50)));
  }
})();
`;

it.for([
  ['ioredis', 'rpush'],
  ['redis', 'rPush'],
] as const)('the snippet for %s applies each acknowledged write exactly once in crashes', async ([name, command]) => {
  const { rehearsal } = await healthyRehearsal({ profile: Profile.DURABLE });
  const application = Application.of(rehearsal, inNode(name, false, undefined, pushing(command)));
  for (let crash = 0; crash < CRASHES; crash++) {
    await application.resumes(rehearsal, await rehearsal.healthy(), 'SIGKILL');
  }
  const master = await rehearsal.healthy();
  const acknowledged = [...application.written];
  const list = (await rehearsal.view.redis(master, 'LRANGE', 'list', '0', '-1')) as string[];
  const stored = new Set(list.map(Number));
  expect({ repeated: list.length - stored.size, lost: acknowledged.filter((n) => !stored.has(n)).length }).toEqual({
    repeated: 0,
    lost: 0,
  });
});
