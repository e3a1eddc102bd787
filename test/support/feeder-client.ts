import type { Rehearsal } from '../../src/cli/rehearse/rehearsal.js';
import { ExternalRedis } from '../../src/constructs/mover/external-redis.js';
import { signOrder } from '../../src/contract/order-signature.js';
import {
  headAmong,
  INCARNATION_PATH,
  type IncarnationStatus,
  type OrderReply,
  type Phase,
  SIGNATURE_HEADER,
} from '../../src/contract/receiving.js';

/** Props of a topology that starts in the receiving phase. A rehearsal runs no mover, so the source is never contacted. */
export const RECEIVING = { migrateFrom: ExternalRedis.server('source.elsewhere') };
/** The props of a topology that has the user `mover`. With `migrateTo`, a new topology would not accept writes. */
export const WITH_MOVER_USER = { backup: { schedule: '0 3 * * *', to: 's3:bucket' } };

/** A busy test process can reuse an idle connection that the agent has already closed, which would fail the request. */
const NO_KEEP_ALIVE = { connection: 'close' };

function urlOf({ endpoints }: Rehearsal, pod: string): string {
  return `http://${endpoints.addressOf(pod)}:${endpoints.agentPort}${INCARNATION_PATH}`;
}

/** The status of a pod's agent. Rejects while the agent is starting. */
export async function incarnationOf(rehearsal: Rehearsal, pod = 'cache-0'): Promise<IncarnationStatus> {
  return (await (await fetch(urlOf(rehearsal, pod), { headers: NO_KEEP_ALIVE })).json()) as IncarnationStatus;
}

/** Waits until a read-only topology has elected a head, and returns the name of that pod. */
export async function headOf(rehearsal: Rehearsal): Promise<string> {
  const { servers } = rehearsal;
  let head: number | undefined;
  const isElected = async () => {
    head = headAmong(await Promise.all(servers.map((pod) => incarnationOf(rehearsal, pod).catch(() => undefined))));
    return head !== undefined;
  };
  await rehearsal.until(isElected, 'there is no head', { everyMs: 100 });
  return servers[head as number] as string;
}

/** Waits until the agents of all pods report the phase, and all pods are ready. */
export async function untilPhase(rehearsal: Rehearsal, phase: Phase): Promise<void> {
  for (const pod of rehearsal.pods) {
    const isReached = async () => (await incarnationOf(rehearsal, pod)).phase === phase && rehearsal.ready(pod);
    await rehearsal.until(isReached, `${pod} is not ${phase}`, { everyMs: 100 });
  }
  if (phase === 'receiving') await headOf(rehearsal);
}

/** Sends an order with the current ID and nonce, unless `order` has its own. */
export async function sendOrder(
  rehearsal: Rehearsal,
  order: object,
  { pod = 'cache-0', password = rehearsal.endpoints.internalPassword } = {},
): Promise<{ readonly code: number } & Partial<OrderReply>> {
  const { id, nonce } = await incarnationOf(rehearsal, pod);
  const body = JSON.stringify({ id, nonce, ...order });
  const headers = { ...NO_KEEP_ALIVE, [SIGNATURE_HEADER]: signOrder(body, password) };
  const response = await fetch(urlOf(rehearsal, pod), { method: 'POST', body, headers });
  const isJson = response.headers.get('content-type') === 'application/json';
  return { code: response.status, ...(isJson && ((await response.json()) as OrderReply)) };
}
