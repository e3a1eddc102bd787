import type { TopologySettings } from '../../constructs/topology/settings.js';
import type { TopologyDraft } from './draft.js';
import type { SourceFormatId } from './ids.js';
import { durationText, type RuleTable } from './rules.js';

/** The pods that a Service routes to: the master, the replicas, the Sentinels, or servers of any role. */
export type ServiceTarget = 'master' | 'read' | 'sentinel' | 'server';

/** A source format that can be converted: a Helm chart or an operator. */
export interface SourceFormat {
  /** The value of `--from`. */
  readonly id: SourceFormatId;
  /** A description of the format that completes the sentence "Converted from …". */
  readonly title: string;
  /** The conversion rule for each key of the input file. */
  readonly table: RuleTable;
  /** The keys that identify a file as being in this format. For an operator, the kinds of its custom resources. */
  readonly signatureKeys: readonly string[];
  /**
   * The top-level keys to convert first, in order of precedence. If two sections set the same value, the earlier one
   * wins, so start with the section that the chart itself prefers.
   */
  readonly order: readonly string[];
  /**
   * The chart's default values by key. An input value that equals the chart's default is not converted, because the
   * user probably did not choose it. Users often start from a copy of the chart's whole values file.
   */
  readonly defaults: Readonly<Record<string, unknown>>;
  /** The sections that have no effect unless their `enabled` key is true. */
  readonly offByDefault: readonly string[];
  /** Whether Sentinel is optional in the chart, and must be enabled in its values. @default false */
  readonly sentinelsAreOptional?: boolean;
  /** The Secret key under which the chart or operator stores the password by default, such as `redis-password`. */
  readonly secretKey: string;
  /**
   * Returns the name of the old installation's password Secret.
   * @param objects the name prefix of the installation's Kubernetes objects, such as `shop-redis`
   * @default - the Secret is named `objects`, without a suffix
   */
  secret?(objects: string): string;
  /**
   * Applies the defaults of the chart or operator, and resolves settings that depend on several keys. Runs after all
   * keys have been read.
   */
  prepare(draft: TopologyDraft): void;
  /**
   * Returns one note for each default that differs between the topology and the chart or operator. Settings that the
   * input file sets explicitly are skipped.
   */
  differences(draft: TopologyDraft, ours: TopologySettings): readonly string[];
  /** Returns the name prefix of a release's Kubernetes objects, such as `shop-redis` for the release `shop`. */
  objects(release: string): string;
  /**
   * Returns the Services of the old installation, and the pods that each Service routes to.
   * @param objects the name prefix that `objects()` returns
   * @param sentinels the name of the Sentinels' custom resource, if it is separate from the servers' resource
   */
  services(objects: string, sentinels?: string): readonly { readonly old: string; readonly routesTo: ServiceTarget }[];
  /**
   * Returns the name of the Service through which a migration (`migrateFrom`) reaches the old servers and Sentinels. If
   * possible, return a Service that applications do not use, because `cutover` may point theirs at the new topology.
   * @default - the Service that applications use
   */
  headless?(objects: string): string;
}

/**
 * Returns a note that compares the topology's default memory limit with that of the chart or operator. Returns an empty
 * list if the input file set a limit.
 * @param before the end of the note, such as "the chart set no limit"
 */
export function memoryDifference(draft: TopologyDraft, { memory }: TopologySettings, before: string): string[] {
  return draft.unlessSet('memory', `the memory limit of a server is ${memory.asString()} (\`memory\`); ${before}`);
}

/**
 * Returns a note that compares the topology's default `failover.downAfter` with that of the chart or operator. Returns
 * an empty list if the input file set a value.
 * @param before the end of the note, such as "the chart waited 60s"
 */
export function downAfterDifference(draft: TopologyDraft, { downAfter }: TopologySettings, before: string): string[] {
  const timeout = durationText(downAfter.toMilliseconds());
  return draft.unlessSet(
    'failover.downAfter',
    `failover starts when the master has not replied for ${timeout}; ${before}`,
  );
}
