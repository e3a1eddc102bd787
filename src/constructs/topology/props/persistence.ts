import { Size } from 'cdk8s';
import type { ClaimRetention } from '../../kube/objects.js';
import {
  type AppendOnlyOptions,
  type ClaimOptions,
  Persistence,
  type PersistenceOptions,
  type SnapshotOptions,
} from '../../kube/persistence.js';
import type { Storage } from '../../kube/pod-set.js';
import { type EntriesOf, either, mapping } from '../../schema/mappings.js';
import { bytes, MIB, size } from '../../schema/quantities.js';
import { choice, listOf, mapped, text, textsByName } from '../../schema/value-kind.js';
import { atLeast, isDnsSubdomain, type Violation, violation } from '../../schema/violation.js';
import type { Recovery } from '../../server/profile.js';
import type { MemberProps } from './members.js';
import { annotationRules, labelRules } from './naming.js';
import type { ProfileSettings } from './profile.js';
import type { ResourceSettings } from './resources.js';

/** The props for persistence. */
export interface PersistenceProps {
  /**
   * The way each server stores its data on a volume, or `none` for no volumes.
   * @default - an append-only file; `none` with the cache profile
   * @example
   * Persistence.appendOnly({ size: Size.gibibytes(20), storageClass: 'fast' })
   */
  readonly persistence?: Persistence;
}

export interface PersistenceSettings {
  /** The volume of each server. Undefined if the servers have no volumes. */
  readonly storage?: Storage;
  /** The volume of each separate Sentinel. Undefined if there are no such volumes. */
  readonly sentinelStorage?: Storage;
  /** The `appendfsync` policy, or `none` if there is no append-only file. */
  readonly fsync: 'always' | 'everysec' | 'none';
  /** The `save` rules for RDB snapshots. Empty if snapshots are disabled. */
  readonly save: readonly string[];
  /**
   * The policy for recovering from lost data or a lost master. It comes from the profile, except that `whenEmpty` is
   * always `start` if the servers have no volumes.
   */
  readonly recovery: Recovery;
}

const SNAPSHOTS = ['3600 1', '300 100', '60 10000'];

/** The YAML form of `Persistence`, as written in a topology file. */
type PersistenceFields = PersistenceOptions;

const claimMetadata = textsByName('{ backup: daily }');
const retentionPolicy = choice('Retain', 'Delete');

const persistenceFields = mapping<PersistenceFields>(
  {
    appendOnly: mapping<AppendOnlyOptions>({ fsync: choice('everysec', 'always') }, 'appendOnly: { fsync: always }'),
    size: size('8Gi'),
    storageClass: text('fast'),
    snapshots: mapping<SnapshotOptions>({ save: listOf(text('"900 1"')) }, 'snapshots: { save: ["900 1"] }'),
    claim: mapping<ClaimOptions>(
      { labels: claimMetadata, annotations: claimMetadata },
      'claim: { labels: { backup: daily } }',
    ),
    retention: mapping<ClaimRetention>(
      { whenDeleted: retentionPolicy, whenScaled: retentionPolicy },
      'retention: { whenDeleted: Retain }',
    ),
  },
  'persistence: { size: 8Gi }',
);

export const persistenceKeys: EntriesOf<PersistenceProps> = {
  persistence: either({ none: Persistence.none() }, mapped(persistenceFields, Persistence.of)),
};

export function resolvePersistence(
  props: PersistenceProps & MemberProps,
  { profile }: ProfileSettings,
  { memory }: ResourceSettings,
): PersistenceSettings {
  const byProfile = profile.values.fsync;
  const persistence = props.persistence ?? (byProfile === 'none' ? Persistence.none() : Persistence.appendOnly());
  const { recovery } = profile.values;
  if (!persistence.hasVolumes) {
    // Without volumes, lost data cannot come back, so the topology starts empty instead of staying down.
    return { fsync: 'none', save: [], recovery: { ...recovery, whenEmpty: 'start' } };
  }
  const { size, storageClass, appendOnly, snapshots, claim = {}, retention } = persistence.props;
  const separate = props.sentinels?.separate;
  const common = { labels: claim.labels, annotations: claim.annotations, retention };
  return {
    storage: { size: size ?? defaultVolume(memory), storageClass, ...common },
    sentinelStorage: separate && {
      size: separate.size ?? Size.mebibytes(100),
      storageClass: separate.storageClass,
      ...common,
    },
    fsync: appendOnly ? (appendOnly.fsync ?? (byProfile === 'none' ? 'everysec' : byProfile)) : 'none',
    save: snapshots ? (snapshots.save ?? SNAPSHOTS) : [],
    recovery,
  };
}

/**
 * Returns the default volume size, which has room for five files of the size of `maxmemory`. An AOF rewrite needs three:
 * the old base file, the writes appended since, and the new base file. A kept copy of old data needs two more.
 */
function defaultVolume(memory: Size): Size {
  return Size.gibibytes(Math.max(8, Math.ceil((4 * bytes(memory)) / 2 ** 30)));
}

export function* persistenceRules(
  settings: PersistenceSettings & ResourceSettings,
  props: PersistenceProps & MemberProps,
): Generator<Violation> {
  const { storageClass, claim = {}, snapshots } = props.persistence?.props ?? {};
  if (props.stopped && props.persistence?.props?.retention?.whenScaled === 'Delete') {
    yield {
      path: ['stopped'],
      message:
        "'stopped' must not be set while 'persistence.retention.whenScaled' is Delete. Set that key to Retain. Otherwise, Kubernetes deletes all volumes when the servers stop.",
    };
  }
  if (settings.storage) {
    // During an AOF rewrite, the volume must hold three things of about the size of the data: the old base file, the
    // writes appended since, and the new base file. With the default memory budget, the data takes up to about two
    // thirds of the memory, so the volume needs twice the memory.
    const why =
      settings.fsync === 'none'
        ? "While a snapshot is written, the old and the new file together need up to twice 'memory'."
        : "A rewrite of the append-only file needs disk space of up to twice 'memory'.";
    yield* atLeast(['persistence', 'size'], settings.storage.size, 2 * bytes(settings.memory), why);
  }
  if (settings.sentinelStorage) {
    yield* atLeast(
      ['sentinels', 'separate', 'size'],
      settings.sentinelStorage.size,
      16 * MIB,
      "Sentinel's state file is small, but the file system itself also needs space.",
    );
  }
  for (const [index, save] of (snapshots?.save ?? []).entries()) {
    if (/^[1-9]\d{0,8} [1-9]\d{0,8}$/.test(save)) continue;
    yield violation(
      ['persistence', 'snapshots', 'save', index],
      "'save' must be a number of seconds and a number of changes, each at least 1",
      save,
      'Write it as "900 1".',
    );
  }
  if (snapshots?.save?.length === 0) {
    yield {
      path: ['persistence', 'snapshots', 'save'],
      message:
        "'save' must contain at least one rule. Remove it to use the Redis defaults, or remove 'snapshots'. Without a rule, no snapshots are taken.",
    };
  }
  yield* classRules(storageClass, ['persistence', 'storageClass']);
  yield* classRules(props.sentinels?.separate?.storageClass, ['sentinels', 'separate', 'storageClass']);
  yield* labelRules(['persistence', 'claim', 'labels'], claim.labels ?? {});
  yield* annotationRules(['persistence', 'claim', 'annotations'], claim.annotations ?? {});
}

function* classRules(name: string | undefined, path: string[]): Generator<Violation> {
  if (name === undefined || isDnsSubdomain(name)) return;
  yield violation(
    path,
    "'storageClass' must be the name of a StorageClass",
    name,
    "Remove it to use the cluster's default.",
  );
}
