import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { type IncarnationStatus, STALE_NONCE } from '../../../../src/contract/receiving.js';
import type { ResolvedOwnership } from '../../../../src/programs/mover/decide/ownership.js';
import { type Agents, WriterStore } from '../../../../src/programs/mover/writer-store.js';

test('the promotion does not collide with an earlier command that the head is still executing', async () => {
  const status: IncarnationStatus = { version: 1, id: 'id', phase: 'receiving', head: 0, nonce: '' };
  const busy = new Set<number>();
  const agents: Agents = {
    status: async () => status,
    async order(ordinal, _, { order }) {
      if (busy.has(ordinal)) throw new Error('Another order is being executed.');
      busy.add(ordinal);
      await sleep(ordinal === 0 ? 50 : 0);
      busy.delete(ordinal);
      return order === 'promote' ? { ...status, phase: 'active' } : status;
    },
  };
  const store = new WriterStore(agents, 3, { direction: 'from', external: 'redis' });
  const pending = await store.begin((await store.read()) as ResolvedOwnership);
  await expect(store.commit(pending, 0)).resolves.toBeUndefined();
});

test('a cutover begins although the agents renew their nonces between the status and the order', async () => {
  const renewed = new Set<number>();
  const agents: Agents = {
    status: async (ordinal = 0) => ({
      version: 1,
      id: 'id',
      phase: 'receiving',
      head: 0,
      nonce: renewed.has(ordinal) ? 'new' : 'old',
    }),
    async order(ordinal, status) {
      renewed.add(ordinal);
      if (status.nonce !== 'new') throw new Error(STALE_NONCE);
      return status;
    },
  };
  const store = new WriterStore(agents, 3, { direction: 'from', external: 'redis' });
  const { record } = await store.begin((await store.read()) as ResolvedOwnership);
  expect(record.isPending).toBe(true);
});
