import { createHash } from 'node:crypto';
import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { MigrationSide } from '../../contract/mover.js';
import { describeReplacement, newDumpName, type Replacement } from '../../contract/replacement.js';
import type { MoverPod } from './mover-pod.js';

export interface DiscardOptions {
  readonly side: MigrationSide;
  readonly skipDump: boolean;
  /** Shows the change to the user, and rejects unless the user confirms it. */
  confirm(change: string): Promise<void>;
  report(line: string): void;
}

type DiscardingMover = Pick<MoverPod, 'send' | 'describe' | 'isTopology'>;

/**
 * Runs `cutover --discard`, which replaces the data of one side with a new copy of the other side. A topology keeps the
 * dump of its data on a volume. The dump of an external Redis is written to the current folder.
 */
export async function discardSide(mover: DiscardingMover, options: DiscardOptions): Promise<void> {
  const { side, skipDump, report } = options;
  const { kept, destroyed } = await preview(mover, side);
  await options.confirm(
    describeReplacement({
      kept: { ...kept, name: mover.describe(side === 'source' ? 'target' : 'source') },
      destroyed: { ...destroyed, name: mover.describe(side) },
    }),
  );
  if (!skipDump && !mover.isTopology(side) && destroyed.keys !== 0) {
    const file = resolve(newDumpName(new Date().toISOString()));
    report(`Saving a dump of the ${side} in ${file}.`);
    await saveExternalDump(mover, file).catch(({ message }: Error) => {
      throw new Error(
        `The ${side} could not be dumped, so nothing was changed. ${message}\nIf it does not allow replication, take a snapshot in another way, and add --skip-dump.`,
      );
    });
  }
  await mover.send({ command: 'discard', side, skipDump }, ({ message }) => report(message));
}

async function preview(mover: DiscardingMover, side: MigrationSide): Promise<Replacement> {
  let replacement: Replacement | undefined;
  await mover.send({ command: 'check-discard', side }, (event) => {
    if (event.event === 'replacement') replacement = event.replacement;
  });
  if (!replacement) throw new Error('The mover did not report the number of keys. Nothing was changed.');
  return replacement;
}

/** Writes the dump under a temporary name first, so that a file with the final name is always complete. */
async function saveExternalDump(mover: DiscardingMover, file: string): Promise<void> {
  const partial = `${file}.partial`;
  const descriptor = openSync(partial, 'wx', 0o600);
  const digest = createHash('sha256');
  let expected: string | undefined;
  let failure: unknown;
  try {
    await mover.send({ command: 'dump' }, (event) => {
      if (event.event === 'dump-end') expected = event.sha256;
      if (event.event !== 'dump-chunk' || failure) return;
      const bytes = Buffer.from(event.base64, 'base64');
      digest.update(bytes);
      try {
        writeFileSync(descriptor, bytes);
      } catch (error) {
        failure = error;
      }
    });
    if (failure) throw failure;
    if (digest.digest('hex') !== expected) throw new Error('The transfer was incomplete.');
    fsyncSync(descriptor);
    renameSync(partial, file);
  } finally {
    closeSync(descriptor);
    rmSync(partial, { force: true });
  }
}
