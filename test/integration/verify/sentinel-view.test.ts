import { expect, test } from 'vitest';
import { downFlags, querySentinel } from '../../../src/programs/verify/survey.js';
import type { Outcome, Reply } from '../../../src/redis/outcome.js';

const ANSWERS: Record<string, Reply> = {
  MYID: 'first',
  'GET-MASTER-ADDR-BY-NAME': ['10.0.0.1', '6379'],
  MASTER: ['name', 'mymaster', 'ip', '10.0.0.1', 'port', '6379', 'quorum', '2', 'flags', 'master'],
  SENTINELS: [['ip', '10.0.0.2', 'port', '26379', 'runid', 'second', 'flags', 'sentinel']],
  REPLICAS: [],
  CKQUORUM: 'OK 2 usable Sentinels',
};

/** Returns a fake Sentinel with some replies overridden. */
function sentinel(changes: Record<string, Outcome> = {}) {
  const send = async ([, question = '']: readonly string[]): Promise<Outcome> =>
    changes[question] ?? { kind: 'reply', reply: ANSWERS[question] ?? null };
  return { address: '10.0.0.3:26379', send };
}

test("parses a Sentinel's replies into its view of the master", async () => {
  expect(await querySentinel(sentinel(), 'mymaster')).toMatchObject({
    id: 'first',
    named: '10.0.0.1:6379',
    master: { host: '10.0.0.1', port: 6379, flags: ['master'] },
    quorum: 2,
    otherSentinels: [{ id: 'second', host: '10.0.0.2', port: 26379, flags: ['sentinel'] }],
    replicas: [],
    ckquorumReply: 'OK 2 usable Sentinels',
  });
});

test('treats a NOQUORUM error as a valid reply', async () => {
  const message = 'NOQUORUM 1 usable Sentinels';
  const view = await querySentinel(sentinel({ CKQUORUM: { kind: 'error', message } }), 'mymaster');
  expect(view.ckquorumReply).toBe(message);
});

test.each<[name: string, changes: Record<string, Outcome>, message: string]>([
  [
    'does not monitor the master',
    { 'GET-MASTER-ADDR-BY-NAME': { kind: 'reply', reply: null } },
    "does not monitor a master 'mymaster'",
  ],
  ['refuses the password', { MYID: { kind: 'denied', message: 'WRONGPASS no' } }, 'WRONGPASS no'],
  ['does not reply', { REPLICAS: { kind: 'silent', afterMs: 3000 } }, '10.0.0.3:26379: no reply within 3 s'],
])('fails for a Sentinel that %s', async (_, changes, message) => {
  await expect(querySentinel(sentinel(changes), 'mymaster')).rejects.toThrow(message);
});

test.each(['s_down', 'o_down', 'disconnected', 'failover_in_progress'])(
  'distinguishes %s from harmless flags',
  (flag) => {
    expect(downFlags({ flags: [flag, 'slave', 'promoted'] })).toBe(flag);
  },
);
