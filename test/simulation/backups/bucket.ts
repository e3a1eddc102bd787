import type { Store } from '../../../src/programs/backup/store.js';

/** Called before each operation. It can delay the operation, or throw to kill the Job. */
export type Gate = (operation: 'read' | 'write' | 'remove', path: string) => Promise<void> | void;

/** A bucket in memory, as one Job sees it. */
export class MemoryStore implements Store {
  constructor(
    private readonly files: Map<string, Buffer>,
    private readonly gate: Gate = () => {},
    /** Called after each change. */
    private readonly onChange: (operation: 'write' | 'remove', path: string) => void = () => {},
    private readonly prefix = '',
  ) {}

  within(name: string): Store {
    return new MemoryStore(this.files, this.gate, this.onChange, `${this.prefix}${name}/`);
  }

  async list() {
    await this.gate('read', this.prefix);
    const names = this.paths().filter((path) => !path.includes('/'));
    return names.map((name) => ({ name, bytes: this.files.get(this.prefix + name)?.length ?? 0 }));
  }

  async folders() {
    await this.gate('read', this.prefix);
    return [...new Set(this.paths().flatMap((path) => /^([^/]+)\//.exec(path)?.[1] ?? []))];
  }

  async read(name: string) {
    await this.gate('read', this.prefix + name);
    const content = this.files.get(this.prefix + name);
    if (!content) throw new Error(`${name} was not found`);
    return (async function* () {
      yield content;
    })();
  }

  async write(name: string, content: AsyncIterable<Buffer> | Iterable<Buffer>) {
    const chunks: Buffer[] = [];
    for await (const chunk of content) chunks.push(chunk);
    await this.gate('write', this.prefix + name);
    this.files.set(this.prefix + name, Buffer.concat(chunks));
    this.onChange('write', this.prefix + name);
  }

  async remove(name: string) {
    await this.gate('remove', this.prefix + name);
    if (!this.files.delete(this.prefix + name)) throw new Error(`${name} was not found`);
    this.onChange('remove', this.prefix + name);
  }

  async clear(): Promise<void> {
    throw new Error('the model has no archive');
  }

  private paths(): string[] {
    const { prefix } = this;
    return [...this.files.keys()].filter((path) => path.startsWith(prefix)).map((path) => path.slice(prefix.length));
  }
}
