// @module-tag slow
import type { Socket } from 'node:net';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { Clock } from '../../../../../src/programs/agent/common/clock.js';
import { IDENTITY_NAMES } from '../../../../../src/programs/agent/config/member-names.js';
import {
  initialServerState,
  type MutableServerState,
} from '../../../../../src/programs/agent/connections/drive/transport.js';
import { RespConnection } from '../../../../../src/programs/agent/connections/resp-connection.js';
import { serverQueries } from '../../../../../src/programs/agent/connections/server-connections.js';
import { PeerPoller } from '../../../../../src/programs/agent/peers/drive/peer.js';
import type { Contact } from '../../../../../src/programs/agent/state/observed-state.js';
import { FakeServer } from '../../../redis/server.js';

/** Polls a fake server that responds to INFO with `answer`, and returns the observed state after the first result. */
async function contactWith(answer: (socket: Socket) => string | undefined): Promise<MutableServerState> {
  const server = await FakeServer.start(([command], socket) => (command === 'INFO' ? answer(socket) : '+OK\r\n'));
  onTestFinished(() => server.stop());
  const clock = new Clock();
  const seen = initialServerState();
  const now = () => clock.now();
  const told = new Promise<void>((resolve) => {
    const peer = new PeerPoller({
      connection: (events) =>
        new RespConnection({ ...server.endpoint, keys: {}, endpointOf: (host, port) => ({ host, port }), now }, events),
      seen,
      now,
      queries: serverQueries(seen, IDENTITY_NAMES),
      changed: resolve,
      unchanged: resolve,
    });
    const ticking = setInterval(() => peer.tick(now()), 200);
    onTestFinished(() => clearInterval(ticking));
    peer.want('info', 0, now());
  });
  await told;
  return seen;
}

function endless(socket: Socket, head: string, chunk: string): undefined {
  socket.write(head);
  const send = () => {
    if (!socket.destroyed) socket.write(chunk, () => setImmediate(send));
  };
  send();
}

it.each<[string, (socket: Socket) => string | undefined, Contact]>([
  ['an endless line', (socket) => endless(socket, '+', 'x'.repeat(10_000)), 'busy'],
  ['an oversized bulk string', () => '$9999999999\r\n', 'busy'],
  ['endless unsolicited replies', (socket) => endless(socket, '', `$4000000\r\n${'x'.repeat(4_000_000)}`), 'busy'],
  ['another protocol', () => 'HTTP/1.1 200 OK\r\n\r\n', 'busy'],
  ['half a reply and a disconnect', (socket) => void socket.end('$100\r\nrole:mas'), 'busy'],
  ['a reply of the wrong type', () => ':1\r\n', 'busy'],
  ['unrelated content', () => '$3\r\nabc\r\n', 'busy'],
  ['a permission error', () => '-NOPERM this user has no permissions\r\n', 'denied'],
  ['half a reply and then nothing', () => '$100\r\nrole:mas', 'silent'],
])(
  'a peer that responds with %s does not count as down, and its reply is discarded',
  async (_, answer, contact) => {
    const seen = await contactWith(answer);
    expect(seen).toMatchObject({ contact });
    expect(seen.info).toBeUndefined();
  },
  20_000,
);

it('any reply maps to a contact state that the decisions handle', async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.oneof(fc.string({ maxLength: 60 }), fc.constantFrom('*2\r\n', '$-1\r\n', '>1\r\n+x\r\n')),
      async (text) => {
        // Close the connection, so that an incomplete reply does not wait for the timeout.
        const { contact } = await contactWith((socket) => void socket.end(text));
        expect(['busy', 'denied', 'refused', 'answered']).toContain(contact);
      },
    ),
    { numRuns: 60 },
  );
}, 20_000);
