/** The data of an incarnation at one moment. A dump holds it as JSON, so a restore shows whose data it is. */
export interface Data {
  readonly site: number;
  readonly incarnation: string;
  /** Counts the changes of the data. */
  readonly version: number;
  readonly keys: number;
}

interface Entry extends Data {
  /** The path of the backup's files, without the extension. */
  readonly path: string;
  passedTest?: boolean;
  /** The test passed before the running Jobs started, so all of them can see its result. */
  isTestSettled?: boolean;
}

/** Records what really happened, without clocks or manifests, and checks the bucket against it. */
export class Ledger {
  readonly violations: string[] = [];
  /** Every backup that was ever completed, in the order of completion. */
  readonly backups: Entry[] = [];
  deletions = 0;
  collapses = 0;
  /** The incarnation whose Job wrote each file. */
  private readonly writers = new Map<string, string>();
  private readonly dumps = new Map<string, Data>();

  constructor(private readonly files: ReadonlyMap<string, Buffer>) {}

  /** @param job the incarnation whose Job changed the file */
  changed(job: string, operation: 'write' | 'remove', file: string): void {
    const writer = this.writers.get(file);
    if (operation === 'remove' && writer !== job) this.violations.push(`${job} deleted ${file}, a foreign file`);
    const [, path = '', extension] = /^(.*?)\.(rdb|json|test\.json)$/.exec(file) ?? [];
    if (operation === 'write') {
      if (writer !== undefined && extension !== 'test.json') this.violations.push(`${job} overwrote ${file}`);
      this.writers.set(file, job);
      this.written(job, path, extension, String(this.files.get(file)));
    } else if (extension === 'json') this.deletions++;
    if (operation === 'remove') this.checkSurvivors(job);
  }

  /**
   * Called when no Job is running. A bucket has no transactions, so a test cannot protect its backup from a Job that has
   * already decided to delete it. The backup that passed the previous test must then survive instead.
   */
  settle(): void {
    for (const backup of this.backups) backup.isTestSettled ||= backup.passedTest && this.exists(backup);
  }

  private written(job: string, path: string, extension: string | undefined, content: string): void {
    if (extension === 'rdb') this.dumps.set(path, JSON.parse(content));
    const data = this.dumps.get(path) as Data;
    if (extension === 'json') {
      if (data.incarnation !== job) this.violations.push(`${path} holds the data of ${data.incarnation}`);
      this.backups.push({ ...data, path });
    }
    const tested = this.backups.find((backup) => backup.path === path);
    if (extension === 'test.json' && tested) tested.passedTest = !content.includes('problem');
  }

  private checkSurvivors(incarnation: string): void {
    const all = this.backups.filter((backup) => backup.incarnation === incarnation);
    const beforeCollapse = all.filter(({ keys }, index) => (all[index + 1]?.keys ?? keys) < keys / 2);
    const largest = Math.max(...beforeCollapse.map(({ keys }) => keys));
    const required = {
      'the last good backup': all.at(-1),
      'the last backup before a collapse': beforeCollapse.at(-1),
      'the largest backup before a collapse': beforeCollapse.findLast(({ keys }) => keys === largest),
    };
    if (beforeCollapse.length > 0) this.collapses++;
    for (const [what, backup] of Object.entries(required)) {
      if (!backup || all.some((one) => one.version === backup.version && this.exists(one))) continue;
      this.violations.push(`${what} was deleted: ${backup.path}`);
    }
    const tested = all.findLast(({ isTestSettled }) => isTestSettled);
    if (tested && !all.some((one) => one.passedTest && one.version >= tested.version && this.exists(one))) {
      this.violations.push(`the last tested backup was deleted: ${tested.path}`);
    }
  }

  private exists({ path }: Entry): boolean {
    return this.files.has(`${path}.json`) && this.files.has(`${path}.rdb`);
  }
}
