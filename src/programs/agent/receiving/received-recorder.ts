import { parseInfo, positionIn } from '../../../redis/info.js';
import type { TaskContext } from '../connections/task-context.js';
import type { AgentReport } from '../state/observed-state.js';
import { runningInfo } from '../state/views.js';
import { baseOf } from '../storage/append-only.js';
import { readReceivedNote, removeReceivedNote, writeReceivedNote } from '../storage/received-note.js';
import { sourceStampId } from '../storage/source-stamps.js';

const NOTE_INTERVAL_MS = 1000;

/** Keeps the position of received data on the volume (see storage/received-note.ts), until a master writes to that data. */
export class ReceivedRecorder {
  private isWriting = false;
  private last?: { readonly source: string; readonly at: number; isDone?: boolean };

  constructor(private readonly context: TaskContext) {}

  update({ term, isLeading, hasCaughtUp }: AgentReport): void {
    const { persistent, snapshots, dataDir } = this.context.settings;
    const { observed } = this.context;
    const info = runningInfo(observed);
    if (!persistent || snapshots || this.isWriting || !info?.isOnDisk) return;
    const source = `${term.epoch} ${info.replicationId}`;
    const last = this.last?.source === source ? this.last : undefined;
    // A note from after the loss of the source has the exact end of the data.
    const hasKeptData = last !== undefined && info.streamOffset !== undefined && !info.loading && !info.syncing;
    if (!(term.isWritable ? isLeading || hasCaughtUp : info.linkUp || hasKeptData)) return;
    if (last && (observed.now - last.at < NOTE_INTERVAL_MS || (term.isWritable && last.isDone))) return;
    const attempt = { source, at: observed.now, isDone: false };
    this.last = attempt;
    this.isWriting = true;
    const work = term.isWritable ? removeReceivedNote(dataDir) : this.write(term.epoch, info.replicationId);
    // A failure is retried at the next interval, and the volume's conditions report its cause.
    void Promise.allSettled([work]).then(([{ status }]) => {
      attempt.isDone = status === 'fulfilled';
      this.isWriting = false;
    });
  }

  private async write(epoch: number, id: string): Promise<void> {
    const { settings, transport, observed } = this.context;
    // The name is read first. If a rewrite ends in between, the note's size is then never applied to other files.
    const base = await baseOf(settings.dataDir);
    const info = parseInfo(String(await transport.localServer?.replyTo(['INFO', 'replication', 'persistence'])));
    const { replicationId, offset } = positionIn(info);
    const size = Number(info.get('aof_current_size')) + Number(info.get('aof_buffer_length'));
    if (replicationId !== id || info.get('aof_rewrite_in_progress') !== '0' || Number.isNaN(size)) return;
    const before = readReceivedNote(settings.dataDir);
    const markId = sourceStampId(observed.incarnation?.record);
    const isNew = before?.epoch !== epoch || before.id !== id || before.base !== base || before.markId !== markId;
    const since = before?.id === id ? before.since : Date.now();
    if (isNew || before.offset !== offset)
      await writeReceivedNote(settings.dataDir, { epoch, id, offset, since, base, size, markId }, isNew);
  }
}
