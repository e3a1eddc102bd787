import type { BackupSource } from '../../../src/programs/backup/take.js';
import type { PlainServer } from '../mover/support/plain-server.js';

export const OWNER = { topology: 'cache', namespace: 'shop' } as const;
export const INCARNATION = 'aaaa1111';
/** The folder of that incarnation, relative to the bucket. */
export const FOLDER = `cache/shop_${INCARNATION}`;

/** Presents a plain server as a topology. Dumps come from the server itself. */
export function sourceOf({ endpoint }: PlainServer, incarnation = INCARNATION): BackupSource {
  return { incarnation: async () => incarnation, master: async () => endpoint, replicas: async () => [endpoint] };
}
