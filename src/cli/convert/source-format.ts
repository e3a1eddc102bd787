import type { TopologySettings } from '../../constructs/topology/settings.js';
import type { TopologyDraft } from './draft.js';
import type { SourceFormatId } from './ids.js';
import { type RuleTable, timeOf } from './rules.js';

/** The pods that a Service routes to: the master, the replicas, the Sentinels, or servers of any role. */
export type ServiceTarget = 'master' | 'read' | 'sentinel' | 'server';

/** A source format that can be converted: a Helm chart or an operator. */
export interface SourceFormat {
  /** The value of `--from`. */
  readonly id: SourceFormatId;
  /** A description that completes the sentence "Made from …". */
  readonly title: string;
  /** The conversion rule for each source key. */
  readonly table: RuleTable;
  /** The keys, or an operator's resource kinds, by which the format is detected. */
  readonly marks: readonly string[];
  /**
   * The top-level keys to convert first, in order of precedence. If two sections conflict, the one that the chart
   * itself uses should win.
   */
  readonly order: readonly string[];
  /**
   * The chart's default values by key. Users often copy the whole values file, so a value that equals its default is
   * not treated as a choice and is not converted.
   */
  readonly defaults: Readonly<Record<string, unknown>>;
  /** The sections that have no effect unless their `enabled` key is true. */
  readonly offByDefault: readonly string[];
  /** Whether the chart runs Sentinels only if the values enable them. @default false */
  readonly sentinelsAreOptional?: boolean;
  /** The default key of the password in the source's Secret. */
  readonly secretKey: string;
  /** The name of that Secret, from the name of the chart's objects. @default - the same name */
  secret?(objects: string): string;
  /**
   * Applies the source's defaults and resolves settings that depend on several keys. Runs after all keys have been
   * read.
   */
  prepare(draft: TopologyDraft): void;
  /** Describes how the topology's defaults differ from the source's, for settings that the source file does not set. */
  differences(draft: TopologyDraft, ours: TopologySettings): readonly string[];
  /** The base name of the Kubernetes objects of a release. */
  objects(release: string): string;
  /**
   * The source's Services and the pods that each one routes to.
   * @param objects the base name of the source's objects
   * @param sentinels the name of the Sentinels' custom resource, if they have their own
   */
  services(objects: string, sentinels?: string): readonly { readonly old: string; readonly leads: ServiceTarget }[];
  /**
   * The name of the Service through which the mover reaches the source's servers and Sentinels. Applications must not
   * use it, so that their Service can be switched to the topology. @default - the Service that applications use
   */
  headless?(objects: string): string;
}

/** Reports the default `memory` if the foreign file set none. @param before the behavior of the chart or operator */
export function memoryDifference(draft: TopologyDraft, { memory }: TopologySettings, before: string): string[] {
  return draft.unlessSet('memory', `the memory limit of a server is ${memory.asString()} (\`memory\`); ${before}`);
}

/** Reports the default `downAfter` if the foreign file set none. @param before the behavior of the chart or operator */
export function downAfterDifference(draft: TopologyDraft, { downAfter }: TopologySettings, before: string): string[] {
  const silence = timeOf(downAfter.toMilliseconds());
  return draft.unlessSet(
    'failover.downAfter',
    `failover starts when the master has not replied for ${silence}; ${before}`,
  );
}
