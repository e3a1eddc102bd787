import { nearest } from '../../constructs/schema/nearest.js';
import { isMapping } from '../../constructs/schema/value-kind.js';
import type { TopologySettings } from '../../constructs/topology/settings.js';
import type { SourceFormatId } from '../commands/source-formats.js';
import type { TopologyDraft } from './draft.js';
import { durationText, type RuleTable } from './rules.js';

/** The pods that a Service routes to: the master, the replicas, the Sentinels, or servers of any role. */
export type ServiceTarget = 'master' | 'read' | 'sentinel' | 'server';

/** The login for the Sentinels of the old installation. `password` is false if they require none. */
export interface SentinelLogin {
  readonly user?: string;
  readonly password: false | { readonly name: string; readonly key: string };
}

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
   * The top-level keys that `table` lists although the chart does not have them.
   * @default - none
   */
  readonly ignoredKeys?: readonly string[];
  /** Matches the repository of the only images that the chart can run. @default - it can run any image */
  readonly ownImages?: RegExp;
  /**
   * The top-level keys to convert first, in order of precedence. If two sections set the same value, the earlier one
   * wins, so start with the section that the chart itself prefers.
   */
  readonly order?: readonly string[];
  /**
   * The chart's default values by key. An input value that equals the chart's default is not converted, because the
   * user probably did not choose it. Users often start from a copy of the chart's whole values file.
   */
  readonly defaults?: Readonly<Record<string, unknown>>;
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
   * Returns the login that the old installation's Sentinels require instead of the servers' login, if any. It is not
   * called if the Sentinels have no password, or if the input file has set `auth.sentinels.secret`.
   * @param objects the name prefix of the installation's Kubernetes objects
   */
  sentinelLogin?(draft: TopologyDraft, objects: string): SentinelLogin | undefined;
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
  /** The name of the chart, which is part of its objects' names. @default - the format is an operator's */
  readonly chart?: string;
  /**
   * Returns the Services of the old installation, and the pods that each Service routes to.
   * @param objects the name prefix of the installation's Kubernetes objects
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

const UNKNOWN =
  'no equivalent is known; check what the key does in the chart, and look for a setting with `cdk8s-redis-sentinel explain`';

const CHART_DEFAULT = "unchanged from the chart's default, so not converted; the topology's default applies";

/**
 * Applies the source format's conversion rules to all values. Each non-empty key is recorded in the draft as converted
 * or not converted.
 * @returns the paths of all non-empty leaf keys
 */
export function walk(values: Readonly<Record<string, unknown>>, format: SourceFormat, draft: TopologyDraft): string[] {
  const leaves: string[] = [];
  const { defaults = {}, order = [] } = format;
  const hasRulesBelow = (key: string) => Object.keys(format.table).some((path) => path.startsWith(`${key}.`));
  const isDefault = (value: unknown, key: string) =>
    Object.hasOwn(defaults, key) && String(defaults[key]) === String(value);
  const convert = (rule: SourceFormat['table'][string], value: unknown, key: string) => {
    leaves.push(...leavesOf(value, key));
    let chosen = value;
    if (isMapping(value)) {
      const others: [string, unknown][] = [];
      for (const [name, one] of Object.entries(value)) {
        if (isDefault(one, `${key}.${name}`)) draft.refuse(`${key}.${name}`, CHART_DEFAULT);
        else others.push([name, one]);
      }
      if (others.length === 0) return;
      chosen = Object.fromEntries(others);
    }
    const reason = rule(draft, chosen, key);
    if (reason === undefined) draft.markConverted(key);
    else draft.refuse(key, reason);
  };
  const visit = (value: unknown, path: readonly string[], off?: string): void => {
    const key = path.join('.');
    const rule = Object.hasOwn(format.table, key) ? format.table[key] : undefined;
    if (isEmpty(value)) return;
    const isOn = off === undefined;
    if (isOn && isDefault(value, key)) {
      draft.refuse(key, CHART_DEFAULT);
      leaves.push(key);
    } else if (isOn && rule !== undefined) {
      convert(rule, value, key);
    } else if (!isMapping(value) || (isOn && !hasRulesBelow(key) && path.length > 0)) {
      draft.refuse(key, off ?? unknownKeyReason(path, format));
      leaves.push(...leavesOf(value, key));
    } else {
      visitEntries(value, path, off);
    }
  };
  const visitEntries = (value: Readonly<Record<string, unknown>>, path: readonly string[], off?: string) => {
    const switched = off ?? disabledReason(value, path.join('.'), format);
    for (const [name, one] of inOrder(value, path.length === 0 ? order : [])) {
      // The keys of a disabled section are not converted, except for the `enabled` key itself.
      visit(one, [...path, name], name === 'enabled' ? off : switched);
    }
  };
  visit(values, []);
  return leaves;
}

/**
 * Sorts the entries of a mapping for conversion: first the keys in `order`, then the rest, and `global` last. In a
 * conflict, the key that is converted first wins, so specific keys override `global`.
 */
function inOrder(value: Readonly<Record<string, unknown>>, order: readonly string[]): [string, unknown][] {
  const rank = (name: string) =>
    name === 'global' ? order.length + 1 : order.includes(name) ? order.indexOf(name) : order.length;
  return Object.entries(value).sort(([one], [other]) => rank(one) - rank(other));
}

/** If a section of the values is disabled, returns a message that explains why. Otherwise returns undefined. */
function disabledReason(
  value: Readonly<Record<string, unknown>>,
  key: string,
  { offByDefault }: SourceFormat,
): string | undefined {
  // Ignore a top-level `enabled`. It is only a parent chart's switch for including this chart.
  if (key === '') return undefined;
  const { enabled } = value;
  const isOff = enabled === false || enabled === 'false';
  if (!isOff && !(enabled === undefined && offByDefault.includes(key))) return undefined;
  return `\`${key}.enabled\` is ${isOff ? 'false' : 'not true'}, so the key had no effect`;
}

function unknownKeyReason(path: readonly string[], { table }: SourceFormat): string {
  const parent = path.slice(0, -1);
  const siblings = Object.keys(table).flatMap((key) => {
    const parts = key.split('.');
    return parent.every((part, depth) => parts[depth] === part) ? [parts[parent.length] ?? ''] : [];
  });
  const suggestion = nearest(
    path.at(-1) ?? '',
    [...new Set(siblings)].filter((key) => key !== ''),
  );
  return suggestion === undefined
    ? UNKNOWN
    : `did you mean '${suggestion}'? If so, the misspelled key had no effect; correct it and convert again`;
}

/** Whether a value is null, an empty string, or a collection of only empty values. */
function isEmpty(value: unknown): boolean {
  if (value === null || value === undefined || value === '') return true;
  return typeof value === 'object' && Object.values(value).every(isEmpty);
}

function leavesOf(value: unknown, key: string): string[] {
  if (!isMapping(value)) return isEmpty(value) ? [] : [key];
  return Object.entries(value).flatMap(([name, one]) => leavesOf(one, key === '' ? name : `${key}.${name}`));
}
