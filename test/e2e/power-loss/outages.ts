import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '../../../simulator/model/random.js';
import type { Rehearsal } from '../../../src/cli/rehearse/rehearsal.js';
import { runRestoreJob } from '../../../src/programs/backup/restore/job.js';
import { within } from '../../../src/redis/timer.js';
import { jobOptions } from '../../integration/restore/job-options.js';
import { foreignBackup } from '../../integration/restore/support.js';
import { populate } from '../../integration/topology/support/data.js';
import { onVolume } from '../../integration/topology/support/volume.js';
import { assertEqualCopies } from '../../support/audit/rehearsal.js';
import { incarnationOf } from '../../support/feeder-client.js';
import type { Machines } from '../../support/machines/machines.js';

const FILLER_KEYS = 5000;
/** The delay per key in microseconds, which makes a rewrite or a full sync take at least half a second. */
const KEY_DELAY = '100';
/** Most cuts interrupt the activity, and the others follow its last step closely. */
const MAX_CUT_DELAY_MS = 1500;
const MAX_RESTORE_CUT_DELAY_MS = 5000;
const WRITES_BEFORE_CUT = 100;
const RECOVERY_TIMEOUT_MS = 120_000;

interface Activity {
  start(rehearsal: Rehearsal, replica: string): Promise<unknown>;
  isUnderWay(rehearsal: Rehearsal, replica: string): Promise<boolean>;
}

/** The activities that a power cut interrupts. Clients write during each. */
export const ACTIVITIES = {
  writes: { start: async () => {}, isUnderWay: async () => true },
  rewrite: {
    // A server refuses the command if it is still rewriting after its last full sync.
    start: ({ servers, view }) => Promise.allSettled(servers.map((pod) => view.redis(pod, 'BGREWRITEAOF'))),
    async isUnderWay({ servers, view }) {
      const infos = await Promise.all(servers.map((pod) => view.info(pod, 'persistence')));
      return infos.some((info) => info.aof_rewrite_in_progress === '1');
    },
  },
  sync: {
    // An AOF has no replication offset, so a restarted replica needs a full sync.
    start: async (rehearsal, replica) => rehearsal.killServer(replica),
    async isUnderWay({ view }, replica) {
      const info = await view.info(replica);
      return info.master_sync_in_progress === '1' || info.aof_rewrite_in_progress === '1';
    },
  },
  stop: {
    start: async (rehearsal, replica) => void rehearsal.deletePod(replica),
    isUnderWay: async (rehearsal, replica) =>
      readdirSync(onVolume(rehearsal, replica, 'redis')).some((name) => /^temp-\d+\.rdb$/.test(name)),
  },
  resume: {
    async start(rehearsal, replica) {
      await rehearsal.deletePod(replica);
      const delays = [`key-load-delay ${KEY_DELAY}`, `rdb-key-save-delay ${KEY_DELAY}`];
      rehearsal.start([replica], [...delays, 'loading-process-events-interval-bytes 1024']);
    },
    async isUnderWay({ view }, replica) {
      const info = await view.info(replica, 'persistence');
      return info.aof_enabled === '0' || info.aof_rewrite_in_progress === '1';
    },
  },
} satisfies Record<string, Activity>;

/** `restore` is an in-place restore, which stops the clients' writes. It is repeated if the power cut makes it fail. */
type ActivityName = keyof typeof ACTIVITIES | 'restore';
const NAMES = [...Object.keys(ACTIVITIES), 'restore'];

export function parseActivities(list: string): ActivityName[] {
  const names = list.split(',');
  const unknown = names.find((name) => !NAMES.includes(name));
  if (unknown === undefined) return names as ActivityName[];
  throw new Error(`--during has no activity '${unknown}'. Use ${NAMES.join(', ')}.`);
}

export interface Cut {
  readonly during: ActivityName;
  /** Whether the activity was still under way just before the cut. */
  readonly interrupted: boolean;
  readonly acknowledged: number;
  readonly lost: number;
  /** The age of the oldest lost write at the time of the cut. */
  readonly lostMs: number;
  /** The time from the return of the power until the topology is healthy. */
  readonly recoveryMs: number;
  /** The copies on all volumes that are reported as `OldDataKept`, after this and all earlier cuts. */
  readonly reportedCopies?: number;
}

export interface OutageResult {
  cuts: number;
  lost: number;
  /** The reason why the run was not completed, such as a topology that did not recover. */
  error?: string;
}

/** One topology whose pods all lose power at once, again and again. Each time, it must recover without an operator, and pass the audit. */
export class OutageRun {
  private readonly rehearsal: Rehearsal;

  /** @param machines a healthy topology */
  constructor(
    private readonly machines: Machines,
    private readonly random: Random,
  ) {
    this.rehearsal = machines.rehearsal;
  }

  async run(count: number, activities: readonly ActivityName[], onCut: (cut: Cut) => void): Promise<OutageResult> {
    const result: OutageResult = { cuts: 0, lost: 0 };
    try {
      await populate(this.rehearsal, await this.rehearsal.healthy(), FILLER_KEYS);
      // Even `async` has the filler keys on disk by then.
      await sleep(3000);
      for (let index = 0; index < count; index++) {
        const during = activities[index % activities.length] as ActivityName;
        const cut = during === 'restore' ? await this.cutRestore(index) : await this.cut(during);
        onCut(cut);
        await assertEqualCopies(this.rehearsal);
        result.cuts++;
        result.lost += cut.lost;
      }
    } catch (error) {
      result.error = (error as Error).message.split('\n==>')[0];
    }
    return result;
  }

  private async cutRestore(index: number): Promise<Cut> {
    const { rehearsal, machines, random } = this;
    const { servers, view } = rehearsal;
    const master = await rehearsal.healthy(RECOVERY_TIMEOUT_MS);
    await view.redis(master, 'SET', 'version', 'restored');
    await view.redis(master, 'SAVE');
    const keys = Number(await view.redis(master, 'DBSIZE'));
    const backup = foreignBackup(readFileSync(onVolume(rehearsal, master, 'redis/dump.rdb')));
    await view.redis(master, 'SET', 'version', 'replaced');
    for (const pod of servers) await view.redis(pod, 'CONFIG', 'SET', 'rdb-key-save-delay', KEY_DELAY);
    const { id = '' } = await incarnationOf(rehearsal, master);
    const options = { ...jobOptions(rehearsal, `backup ${index}`, backup), replace: { id, keys }, retryDelayMs: 1000 };
    let interrupted = true;
    const job = runRestoreJob(options).then(
      () => {
        interrupted = false;
      },
      () => {},
    );
    await sleep(random.below(MAX_RESTORE_CUT_DELAY_MS));
    const cut = { during: 'restore', interrupted, acknowledged: keys, lostMs: 0 } as const;
    await machines.cutPower(servers);
    const poweredAt = performance.now();
    const repeated = job.then(() => runRestoreJob(options));
    if (!(await within(RECOVERY_TIMEOUT_MS, repeated))) throw new Error('the repeated restore has not finished');
    const next = await rehearsal.healthy(RECOVERY_TIMEOUT_MS);
    const recoveryMs = Math.round(performance.now() - poweredAt);
    if ((await view.redis(next, 'GET', 'version')) !== 'restored') throw new Error('the data was not restored');
    return { ...cut, lost: keys - Number(await view.redis(next, 'DBSIZE')), recoveryMs };
  }

  private async cut(during: keyof typeof ACTIVITIES): Promise<Cut> {
    const { rehearsal, machines, random } = this;
    const { servers, view } = rehearsal;
    const activity: Activity = ACTIVITIES[during];
    const master = await rehearsal.healthy(RECOVERY_TIMEOUT_MS);
    const replica = random.pick(servers.filter((pod) => pod !== master));
    const keysBefore = Number(await view.redis(master, 'DBSIZE'));
    for (const pod of servers) await view.redis(pod, 'CONFIG', 'SET', 'rdb-key-save-delay', KEY_DELAY);
    const writer = rehearsal.writer();
    await rehearsal.until(() => writer.acks.length >= WRITES_BEFORE_CUT, 'writes have not resumed');
    // Only a server that has written its AOF saves a snapshot when it stops.
    const isOutdated = () => existsSync(onVolume(rehearsal, replica, 'redis.outdated'));
    if (during === 'stop' || during === 'resume') await rehearsal.until(() => !isOutdated(), 'the AOF is not written');
    await activity.start(rehearsal, replica);
    await rehearsal.until(() => activity.isUnderWay(rehearsal, replica), `the ${during} has not begun`);
    await sleep(random.below(MAX_CUT_DELAY_MS));
    const interrupted = await activity.isUnderWay(rehearsal, replica).catch(() => false);

    const cutAt = performance.now();
    await Promise.all([machines.cutPower(servers), writer.stop()]);
    const poweredAt = performance.now();
    const next = await rehearsal.healthy(RECOVERY_TIMEOUT_MS);
    const recoveryMs = Math.round(performance.now() - poweredAt);
    const { acknowledged, lost, lostWrites } = await writer.report();
    const missing = keysBefore + acknowledged - lost - Number(await view.redis(next, 'DBSIZE'));
    if (missing > 0) throw new Error(`${missing} keys that had survived the previous power cut are lost`);
    const lostMs = Math.max(0, Math.round(cutAt - (lostWrites[0]?.at ?? cutAt)));
    const folders = servers.flatMap((pod) => readdirSync(onVolume(rehearsal, pod, 'redis')));
    const reportedCopies = folders.filter((name) => name.startsWith('replaced-')).length;
    return { during, interrupted, acknowledged, lost, lostMs, recoveryMs, reportedCopies };
  }
}
