import { expect, test } from 'vitest';
import { clientsDisconnected } from '../../../../src/programs/agent/observe/clients-disconnected.js';

const stats = (evicted: number, refused = 0) =>
  `# Stats\r\nrejected_connections:${refused}\r\nevicted_clients:${evicted}\r\n`;

test('reads the counters of disconnected clients, and records when one increases', () => {
  let seen = clientsDisconnected(stats(4), 100);
  // The time of earlier disconnections is unknown.
  expect(seen['maxmemory-clients']).toEqual({ count: 4 });
  seen = clientsDisconnected(stats(6), 200, seen);
  seen = clientsDisconnected(stats(6), 300, seen);
  expect(seen).toEqual({
    'maxmemory-clients': { count: 6, at: 200 },
    'client-output-buffer-limit': { count: 0 },
    maxclients: { count: 0 },
  });
});

test('starts counting again after a server restart', () => {
  const before = clientsDisconnected(stats(6), 100);
  expect(clientsDisconnected(stats(0), 200, before)['maxmemory-clients']).toEqual({ count: 0 });
  expect(clientsDisconnected(stats(2), 200, before)['maxmemory-clients']).toEqual({ count: 2, at: 200 });
});
