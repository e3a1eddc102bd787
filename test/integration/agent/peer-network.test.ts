import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { createSecureContext } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { CertificateAuthority } from '../../../src/cli/rehearse/certificates.js';
import { PEER_PORT } from '../../../src/contract/ports.js';
import { PeerNetwork, type PeerNetworkProps } from '../../../src/programs/agent/peers/peer-network.js';
import type { AgentReport } from '../../../src/programs/agent/state/observed-state.js';
import { freshAddress } from '../../support/agent/addresses.js';
import { ballotOf, recordOf, reportOf } from '../../support/agent/protocol.js';
import { until } from '../../support/agent/wait.js';
import { hasOpenssl } from '../../support/openssl.js';

const NONCE = `${'0'.repeat(32)}\n`;
const report = (ordinal: number, epoch = 5) => reportOf(ordinal, recordOf(epoch, 0));

/** Starts the agent whose ordinal is the number of `hosts`. */
async function agent(
  hosts: string[],
  props: Partial<PeerNetworkProps> = {},
  first = report(hosts.length),
  host = freshAddress(),
) {
  const reports: AgentReport[] = [];
  const closed: number[] = [];
  const network = new PeerNetwork({
    topology: 'shop/cache',
    port: PEER_PORT,
    hosts,
    detectsNodeLoss: false,
    passwords: () => ['old'],
    onReport: (one) => reports.push(one),
    onClosed: (ordinal) => closed.push(ordinal),
    ...props,
  });
  onTestFinished(() => network.close());
  await network.listen(host);
  network.publish(first);
  network.start();
  const mainLoop = setInterval(() => network.tick(performance.now()), 50);
  onTestFinished(() => clearInterval(mainLoop));
  const receives = (epoch: number) => until(() => reports.at(-1)?.term.epoch === epoch, `a report of epoch ${epoch}`);
  return { host, network, reports, closed, receives };
}

/** Records what arrives on a socket. `closed` fails unless the peer closes it well before the silence timeout. */
function watch(socket: Socket) {
  const seen = { socket, text: '', closed: (limitMs = 3000) => until(() => socket.destroyed, 'closed', limitMs) };
  socket
    .on('error', () => {})
    .on('data', (chunk) => {
      seen.text += chunk;
    });
  onTestFinished(() => void socket.destroy());
  return seen;
}

/** Starts agent 1, and relays its first connection to `target`, or to that agent's own port. */
async function intercepted(target: string | undefined, props: Partial<PeerNetworkProps> = {}, first = report(1)) {
  const host = freshAddress();
  const proxy = createServer().listen(PEER_PORT, host);
  await once(proxy, 'listening');
  const [[socket], dialer] = await Promise.all([once(proxy, 'connection'), agent([host], props, first)]);
  proxy.close();
  const [toDialer, toListener] = [watch(socket), watch(connect(PEER_PORT, target ?? dialer.host))];
  toDialer.socket.pipe(toListener.socket).pipe(toDialer.socket);
  return { dialer, toDialer, toListener };
}

describe('two agents', () => {
  it("exchange more heartbeats from a durable master's agent than from a replica's", async () => {
    const master = await agent([], { detectsNodeLoss: true }, { ...report(0), isLeading: true });
    const replica = await agent([master.host], { detectsNodeLoss: true }, { ...report(1), isLeading: false });
    await until(() => replica.reports.length >= master.reports.length + 3, 'three additional heartbeats', 15_000);
  });

  it('exchange their reports, and repeat the same object as a heartbeat', async () => {
    const listener = await agent([]);
    const dialer = await agent([listener.host]);
    await until(() => dialer.reports.length > 1, 'a heartbeat');
    expect([listener.reports[0], dialer.reports[0]]).toEqual([report(1), report(0)]);
    expect(dialer.reports[1]).toBe(dialer.reports[0]);
  });

  it('notice a restart, and reconnect', async () => {
    const listener = await agent([]);
    const dialer = await agent([listener.host]);
    await dialer.receives(5);
    listener.network.close();
    await until(() => dialer.closed.length > 0, 'closed');
    await agent([], {}, report(0, 6), listener.host);
    await dialer.receives(6);
    expect(dialer.closed).toEqual([0]);
  });

  it('replace a connection that a restart has left open', async () => {
    const listener = await agent([]);
    const { toListener } = await intercepted(listener.host);
    await listener.receives(5);
    await agent([listener.host], {}, report(1, 6));
    await toListener.closed();
    await listener.receives(6);
    expect(listener.closed).toEqual([]);
  });

  it('stay connected through each step of a password rotation', async () => {
    const passwords = [['old'], ['old']];
    const listener = await agent([], { passwords: () => passwords[0] ?? [] });
    const dialer = await agent([listener.host], { passwords: () => passwords[1] ?? [] });
    let epoch = 5;
    for (const step of [['old', 'new'], ['new', 'old'], ['new']]) {
      for (const ordinal of [0, 1]) {
        passwords[ordinal] = step;
        listener.network.publish(report(0, ++epoch));
        dialer.network.publish(report(1, epoch));
        await Promise.all([listener.receives(epoch), dialer.receives(epoch)]);
      }
    }
    expect([listener.closed, dialer.closed]).toEqual([[], []]);
  });
});

describe('an agent closes the connection', () => {
  it.each<[string, Partial<PeerNetworkProps>, AgentReport?]>([
    ['a wrong password', { passwords: () => ['wrong'] }],
    ['another topology and the same password', { topology: 'other/cache' }],
    ['its own ordinal', {}, report(0)],
    ['an epoch that is no safe integer', {}, { ...report(1), ballot: ballotOf(2 ** 53) }],
    ['a ballot for which no Sentinel can vote', {}, { ...report(1), ballot: ballotOf(2e15) }],
    ['a ballot that would use up the last epochs', {}, { ...report(1), ballot: ballotOf(1e15 - 2) }],
    ['a term for which no Sentinel can vote', {}, { ...report(1, 2e15), ballot: ballotOf(5) }],
    ['an impossible number of servers', {}, { ...report(1), ballot: ballotOf(6, { sizes: [2e9] }) }],
    ['an incomplete report', {}, { ordinal: 1 } as AgentReport],
  ])('of a peer with %s', async (_, props, first) => {
    const listener = await agent([]);
    await (await intercepted(listener.host, props, first)).toListener.closed();
    expect(listener.reports).toEqual([]);
  });

  it.each<[string, string | Buffer, number?]>([
    ['an HTTP request', 'GET / HTTP/1.1\r\n\r\n'],
    ['binary data', Buffer.from([255, 0, 200, 10])],
    ['an endless line', 'a'.repeat(20_000)],
    ['an empty line', `${NONCE}\n`],
    ['an unsigned report', `${NONCE} ${JSON.stringify(report(1))}\n`],
    ['nothing after its nonce', NONCE, 10_000],
  ])('of a stranger that sends %s, and reveals no signature', async (_, bytes, limitMs) => {
    const listener = await agent([]);
    const stranger = watch(connect(PEER_PORT, listener.host));
    stranger.socket.write(bytes);
    await stranger.closed(limitMs);
    expect(stranger.text).toMatch(/^[0-9a-f]{32}\n$/);
    expect(listener.reports).toEqual([]);
  });

  it.each(['the same', 'a new'])('if an old report is replayed on %s connection', async (which) => {
    const listener = await agent([]);
    const { dialer, toDialer, toListener } = await intercepted(listener.host);
    await listener.receives(5);
    const [nonce, line] = toDialer.text.split('\n');
    dialer.network.publish(report(1, 6));
    await listener.receives(6);
    listener.reports.length = 0;
    const attacker = which === 'a new' ? watch(connect(PEER_PORT, listener.host)) : toListener;
    attacker.socket.write(which === 'a new' ? `${nonce}\n${line}\n` : `${line}\n`);
    await attacker.closed();
    expect(listener.reports).not.toContainEqual(report(1));
  });

  it('if a report is changed on its way', async () => {
    const listener = await agent([]);
    const { toDialer, toListener } = await intercepted(listener.host);
    toDialer.socket
      .unpipe()
      .on('data', (chunk) => toListener.socket.write(String(chunk).replace(':5', ':9')))
      .resume();
    await toListener.closed();
    expect(listener.reports).toEqual([]);
  });

  it('if its own lines are echoed', async () => {
    // The report has the ordinal that the dialer expects, so only the signature can expose the echo.
    const { dialer, toDialer, toListener } = await intercepted(undefined, {}, report(0));
    toListener.socket.unpipe();
    toDialer.socket.unpipe().pipe(toDialer.socket);
    await toDialer.closed();
    expect(dialer.reports).toEqual([]);
  });

  it('if it is connected to itself', async () => {
    const { dialer, toDialer } = await intercepted(undefined);
    await toDialer.closed();
    expect(dialer.reports).toEqual([]);
  });
});

describe.skipIf(!hasOpenssl())('with TLS', () => {
  function secured(acceptsPlaintext = false): Partial<PeerNetworkProps> {
    const { certificate: cert, key, ca } = new CertificateAuthority().issue({ names: ['DNS:member'] });
    const secureContext = createSecureContext({ cert, key, ca });
    const optionsFor = () => ({ secureContext, servername: 'member' });
    return { tls: { context: () => secureContext, optionsFor, acceptsPlaintext } };
  }

  it.each([false, true])('a listener on the network sees no report (transition: %s)', async (isTransition) => {
    const props = secured(isTransition);
    const listener = await agent([], props);
    const { dialer, toDialer, toListener } = await intercepted(listener.host, props);
    await Promise.all([dialer.receives(5), listener.receives(5)]);
    expect(toDialer.text + toListener.text).not.toContain('ballot');
  });

  it('an agent without TLS connects during a transition', async () => {
    const listener = await agent([], secured(true));
    await (await agent([listener.host])).receives(5);
  });

  it.each(['plaintext', 'another CA'])('a peer with %s exchanges no report', async (kind) => {
    const listener = await agent([], secured());
    const { dialer, toDialer, toListener } = await intercepted(listener.host, kind === 'plaintext' ? {} : secured());
    await (kind === 'plaintext' ? toListener : toDialer).closed();
    expect([listener.reports, dialer.reports]).toEqual([[], []]);
  });
});
