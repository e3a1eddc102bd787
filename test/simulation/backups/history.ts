import { Random } from '../../../simulator/model/random.js';
import { pinSelector } from '../../../src/cli/restore/pin-selector.js';
import type { RetentionPolicy } from '../../../src/contract/backups/retention-policy.js';
import { findBackup, readCatalog } from '../../../src/programs/backup/find.js';
import { BadBackup } from '../../../src/programs/backup/restore/bad-backup.js';
import { testLatest } from '../../../src/programs/backup/restore-test.js';
import { folderOf, nameAt, type Store } from '../../../src/programs/backup/store.js';
import { type Dump, runBackup } from '../../../src/programs/backup/take.js';
import { textOf } from '../../../src/programs/runtime/http.js';
import { MemoryStore } from './bucket.js';
import { type Data, Ledger } from './ledger.js';

const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;
const CLOCK_ERRORS_MS = [-26 * YEAR_MS, -50 * HOUR_MS, -HOUR_MS, HOUR_MS, 50 * HOUR_MS, 73 * YEAR_MS];
const STEPS = 14;

/** A topology in one namespace of one cluster. All sites have the same name and the same bucket. */
interface Site {
  readonly namespace: string;
  readonly retention: RetentionPolicy;
  data: Data;
}

class Crash extends Error {}

/** One seeded history of Jobs, faults and restores. The Jobs run the real code against a bucket in memory. */
export class History {
  readonly counts = { crashes: 0, restores: 0, queries: 0 };
  private readonly files = new Map<string, Buffer>();
  readonly ledger = new Ledger(this.files);
  private readonly random: Random;
  private readonly sites: Site[];
  private now = Date.UTC(2026, 11, 22);
  private serial = 0;

  constructor(seed: number) {
    this.random = new Random(seed);
    const namespaces = this.random.pick([
      ['shop'],
      ['shop'],
      ['shop', 'staging'],
      ['shop', 'shop'],
      ['shop', 'shop', 'staging'],
    ]);
    this.sites = namespaces.map((namespace, site) => ({
      namespace,
      retention: {
        last: this.random.pick([1, 1, 2, 3]),
        daily: this.random.pick([0, 0, 2]),
        monthly: this.random.pick([0, 0, 2]),
      },
      data: this.newIncarnation(site, 100),
    }));
  }

  async run(): Promise<void> {
    for (let step = 0; step < STEPS; step++) {
      this.now += this.random.pick([0, HOUR_MS, 24 * HOUR_MS, 40 * 24 * HOUR_MS]);
      const site = this.random.pick(this.sites);
      this.change(site);
      if (this.random.chance(0.1)) this.addJunk(site);
      await this.runJobs(this.random.chance(0.25) ? [site, site, this.random.pick(this.sites)] : [site]);
      if (this.random.chance(0.15)) await this.restore(site);
    }
  }

  private change(site: Site): void {
    const { data } = site;
    const flushed = this.random.pick([0, 3]);
    const keys = this.random.pick([data.keys + 1, data.keys + 60, Math.ceil(data.keys * 0.6), data.keys + 1, flushed]);
    site.data = this.random.chance(0.06)
      ? this.newIncarnation(data.site, 0)
      : { ...data, keys, version: data.version + 1 };
  }

  /** Runs Jobs at the same time. Each waits a random number of turns before each operation, and may die there. */
  private async runJobs(sites: readonly Site[]): Promise<void> {
    const jobs = sites.map(async (site) => {
      const { incarnation } = site.data;
      let operationsLeft = this.random.chance(0.25) ? this.random.below(24) : Number.POSITIVE_INFINITY;
      const gate = async () => {
        for (let turns = sites.length > 1 ? this.random.pick([0, 5, 40, 200]) : 0; turns > 0; turns--) await undefined;
        if (operationsLeft-- <= 0) throw new Crash();
      };
      const store = new MemoryStore(this.files, gate, (...change) => this.ledger.changed(incarnation, ...change));
      // Jobs may fail, for example if a concurrent Job deletes their backup. Only their effect on the bucket is judged.
      await (this.random.chance(0.2) ? this.test(site, store) : this.backUp(site, store)).catch((error) => {
        if (error instanceof TypeError) throw error;
      });
      if (operationsLeft < 0) this.counts.crashes++;
    });
    await Promise.all(jobs);
    this.ledger.settle();
  }

  private async backUp(site: Site, store: Store): Promise<void> {
    const { namespace, retention } = site;
    const dump = async () => {
      if (this.random.chance(0.02)) site.data = this.newIncarnation(site.data.site, 0);
      return dumpOf(site.data);
    };
    const source = { incarnation: async () => site.data.incarnation, dump };
    const now = new Date(this.now + (this.random.chance(0.15) ? this.random.pick(CLOCK_ERRORS_MS) : 0));
    const suffix = (this.serial++).toString(16).padStart(4, '0');
    const job = { topology: 'cache', namespace, now, suffix, log() {} };
    // The archiver takes backups too, but never prunes.
    await runBackup(source, store, this.random.chance(0.1) ? { ...job, forArchive: true } : { ...job, retention });
  }

  private async test({ namespace, data }: Site, store: Store): Promise<void> {
    await testLatest(store, { namespace, id: data.incarnation }, async ({ name }) => {
      if (Number.parseInt(name.slice(-4), 16) % 5 === 0) throw new BadBackup('the dump is damaged');
      return { keys: 0 };
    });
  }

  /** Adds empty files, half of a backup, or a copy of another backup's files under a name that looks like a backup. */
  private addJunk({ namespace, data }: Site): void {
    const folder = folderOf({ namespace, id: data.incarnation });
    const original = this.ledger.backups.at(-1)?.path;
    const copy = (extension: string) => this.files.get(`${original}.${extension}`) ?? Buffer.alloc(0);
    for (let count = this.random.pick([1, 4]); count > 0; count--) {
      const name = `${nameAt(new Date(this.now + this.random.pick(CLOCK_ERRORS_MS)))}-${(0xf000 + this.serial++).toString(16)}`;
      this.files.set(`${folder}/${name}.json`, this.random.pick([Buffer.alloc(0), Buffer.from('null'), copy('json')]));
      if (this.random.chance(0.8))
        this.files.set(`${folder}/${name}.rdb`, this.random.pick([Buffer.alloc(0), copy('rdb')]));
    }
    this.files.set(`${folder}/notes.txt`, Buffer.from('not a backup'));
  }

  /** Restores without naming an incarnation, with the CLI or with the `restore` key in a new cluster. */
  private async restore(site: Site): Promise<void> {
    const { namespace, data } = site;
    const own = this.ledger.backups.filter((backup) => backup.site === data.site);
    // Without any data of its own in the bucket, a site cannot tell a namesake in the same namespace from its own past.
    const hasTwin = this.sites.some((other) => other !== site && other.namespace === namespace);
    if (hasTwin && !own.some(({ keys }) => keys > 0)) return;
    const root = new MemoryStore(this.files);
    let restored: Data;
    try {
      const selector = this.random.chance(0.5)
        ? pinSelector(await readCatalog(root, namespace), {}, data.incarnation).selector
        : {};
      const { store, file } = await findBackup(root, selector, { namespace });
      restored = JSON.parse(await textOf(await store.read(file)));
    } catch (error) {
      if (!/data sets? match|no valid backup|latest state .* cannot be restored/.test((error as Error).message))
        throw error;
      this.counts.queries++;
      return;
    }
    this.counts.restores++;
    this.checkRestored(restored, data.site, own);
    site.data = this.newIncarnation(data.site, restored.keys);
  }

  private checkRestored({ site, incarnation, version }: Data, requester: number, own: readonly Data[]): void {
    const { violations } = this.ledger;
    if (site !== requester) violations.push(`site ${requester} restored the data of site ${site}`);
    else if (own.some((one) => one.incarnation !== incarnation && one.keys > 0)) {
      violations.push(`${incarnation} was chosen silently, although another incarnation has data`);
    } else if (own.some((one) => one.incarnation === incarnation && one.version > version)) {
      violations.push(`an outdated backup of ${incarnation} was restored`);
    }
  }

  private newIncarnation(site: number, keys: number): Data {
    return { site, incarnation: `id${this.serial++}x`, version: 0, keys };
  }
}

function dumpOf(data: Data): Dump {
  const { keys } = data;
  const facts = { engine: 'Redis 8.2.0', keys, exactKeys: true, databases: 1, modules: [], usedMemory: 0, offset: 0 };
  async function* content() {
    yield Buffer.from(JSON.stringify(data).padEnd(100 + keys));
  }
  return { facts: { ...facts, replicationId: 'a'.repeat(40) }, content: content(), close() {} };
}
