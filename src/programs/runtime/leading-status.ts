import { request } from 'node:http';
import { headAmong, INCARNATION_PATH, type IncarnationStatus } from '../../contract/receiving.js';
import type { Address } from '../../redis/endpoint.js';
import { sendRequest, textOf } from './http.js';

/**
 * Returns the status of the head's agent, or of any agent that reports a promoted topology. It does not wait for the
 * remaining replies, so a lost node causes no delay.
 * @param replies the pending status request to each server's agent, by ordinal
 * @returns undefined while the topology is starting, is electing a head, or is being promoted
 */
export function leadingStatus(
  replies: readonly Promise<IncarnationStatus | undefined>[],
): Promise<IncarnationStatus | undefined> {
  const statuses: (IncarnationStatus | undefined)[] = replies.map(() => undefined);
  return new Promise((resolve) => {
    const collected = replies.map(async (reply, ordinal) => {
      const status = await reply;
      statuses[ordinal] = status;
      const leading = status?.phase === 'active' ? status : statuses[headAmong(statuses) ?? -1];
      if (leading) resolve(leading);
    });
    void Promise.allSettled(collected).then(() => resolve(undefined));
  });
}

const MAX_STATUS_BYTES = 64 * 1024;

/** Fetches the status of an agent's data set. Returns undefined if the agent is still starting. */
export async function fetchIncarnation(
  { host, port }: Address,
  timeout: number,
): Promise<IncarnationStatus | undefined> {
  const response = await sendRequest(request({ host, port, path: INCARNATION_PATH, timeout }));
  const text = await textOf(response, MAX_STATUS_BYTES);
  return response.statusCode === 200 ? (JSON.parse(text) as IncarnationStatus) : undefined;
}
