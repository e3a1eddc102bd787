import { join } from 'node:path';
import { readText, replaceFile } from '../common/files.js';
import type { VolumeData } from '../state/observed-state.js';
import type { Substitute } from '../state/orders.js';
import type { SavedMemory } from '../state/saved-memory.js';
import type { LoadFailure } from '../storage/volume.js';

export const STATE_FILE = 'agent.json';

/** One start of the server. */
export interface ServerStart {
  /** The unique ID of the container run, which changes each time the container restarts. */
  readonly token: string;
  /** Whether the data files were moved aside as damaged before this start. */
  readonly aside?: boolean;
  /** The data that the server loads instead of its AOF. */
  readonly substitute?: Substitute;
}

/** The saved state of the current or most recent server process. */
export interface ServerRun extends ServerStart {
  readonly data: VolumeData;
  /** Whether the server has finished loading its data. */
  readonly loaded: boolean;
}

export interface SavedState {
  readonly memory?: Partial<SavedMemory>;
  readonly server?: ServerRun;
  /** The last failure to load the data files. */
  readonly failure?: LoadFailure;
  /**
   * True if the server also failed to start after its data files were moved aside, which shows that the files are not
   * the cause. The agent then does not treat them as damaged again until the server has started successfully.
   */
  readonly blameless?: boolean;
  /** The unique ID of the Sentinel container's run, which changes each time the container restarts. */
  readonly sentinelToken?: string;
}

/** Stores the agent's state in `agent.json` on the pod's memory volume. The file contains no passwords. */
export class StateFile {
  private readonly path: string;
  private text: string;

  constructor(runDir: string) {
    this.path = join(runDir, STATE_FILE);
    this.text = readText(this.path) ?? '{}';
  }

  read(): SavedState {
    try {
      return JSON.parse(this.text) as SavedState;
    } catch {
      // The file is replaced atomically, so it should never be corrupt. If it is, start without saved state.
      return {};
    }
  }

  write(state: SavedState): void {
    const text = JSON.stringify(state);
    if (text === this.text) return;
    replaceFile(this.path, text);
    this.text = text;
  }
}
