import { Refused } from '../replication/replication.js';
import { writerOf } from './cutover.js';
import type { Following } from './follower.js';
import { KeyFollower } from './keys/key-follower.js';
import { LiveFollower, type Renewed } from './live-follower.js';
import { isWithheld } from './refusal.js';
import type { Side } from './side.js';

/** Starts followers: by replication, and key by key where a side withholds PSYNC. */
export class Followers {
  /** Sides that know the command, and have refused it to this user. */
  private readonly refusing = new Set<Side>();
  private readonly renewed = new Map<Side, Renewed>();

  async start(from: Side, to: Side): Promise<Following> {
    // The master is asked, since a managed service names replicas that nobody reaches. Without arguments nothing begins.
    const { endpoint, isUnknown } = await from.onMaster(async (master) => ({
      endpoint: master.endpoint,
      isUnknown: await master.ask('PSYNC').then(() => false, isWithheld),
    }));
    if (isUnknown || this.refusing.has(from)) return new KeyFollower(endpoint, await writerOf(to));
    const renewed: Renewed = this.renewed.get(from) ?? new Map();
    this.renewed.set(from, renewed);
    const follower = new LiveFollower({
      source: await from.source(),
      master: endpoint,
      target: await writerOf(to),
      renewed,
    });
    void follower.over.then((why) => {
      if (why instanceof Refused && isWithheld(why)) this.refusing.add(from);
    });
    return follower;
  }
}
