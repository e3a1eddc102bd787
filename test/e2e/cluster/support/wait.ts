/** Polls until `poll` returns something other than Pending. The timeout error includes the last pending reason. */
export async function until<T>(
  what: string,
  seconds: number,
  poll: () => Promise<T | Pending>,
  interval = 500,
): Promise<T> {
  const deadline = Date.now() + seconds * 1000;
  let missing = 'nothing was looked at';
  for (;;) {
    try {
      const found = await poll();
      if (!(found instanceof Pending)) return found;
      missing = found.missing;
    } catch (error) {
      if (error instanceof PermanentFailure) throw error;
      // Requests can fail just after a node has died, so keep polling.
      missing = (error as Error).message;
    }
    if (Date.now() > deadline) throw new Error(`${what}: not in ${seconds} s; last seen: ${missing}`);
    await sleep(interval);
  }
}

/** An error that makes `until` fail immediately instead of retrying. */
export class PermanentFailure extends Error {}

/** The reason why a condition is not yet met. */
export class Pending {
  constructor(readonly missing: string) {}
}

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
