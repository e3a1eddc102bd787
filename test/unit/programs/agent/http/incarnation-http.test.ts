import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { signOrder } from '../../../../../src/contract/order-signature.js';
import { INCARNATION_PATH, type IncarnationStatus, SIGNATURE_HEADER } from '../../../../../src/contract/receiving.js';
import type { ActivePasswords } from '../../../../../src/programs/agent/config/config-files.js';
import { type AgentEndpoints, LongPolls, serveEndpoints } from '../../../../../src/programs/agent/http/server.js';
import { IncarnationDriver } from '../../../../../src/programs/agent/receiving/drive/incarnation.js';
import { derivedPassword } from '../../../../../src/redis/internal-users.js';
import { observedState } from '../../../../support/agent/observed-state.js';

const ORDER = { id: 'A', nonce: 'id-1', order: 'promote', offset: 1 };
const CHANGING = { used: 'old', accepted: 'new' };

/** The real endpoint and driver. The decisions are stubbed: every command with the current nonce is accepted. */
async function endpoint(passwords: ActivePasswords = CHANGING) {
  let ids = 0;
  const held = new LongPolls();
  const stored = { phase: 'receiving', id: 'A' } as const;
  const host = { imports: { mayReceive: true }, stored, randomId: () => `id-${++ids}`, save() {}, fetch() {} };
  const decide = () => {
    driver.reply(driver.observed.pending?.hasCurrentNonce ? undefined : 'stale');
    held.recheck();
  };
  const driver: IncarnationDriver = new IncarnationDriver(host, () => observedState().observed, Date.now, decide);
  const pages = { incarnation: () => ({ driver, passwords }) } as unknown as AgentEndpoints;
  const server = await serveEndpoints({ port: 0, bind: '127.0.0.1', endpoints: pages, longPolls: held });
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${INCARNATION_PATH}`;
  const post = async (order: unknown, key = 'old') => {
    const body = typeof order === 'string' ? order : JSON.stringify(order);
    return (await fetch(url, { method: 'POST', body, headers: { [SIGNATURE_HEADER]: signOrder(body, key) } })).status;
  };
  return { url, post, driver, held };
}

it.each<[string, ActivePasswords, string, number]>([
  ['the password', CHANGING, 'old', 200],
  ['the next password', CHANGING, 'new', 200],
  ["the replication user's password", CHANGING, derivedPassword('old', 'replication'), 401],
  ["the replication user's next password", CHANGING, derivedPassword('new', 'replication'), 401],
  ["another user's password", CHANGING, derivedPassword('old', 'exporter'), 401],
  ['no password', CHANGING, '', 401],
])('checks a command that is signed with %s', async (_, passwords, key, status) => {
  const { post } = await endpoint(passwords);
  expect(await post(ORDER, key)).toBe(status);
});

it.each<[string, unknown, number]>([
  ['not JSON', '{', 400],
  ['null', null, 400],
  ['of an unknown kind', { ...ORDER, order: 'flush' }, 400],
  ['invalid because of a fractional offset', { ...ORDER, offset: 0.5 }, 400],
  [
    'invalid because of a line break in the host',
    { ...ORDER, order: 'attach', host: 'a\r\nb', port: 1, source: '' },
    400,
  ],
  ['too large', { ...ORDER, padding: 'x'.repeat(9000) }, 413],
])('a command that is %s does not reach the decisions', async (_, order, status) => {
  const { post, driver } = await endpoint();
  expect(await post(order)).toBe(status);
  expect(driver.status?.nonce).toBe(ORDER.nonce);
});

it('a replayed command is rejected, and does not invalidate the current nonce', async () => {
  const { post, driver } = await endpoint();
  expect(await post(ORDER)).toBe(200);
  const nonce = driver.status?.nonce;
  expect(await post(ORDER)).toBe(409);
  expect(await post({ ...ORDER, nonce })).toBe(200);
});

it('a long poll is answered when the status changes', async () => {
  const { url, post, held } = await endpoint();
  const poll = fetch(`${url}?after=${ORDER.nonce}`);
  await expect.poll(() => held.size).toBe(1);
  await post(ORDER);
  expect(held.size).toBe(0);
  expect(((await (await poll).json()) as IncarnationStatus).nonce).not.toBe(ORDER.nonce);
});
