import { asMaster, type Data, EMPTY } from './data.js';
import type { Side, Surroundings } from './surroundings.js';

/** The Redis in `migrateFrom` or `migrateTo`. */
export class External implements Side {
  data: Data;
  isUp = true;
  /** Whether the topology has copied this server process. Otherwise it looks like any other server to the mover. */
  wasCopied = false;
  /** Whether a cutover has moved the writes of the topology to this server. */
  hasTakenOver = false;
  /** The IDs of the migrations that have removed the write permissions. */
  readonly fences = new Set<string>();

  /** @param hasClients whether applications write to this server. They leave it once it refuses their writes. */
  constructor(
    private readonly around: Surroundings,
    readonly name: string,
    public hasClients: boolean,
  ) {
    this.data = asMaster(EMPTY, around.newId());
    around.sides.push(this);
  }

  get acceptsWrites(): boolean {
    return this.isUp && this.fences.size === 0;
  }

  fence(id: string): void {
    this.fences.add(id);
    this.release();
  }

  /** Moves the applications away from this server. */
  release(): void {
    this.hasClients = false;
    this.hasTakenOver = false;
  }

  restart(volume: 'kept' | 'lost'): void {
    this.data = asMaster(volume === 'kept' ? { ...this.data, position: undefined } : EMPTY, this.around.newId());
    this.fences.clear();
    this.wasCopied = false;
    this.isUp = true;
  }
}
