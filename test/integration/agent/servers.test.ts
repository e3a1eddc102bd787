import { connect, createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { PollNeeds } from '../../../src/programs/agent/state/orders.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { PASSWORD, PORT, startServer } from '../../support/agent/engine.js';
import { observedPeer, startPolling } from '../../support/agent/polling.js';
import { type TestContext, testContext } from '../../support/agent/test-context.js';
import { sleep, until } from '../../support/agent/wait.js';

/** Polls the servers as an agent with these needs does. */
function watched(context: TestContext, needs: PollNeeds) {
  const { peers, told, now } = startPolling(context, needs);
  return { peers, told, now, seen: (address = context.plan.me) => observedPeer(peers.servers, address) };
}

const NOBODY = '127.0.0.99';

describe('the local server', () => {
  it('reports its role', async () => {
    const server = await startServer();
    const { seen } = watched(testContext([server.host]), { own: 100 });
    await until(() => seen().contact === 'answered', 'an answer');
    expect(seen()).toMatchObject({ contact: 'answered', info: { role: 'master', loading: false } });
    expect(seen().infoAt).toBe(seen().askedAt);
  });

  it('is marked refused without polling when killed, and is reconnected soon after it restarts', async () => {
    const server = await startServer();
    // With this interval, only the closed connection can reveal the kill.
    const { seen } = watched(testContext([server.host]), { own: 60_000 });
    await until(() => seen().contact === 'answered', 'an answer');
    await server.kill();
    await until(() => seen().contact === 'refused', 'refused');
    await startServer({ host: server.host });
    await until(() => seen().contact === 'answered', 'an answer of the next one');
  });

  it('is pending from the first unanswered request when stopped, and stays pending after the timeout', async () => {
    const server = await startServer();
    const { seen, now } = watched(testContext([server.host]), { own: 50 });
    await until(() => seen().contact === 'answered', 'an answer');
    const stoppedAt = now();
    server.process.kill('SIGSTOP');
    await sleep(1000);
    expect(seen().contact).toBe('answered');
    const { pendingSince = Number.NaN } = seen();
    expect(pendingSince).toBeGreaterThan(stoppedAt - 100);
    expect(pendingSince).toBeLessThan(stoppedAt + 1000);
    await until(() => seen().contact === 'silent', 'given up');
    expect(seen().pendingSince).toBe(pendingSince);
    server.process.kill('SIGCONT');
    await until(() => seen().contact === 'answered', 'an answer');
    expect(seen().pendingSince ?? Infinity).toBeGreaterThan(stoppedAt + 1000);
  });

  it('is not pending during the first 5 s of a connection attempt', async () => {
    const host = freshAddress();
    // Accepts connections, but never replies.
    const listener = createServer().listen(PORT, host);
    onTestFinished(() => void listener.close());
    const { seen, now } = watched(testContext([host]), { own: 50 });
    const begun = now();
    await sleep(3000);
    expect(seen()).toMatchObject({ contact: 'unknown', pendingSince: undefined });
    await until(() => seen().pendingSince !== undefined, 'owes an answer', 6000);
    expect(now() - begun).toBeGreaterThan(4900);
    expect(seen().pendingSince).toBeGreaterThan(begun + 4900);
  }, 20_000);

  it('is busy, not refused, if it accepts and closes connections, so that no failover starts', async () => {
    const host = freshAddress();
    const listener = createServer((socket) => socket.destroy()).listen(PORT, host);
    onTestFinished(() => void listener.close());
    const { seen } = watched(testContext([host]), { own: 20 });
    const contacts = new Set<string>();
    const timer = setInterval(() => contacts.add(seen().contact), 1);
    onTestFinished(() => clearInterval(timer));
    await until(() => seen().contact === 'busy', 'it lives');
    await sleep(500);
    expect([...contacts]).not.toContain('refused');
  });

  it.each([
    ['the second', { password: 'new', accepted: PASSWORD }, 'answered'],
    ['neither', { password: 'new', accepted: 'newer' }, 'denied'],
  ])('is classified correctly if it accepts %s password of the pod (case %#)', async (_, passwords, contact) => {
    const server = await startServer();
    const { seen } = watched(testContext([server.host], {}, passwords), { own: 50 });
    await until(() => seen().contact === contact, contact);
  });

  it('keeps replying on existing connections at maxclients', async () => {
    const server = await startServer({}, '--maxclients', '10');
    const { seen, now } = watched(testContext([server.host]), { own: 50 });
    await until(() => seen().contact === 'answered', 'an answer');
    const sockets = Array.from({ length: 20 }, () => connect(PORT, server.host).on('error', () => {}));
    onTestFinished(() => {
      for (const socket of sockets) socket.destroy();
    });
    await sleep(300);
    const fullAt = now();
    await until(() => seen().infoAt > fullAt, 'it goes on answering');
    expect(seen().contact).toBe('answered');
  });

  it('is busy if it has reached maxclients before the agent connects', async () => {
    const server = await startServer({}, '--maxclients', '1');
    const socket = connect(PORT, server.host);
    onTestFinished(() => void socket.destroy());
    await until(() => socket.readyState === 'open', 'the one client');
    const { seen } = watched(testContext([server.host]), { own: 50 });
    await until(() => seen().contact === 'busy', 'busy');
  });

  it('stays reachable when all normal clients are killed', async () => {
    const server = await startServer();
    const { seen } = watched(testContext([server.host]), { own: 20 });
    await until(() => seen().contact === 'answered', 'an answer');
    const contacts = new Set<string>();
    const timer = setInterval(() => contacts.add(seen().contact), 1);
    await server.redis('CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
    await sleep(200);
    clearInterval(timer);
    expect([...contacts]).toEqual(['answered']);
  });
});

describe('another server', () => {
  it('gets no connection until it is polled', async () => {
    const [own, other] = [await startServer(), await startServer()];
    const { seen } = watched(testContext([own.host, other.host]), { own: 50 });
    await until(() => seen().contact === 'answered', 'an answer');
    expect(String(await other.redis('CLIENT', 'LIST'))).not.toContain('name=agent');
    expect(seen(other.host)).toMatchObject({ contact: 'unknown', askedAt: -Infinity, pendingSince: undefined });
  });

  it('is marked refused if it is down, and is polled repeatedly', async () => {
    const own = await startServer();
    const { seen } = watched(testContext([own.host, NOBODY]), { servers: 100 });
    await until(() => seen(NOBODY).contact === 'refused', 'refused');
    const { askedAt } = seen(NOBODY);
    await until(() => seen(NOBODY).askedAt > askedAt, 'asked again');
  });

  it('is pending from the connection attempt if it hangs', async () => {
    const own = await startServer();
    const hung = await startServer();
    hung.process.kill('SIGSTOP');
    const { seen, now } = watched(testContext([own.host, hung.host]), { servers: 50 });
    const begun = now();
    await until(() => seen(hung.host).pendingSince !== undefined, 'owes an answer');
    await sleep(1500);
    expect(seen(hung.host).pendingSince).toBeLessThan(begun + 1500);
    hung.process.kill('SIGCONT');
    await until(() => seen(hung.host).contact === 'answered', 'answers');
    await until(() => seen(hung.host).pendingSince === undefined, 'owes nothing');
  });
});

it('a server in another pod is silent if its connections are accepted and closed, as by a proxy', async () => {
  const [own, other] = [freshAddress(), freshAddress()];
  const proxy = createServer((socket) => socket.destroy()).listen(PORT, other);
  onTestFinished(() => void proxy.close());
  const { seen } = watched(testContext([own, other]), { servers: 20 });
  await until(() => seen(other).contact !== 'unknown', 'a request has ended');
  expect(seen(other).contact).toBe('silent');
  expect(seen(other).answeredAt).toBeUndefined();
});
