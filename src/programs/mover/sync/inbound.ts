import { query, queryInfo } from '../../../redis/client.js';
import type { Endpoint } from '../../../redis/endpoint.js';
import {
  canResume,
  hashesWithFieldTtls,
  type Info,
  positionIn,
  type ReplicationPosition,
  totalKeys,
} from '../../../redis/info.js';
import { engineOf, type RunningEngine, sameDialect } from '../../replication/engine.js';
import { newReplicationId } from '../../replication/feed-server.js';
import { convertDump } from '../../replication/rdb/convert.js';
import { emptyDump } from '../../replication/rdb/format.js';
import type { Chunks } from '../../replication/rdb/reader.js';
import { errorCount } from '../../replication/receiving-topology.js';
import { SourceLink, SyncRefused } from '../../replication/source-link.js';
import { NeedsTranslation, StreamMirror } from '../../replication/stream-mirror.js';
import { retry } from '../../runtime/retry.js';
import type { Task } from '../../runtime/task.js';
import { ByteClient } from '../byte-client.js';
import { isCommandUnavailable } from '../commands.js';
import { whyNotReceive } from '../decide/advice.js';
import { assertCapacity, assertNotCluster } from '../preflight.js';
import type { Roles } from '../roles.js';
import type { ServerConnection } from '../side.js';
import { ChangedKeys } from './changed-keys.js';
import { checkpointOfDump, startCommandSync } from './command-sync.js';
import type { HeadConnector, HeadLink } from './head-connector.js';
import { KeyReader } from './key-reader.js';
import { KeySync } from './key-sync.js';
import { ReceivingFollower } from './receiving-follower.js';
import { offsetOfWriter, type SessionOptions, type Sync, type SyncSession } from './session.js';
import { LinkSink } from './sink.js';

/** The state of both sides at the start of an attempt to sync. */
interface Attempt extends SessionOptions {
  readonly roles: Roles;
  /** The server to copy from. `info` is its reply to `INFO`. */
  readonly source: Endpoint;
  readonly info: Info;
  readonly engine: RunningEngine;
  /** Whether the topology already has data, and no user has asked to discard it. */
  readonly isProtected: boolean;
}

const RECONNECT_TIMEOUT_MS = 30_000;

type Started = HeadLink & { readonly sync: Sync };

/** Copies the data of the external Redis into a read-only topology, by acting as the master of the head. */
export class Inbound {
  private refusesReplication = false;
  private needsTranslation = false;
  /**
   * The replication link to the head, if the mover translates the source's commands.
   *
   * Once this link has closed, a new full sync is needed, because the offsets of the head do not match the source's.
   */
  private translated?: { readonly sink: LinkSink; readonly replicationId: string; isOpen: boolean };
  /** The last known position in the source's replication stream up to which the copy is complete. */
  private seen?: ReplicationPosition;

  constructor(private readonly head: HeadConnector) {}

  /** Starts or resumes copying into the topology. Resolves when the copy is complete. */
  async start(roles: Roles, options: SessionOptions): Promise<SyncSession> {
    const { task } = options;
    void task.ended.then((reason) => {
      this.needsTranslation ||= reason instanceof NeedsTranslation;
      this.refusesReplication ||= reason instanceof SyncRefused && isCommandUnavailable(reason);
      if (reason instanceof NeedsTranslation) this.translated?.sink.link.close();
    });
    const { attached } = await this.head.topology.findHead();
    // The link to an earlier head stays open if that server's node was lost.
    if (!attached) {
      this.translated?.sink.link.close();
      this.translated = undefined;
    }
    // Without arguments PSYNC starts nothing, but its error shows whether the command exists.
    const isByKey =
      this.refusesReplication ||
      (await roles.writer.onMaster((master) => master.ask('PSYNC').then(() => false, isCommandUnavailable)));
    // A managed service lists replicas that cannot be reached.
    const source = await (isByKey ? roles.writer.masterEndpoint() : roles.writer.source());
    const info = await roles.writer.infoOf(source);
    const head = this.head.topology.head();
    assertNotCluster(roles.writerName, info);
    await assertCapacity(roles, info, head);
    const isProtected = !options.isDiscarded && (await this.assertSourceHasAllWrites(roles, info));
    const attempt = { ...options, roles, source, info, engine: engineOf(await queryInfo(head)), isProtected };
    const { sync, ...headLink } = await (isByKey ? this.copyKeys(attempt) : this.replicate(attempt));
    task.spawn(headLink.link.closed.then((reason) => Promise.reject(reason)));
    void task.ended.then(() => {
      this.seen = sync.offset === undefined ? undefined : { replicationId: headLink.source, offset: sync.offset };
    });
    const follower = new ReceivingFollower(this.head, headLink, task);
    await follower.complete(sync, options.isDiscarded);
    return { sync, follower };
  }

  /**
   * Connects the head to the mover without contacting the source, and returns the replication offset of the head. A
   * forced cutover needs this, because the agents refuse to promote the head unless it has a replication link.
   */
  async reconnect(roles: Roles, task: Task): Promise<number> {
    const { load } = await this.head.topology.findHead();
    if (load?.state !== 'complete') throw new Error(`The copy is not complete. ${load?.problem ?? ''}`.trim());
    const link = task.own(await this.head.connect(task));
    const infos = await Promise.all(roles.options.topology.servers.map(queryInfo));
    const { requested } = link;
    if (!requested || infos.some((info) => Number(info.get('slave_repl_offset')) > requested.offset)) {
      throw new Error(
        "The servers have restarted since the copy. See 'Promote a topology by hand' in docs/migration.md.",
      );
    }
    link.resume(requested);
    // During a promotion, the agents wait only briefly for all servers to be in sync. The mover therefore waits for the
    // servers before it requests the promotion.
    const verify = () =>
      this.head.topology.verify(
        { position: requested, errors: 0 },
        { signal: AbortSignal.timeout(RECONNECT_TIMEOUT_MS) },
      );
    await retry(verify, { delayMs: 50, timeoutMs: RECONNECT_TIMEOUT_MS });
    return requested.offset;
  }

  /** Throws unless the source has every write that the topology has. Returns whether the topology has any data. */
  private async assertSourceHasAllWrites(roles: Roles, source: Info): Promise<boolean> {
    const infos = await Promise.all(roles.options.topology.servers.map(queryInfo));
    const keys = Math.max(...infos.map(totalKeys));
    const { load } = await this.head.topology.status();
    const positions = [
      positionIn(infos[this.head.topology.headOrdinal] as Info),
      ...(this.seen?.replicationId === load?.source && this.seen ? [this.seen] : []),
    ];
    const sides = { side: roles.followerName, keys, writerKeys: totalKeys(source) };
    const refusal = whyNotReceive(sides, load, positions, source);
    if (refusal) throw new Error(refusal);
    return keys > 0;
  }

  private replicate(attempt: Attempt): Promise<Started> {
    const { info, engine } = attempt;
    const source = engineOf(info);
    const hasModules = source.modules.every((name) => engine.modules.includes(name));
    const hasFieldTtls = mishandledCommands(engine).length > 0 && hashesWithFieldTtls(info) > 0;
    const canMirror = sameDialect(source, engine) && hasModules && !hasFieldTtls && !this.needsTranslation;
    return canMirror && !this.translated?.isOpen ? this.mirror(attempt) : this.translate(attempt, !hasModules);
  }

  private async mirror(attempt: Attempt): Promise<Started> {
    const { task, info, engine, isDiscarded } = attempt;
    const { load } = await this.head.topology.status();
    const link = task.own(await this.head.connect(task));
    const { requested } = link;
    const mayResume = !isDiscarded && load?.state === 'complete' && requested && canResume(info, requested);
    const source = await openSource(attempt, mayResume ? requested : undefined);
    const { replicationId } = source.position;
    const headLink = { link, replicationId, source: replicationId };
    if (source.isFullSync)
      await this.load(headLink, source.position.offset, (await convertDump(source.dump(), engine)).bytes);
    else link.resume(source.position);
    return { ...headLink, sync: new MirrorSync(source, link, mishandledCommands(engine), task) };
  }

  /**
   * Starts a sync that translates the source's dump and commands for the topology's engine.
   * @param check whether to verify that the topology can load the dump, even if the dump itself needs no translation
   */
  private async translate(attempt: Attempt, check: boolean): Promise<Started> {
    const { task, info, engine, roles, isDiscarded } = attempt;
    const saved = this.translated?.isOpen && !isDiscarded ? this.translated.sink.checkpoint : undefined;
    const source = await openSource(attempt, saved && canResume(info, saved.clean) ? saved.clean : undefined);
    if (source.isFullSync) {
      const headLink = await this.newLink(task, source.position.replicationId);
      const { header, bytes } = await convertDump(source.dump(), engine, { check });
      await this.load(headLink, 0, bytes);
      const translated = { sink: new LinkSink(headLink.link), replicationId: headLink.replicationId, isOpen: true };
      translated.sink.checkpoint = checkpointOfDump(source, header.aux);
      void headLink.link.closed.then(() => Object.assign(translated, { isOpen: false }));
      this.translated = translated;
    }
    const { sink, replicationId } = this.translated ?? {};
    if (!sink?.checkpoint || !replicationId)
      throw new Error('The source has started a partial resync, but a full sync was requested.');
    const sync = await startCommandSync(roles, this.head.topology.head(), {
      link: source,
      checkpoint: sink.checkpoint,
      sink,
      task,
    });
    return { link: sink.link, replicationId, source: source.position.replicationId, sync };
  }

  private async copyKeys({ task, source: endpoint, info, engine, mayProbe, onCopying }: Attempt): Promise<Started> {
    const source = task.own(new ByteClient(endpoint));
    const changes = task.own(new ChangedKeys(endpoint));
    await changes.listen(source, mayProbe);
    const runId = info.get('run_id');
    if ((await source.info('server')).get('run_id') !== runId) throw new Error('The source has restarted.');
    onCopying();
    const headLink = await this.newLink(task, info.get('master_replid') ?? 'unknown');
    await this.load(headLink, 0, emptyDump());
    const sink = new LinkSink(task.own(headLink.link));
    const sync = new KeySync({ source, runId, changes, reader: await KeyReader.between(source, engine), sink, task });
    await sync.start();
    return { ...headLink, sync };
  }

  private async newLink(task: Task, source: string): Promise<HeadLink> {
    return { link: await this.head.connect(task), replicationId: newReplicationId(), source };
  }

  /**
   * Sends a dump to the head as a full sync.
   *
   * The state `loading` is reported to the agents only at the end of the transfer. Until then, the head still has its
   * old data.
   */
  private async load({ link, replicationId, source }: HeadLink, offset: number, dump: Chunks): Promise<void> {
    const { head } = this;
    async function* bytes() {
      yield* dump;
      await head.record({ source, state: 'loading' });
      const server = head.topology.head();
      if (errorCount(await queryInfo(server)) > 0) await query(server, 'CONFIG', 'RESETSTAT');
    }
    await link.fullSync({ replicationId, offset }, bytes());
  }
}

async function openSource(
  { task, source, info, isProtected, onCopying }: Attempt,
  from?: ReplicationPosition,
): Promise<SourceLink> {
  const link = task.own(await SourceLink.open(source, { from: from && { ...positionIn(info), offset: from.offset } }));
  // The source may have restarted since the mover checked, on another connection, that it has all of the topology's
  // writes.
  if (isProtected && link.position.replicationId !== info.get('master_replid'))
    throw new Error('The source has restarted.');
  if (link.isFullSync) onCopying();
  return link;
}

/**
 * Returns the commands that a replica of this engine may apply incorrectly. A lagging Redis replica ignores `HPERSIST`
 * if the field has already expired by the replica's own clock.
 */
function mishandledCommands({ family, hasFieldTtls }: RunningEngine): string[] {
  return family === 'redis' && hasFieldTtls ? ['HPERSIST'] : [];
}

/** Copies a migration's writes without translating them. */
class MirrorSync extends StreamMirror implements Sync {
  readonly keysBehind = 0;
  readonly refusals = [];

  async catchUp(writer: ServerConnection): Promise<void> {
    const offset = await offsetOfWriter(writer, this.source.position.replicationId);
    await this.task.until(() => this.offset >= offset);
  }
}
