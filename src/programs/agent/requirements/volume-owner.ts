import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorCodeOf } from './volume.js';

/** How often the owner reads the file, in milliseconds. Each read costs an idle agent about 1 ms of CPU time. */
const OWNER_POLL_MS = 5000;
/** A claim succeeds if it has stood for this many polls. That leaves a running owner two chances to reject it. */
const CLAIM_POLLS = 2.5;
/** How long another owner counts as running after its last write. It writes about once per poll. */
const CONFLICT_POLLS = 10;
/** The time in which a pod that has just created or truncated the file has written its name, in milliseconds. */
const WRITE_MS = 250;
const RECORD = /^(owner|claim) (\S+\/\S+)\n$/;

/**
 * Detects that two running pods have the same folder as their volume, with the file `owner`.
 *
 * Another pod's name in that file proves nothing: a volume may be a clone, or restored into another namespace. A pod that
 * finds one therefore writes a claim, and waits. A running owner overwrites any claim, and only that counts as proof. A
 * slow disk or an I/O error can thus hide a conflict, but cannot cause a false report. File locks are no alternative,
 * because Node.js has none, and file shares often keep them local to a node.
 */
export class VolumeOwner {
  private readonly path: string;
  private conflict?: { readonly pod: string; readonly at: number };

  /** @param pod this pod, as `NAMESPACE/NAME` */
  constructor(
    dataDir: string,
    private readonly pod: string,
    private readonly pollMs = OWNER_POLL_MS,
  ) {
    this.path = join(dataDir, 'owner');
  }

  /** Another pod that also runs as the owner. That happens if this agent was stalled during the other pod's claim. */
  get otherOwner(): string | undefined {
    const { conflict } = this;
    return conflict && performance.now() - conflict.at < CONFLICT_POLLS * this.pollMs ? conflict.pod : undefined;
  }

  /**
   * Makes this pod the owner, unless another running pod uses the folder. Returns that pod's name, if there is one.
   * @param onWait called with the previous owner's name if the claim has to wait
   */
  async claim(onWait: (previous: string) => void): Promise<string | undefined> {
    if ((await this.write('owner', 'wx')) !== 'EEXIST') return undefined;
    const previous = await this.readSettled();
    if (previous?.isOwner && previous.pod === this.pod) return undefined;
    if (previous) {
      onWait(previous.pod);
      // After a failed write, the previous name would look like a rejection.
      if ((await this.write('claim')) !== undefined) return undefined;
      await sleep(CLAIM_POLLS * this.pollMs);
      const found = await this.readSettled();
      if (found && found.pod !== this.pod) return found.pod;
    }
    await this.write('owner');
    return undefined;
  }

  /** Rejects the claims of other pods until the signal is aborted. */
  async defend(signal?: AbortSignal): Promise<void> {
    while (!signal?.aborted) {
      const found = await this.read();
      if (found && found.pod !== this.pod) {
        if (found.isOwner) this.conflict = { pod: found.pod, at: performance.now() };
        await this.write('owner');
      }
      await sleep(this.pollMs, undefined, { ref: false });
    }
  }

  /** Returns undefined if the file is missing, unreadable or damaged. It is never flushed, so a power cut can empty it. */
  private async read(): Promise<{ readonly isOwner: boolean; readonly pod: string } | undefined> {
    const [, kind, pod] = RECORD.exec(await readFile(this.path, 'utf8').catch(() => '')) ?? [];
    return pod === undefined ? undefined : { isOwner: kind === 'owner', pod };
  }

  private async readSettled(): ReturnType<VolumeOwner['read']> {
    return (await this.read()) ?? sleep(WRITE_MS).then(() => this.read());
  }

  /** Writes in place, because an NFS client can keep resolving a replaced name to the old file. Returns the error code. */
  private write(kind: 'owner' | 'claim', flag = 'w'): Promise<string | undefined> {
    return errorCodeOf(writeFile(this.path, `${kind} ${this.pod}\n`, { flag, mode: 0o660 }));
  }
}
