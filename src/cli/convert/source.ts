import { nearest } from '../../constructs/schema/nearest.js';
import { isMapping } from '../../constructs/schema/value-kind.js';
import type { SourceFormatId } from '../commands/source-formats.js';
import { BITNAMI_REDIS, BITNAMI_VALKEY } from './bitnami.js';
import { parseDocuments } from './documents.js';
import { OT_OPERATOR, SPOTAHOME_OPERATOR } from './operators.js';
import { ARGO_CD, REDIS_HA } from './redis-ha.js';
import type { SourceFormat } from './source-format.js';
import { VALKEY } from './valkey.js';

type Values = Readonly<Record<string, unknown>>;

export const SOURCE_FORMATS: readonly SourceFormat[] = [
  BITNAMI_REDIS,
  BITNAMI_VALKEY,
  VALKEY,
  REDIS_HA,
  ARGO_CD,
  SPOTAHOME_OPERATOR,
  OT_OPERATOR,
];

/** A parsed input file and its detected format. */
export interface SourceFile {
  readonly format: SourceFormat;
  readonly values: Values;
  /** The dotted path of the Redis subchart's section in a parent chart's values. Empty if there is no parent chart. */
  readonly below: string;
  /** The name of the Helm release or custom resource, if the file contains it. */
  readonly release?: string;
  /** The name of the Opstree operator's `RedisSentinel` resource, if the file contains one. */
  readonly sentinels?: string;
  readonly namespace?: string;
  /** The other objects and keys in the file, such as a parent chart's keys, each with the reason for skipping it. */
  readonly others: ReadonlyMap<string, string>;
  /** Whether the format is only the most likely one, because neither a key nor the user has identified it. */
  readonly isGuess?: boolean;
  /** Whether the chart gets more values: from a parent chart's defaults, or from a release's other files or objects. */
  readonly isPartial?: boolean;
}

/** The user's answers to what cannot be detected. */
export interface SourceOptions {
  /** The ID of the source format. @default - detected */
  readonly from?: string;
  /** The dotted path of the section with the values, or `.` for the top level. @default - detected */
  readonly section?: string;
}

/**
 * Parses an input file and detects its format.
 * @param warnings receives a message for each repeated key
 * @throws if the text is not YAML, the format is unknown or ambiguous, or the file describes a Redis Cluster or several
 *   installations
 */
export function sourceOf(text: string, warnings: string[], options: SourceOptions = {}): SourceFile {
  const objects = parseDocuments(text, warnings).filter(isMapping);
  const items = objects.flatMap((one) => (Array.isArray(one.items) && one.kind ? one.items.filter(isMapping) : [one]));
  const source = fromOperator(items) ?? fromRelease(items, warnings, options) ?? fromValues(items, options);
  return { ...source, release: validName(source.release), sentinels: validName(source.sentinels) };
}

/** Returns the name prefix of the old installation's objects, as the `fullname` template of each chart computes it. */
export function fullnameOf({ format, values, release = 'RELEASE' }: SourceFile): string {
  if (format.chart === undefined) return release;
  const chart = validName(values.nameOverride) ?? format.chart;
  const name = validName(values.fullnameOverride) ?? (release.includes(chart) ? release : `${release}-${chart}`);
  return name.slice(0, MAX_NAME_LENGTH).replace(/-$/, '');
}

const MAX_NAME_LENGTH = 63;

/**
 * Returns `name` if it is a valid Kubernetes name, and undefined otherwise. Names end up in shell commands and YAML
 * that the user pastes, so they must not contain special characters.
 */
function validName(name: unknown): string | undefined {
  return typeof name === 'string' && /^[a-z0-9][-a-z0-9.]*$/.test(name) ? name : undefined;
}

const NO_CLUSTER =
  'A Redis Cluster cannot be converted. It shards data across several masters, and a topology has only one.';

const OPERATORS = [SPOTAHOME_OPERATOR, OT_OPERATOR];

function fromOperator(objects: readonly Values[]): SourceFile | undefined {
  if (objects.some(({ kind }) => kind === 'RedisCluster')) throw new Error(NO_CLUSTER);
  const format = OPERATORS.find(({ signatureKeys }) =>
    objects.some(
      ({ kind, apiVersion }) => signatureKeys.includes(String(kind)) && /spotahome|opstree/.test(String(apiVersion)),
    ),
  );
  if (!format) return undefined;
  const found: Record<string, Values> = {};
  const others = new Map<string, string>();
  for (const object of objects) {
    const kind = String(object.kind);
    if (!format.signatureKeys.includes(kind))
      others.set(nameOf(object), 'this object does not need to be converted, and can stay as it is');
    else if (found[kind]) throw multipleObjectsError(kind, objects);
    else found[kind] = withConfigMap(object, objects);
  }
  const { RedisSentinel: sentinels, ...servers } = found;
  const [main = sentinels] = Object.values(servers);
  return {
    format,
    values: found,
    below: '',
    release: metadata(main).name,
    sentinels: metadata(sentinels).name,
    others,
  };
}

/**
 * Inlines the redis.conf directives of an Opstree resource. Its `additionalRedisConfig` field names a ConfigMap. If
 * that ConfigMap is among `objects`, the name is replaced with the ConfigMap's directives.
 */
function withConfigMap(object: Values, objects: readonly Values[]): Values {
  const { spec } = object;
  if (!isMapping(spec) || !isMapping(spec.redisConfig)) return object;
  const name = spec.redisConfig.additionalRedisConfig;
  const map = objects.find((one) => one.kind === 'ConfigMap' && metadata(one).name === name);
  const text = isMapping(map?.data) ? Object.values(map.data).join('\n') : undefined;
  if (text === undefined) return object;
  return { ...object, spec: { ...spec, redisConfig: { ...spec.redisConfig, additionalRedisConfig: `${text}\n` } } };
}

/** Extracts the values from a Flux HelmRelease or an Argo CD Application. Returns undefined if the file has neither. */
function fromRelease(
  objects: readonly Values[],
  warnings: string[],
  { from, section }: SourceOptions,
): SourceFile | undefined {
  const releases = objects.filter(({ kind }) => kind === 'HelmRelease' || kind === 'Application');
  const [release] = releases;
  if (!release) return undefined;
  if (releases.length > 1) throw multipleObjectsError(String(release.kind), releases);
  const spec = isMapping(release.spec) ? release.spec : {};
  const values = valuesIn(spec, warnings);
  if (!values) throw new Error(`${nameOf(release)} has no inline values. Pass the file that contains the values.`);
  const likely = from ?? idOfChart(spec, values);
  const source = fromValues([values], { from: isFromBitnami(spec) ? likely : from, section }, likely);
  const others = new Map(source.others);
  others.set(nameOf(release), 'this object installs the old chart; delete it after the migration');
  for (const other of objects)
    if (other !== release)
      others.set(nameOf(other), 'this object does not need to be converted, and can stay as it is');
  const { name, namespace } = metadata(release);
  const releaseName = typeof spec.releaseName === 'string' ? spec.releaseName : name;
  return {
    ...source,
    release: releaseName,
    isPartial:
      source.isPartial ||
      /"(valuesFrom|valuesFiles|valueFiles|parameters|fileParameters)":\[[^\]]/.test(
        JSON.stringify({ ...spec, values: undefined }),
      ),
    namespace: release.kind === 'HelmRelease' ? namespace : undefined,
    others,
  };
}

const CHARTS: Readonly<Record<string, SourceFormatId>> = {
  redis: 'bitnami-redis',
  valkey: 'bitnami-valkey',
  'redis-ha': 'redis-ha',
};

function idOfChart({ chart, source }: Values, values: Values): SourceFormatId | undefined {
  const fluxChart = isMapping(chart) && isMapping(chart.spec) ? chart.spec.chart : undefined;
  const name = String(fluxChart ?? (isMapping(source) ? source.chart : ''));
  if (name === 'redis-cluster') throw new Error(NO_CLUSTER);
  // Bitnami's Valkey chart has the same name as the official Valkey chart.
  if (name === 'valkey' && signatureKeysIn(values, VALKEY) > 0) return VALKEY.id;
  return Object.hasOwn(CHARTS, name) ? CHARTS[name] : undefined;
}

/** Whether a release names Bitnami as the source of its chart. */
function isFromBitnami({ chart, source }: Values): boolean {
  return /bitnami/.test(JSON.stringify([chart, isMapping(source) && source.repoURL]));
}

function valuesIn(spec: Values, warnings: string[]): Values | undefined {
  if (isMapping(spec.values)) return spec.values;
  const sources = [spec.source, ...(Array.isArray(spec.sources) ? spec.sources : [])].filter(isMapping);
  const found = sources
    .map(({ helm }) => {
      if (!isMapping(helm)) return undefined;
      if (isMapping(helm.valuesObject)) return helm.valuesObject;
      return typeof helm.values === 'string' && parseDocuments(helm.values, warnings, 'text in helm.values')[0];
    })
    .filter(isMapping);
  if (found.length > 1)
    throw new Error("The Application has values for several charts. Pass only the Redis chart's values.");
  return found[0];
}

type Section = Pick<SourceFile, 'values' | 'below'>;
type Candidate = Section & { readonly format: SourceFormat; readonly score: number };

/** @param likely the format that a release's chart name suggests. Many publishers have a chart named `redis` or `valkey`. */
function fromValues(objects: readonly Values[], { from, section }: SourceOptions, likely = from): SourceFile {
  const [top = {}] = objects;
  if (objects.length > 1) throw new Error('The file contains several YAML documents. Pass only the values.');
  const formats = likely === undefined ? SOURCE_FORMATS : SOURCE_FORMATS.filter(({ id }) => id === likely);
  const sections = section === undefined ? sectionsOf(top) : [sectionAt(top, section)];
  const similar = sections
    .flatMap((one) => candidatesAt(one, top, formats))
    .filter(({ score }) => score >= 1 || likely !== undefined)
    .sort((a, b) => b.score - a.score);
  const [best, second] = similar.filter((one) => from !== undefined || foreignKeysIn(one).length === 0);
  if (!best || (best.score === second?.score && best.format !== second.format && best.below === second.below)) {
    throw undetectedError(similar);
  }
  const rivals = sections.filter((one) => isRival(one, best, top));
  if (rivals.length > 0) {
    const choices = [best, ...rivals].map(({ below }) => (below === '' ? '. (the top level)' : below));
    throw new Error(
      `Cannot detect which section has the values of Redis. Use --section with one of: ${choices.join(', ')}`,
    );
  }
  const others = new Map<string, string>();
  if (best.below !== '') {
    for (const key of keysOutside(top, best.below)) others.set(key, 'outside the section that was converted');
  }
  return {
    ...best,
    others,
    isPartial: best.below !== '' && best.format !== ARGO_CD,
    isGuess: from === undefined && !isIdentified(best) && likely !== REDIS_HA.id,
  };
}

/** Whether another section could hold the values instead of the best candidate's. */
function isRival(section: Section, best: Candidate, top: Values): boolean {
  if (section.below === best.below || best.format === ARGO_CD) return false;
  const candidates = candidatesAt(section, top, SOURCE_FORMATS).filter(({ score }) => score >= 1);
  if (section.below === '') return candidates.some(isIdentified);
  // A section called `redis` beside a chart's own keys suggests that these keys are a parent chart's.
  return candidates.length > 0 || (best.below === '' && !hasSection(best.format, section.below));
}

/** Whether a chart has such a section of its own, as redis-ha has `redis`. */
function hasSection({ table }: SourceFormat, below: string): boolean {
  return Object.keys(table).some((key) => `${key}.`.startsWith(`${below}.`));
}

/** Whether the values have a key, or are in a section, that only the candidate's chart has. */
function isIdentified({ format, values, below }: Candidate): boolean {
  const isDistinctive = (key: string) => !WIDESPREAD_KEYS.includes(key) && has(values, key.split('.'));
  return format.signatureKeys.some(isDistinctive) || (format.chart === 'redis-ha' && below.includes('redis-ha'));
}

/** The signature keys that the charts of other publishers have too, such as those of CloudPirates and groundhog2k. */
const WIDESPREAD_KEYS = [
  ...['architecture', 'replicas', 'extraConfig', 'valkeyConfig'],
  ...['metrics.enabled', 'sentinel.enabled', 'sentinel.config'],
  ...['auth.enabled', 'auth.sentinel', 'auth.password', 'auth.existingSecret'],
];

/**
 * Returns the keys which suggest that a candidate's values are for another chart. Returns none if a key or the image
 * identifies the candidate's chart, because a table does not list every key of its chart.
 */
function foreignKeysIn(candidate: Candidate): string[] {
  const { format, values } = candidate;
  const { table, offByDefault, ignoredKeys = [], ownImages } = format;
  const repository = isMapping(values.image) ? values.image.repository : undefined;
  const hasOwnImage = typeof repository === 'string' ? ownImages?.test(repository) : undefined;
  if (isIdentified(candidate) || hasOwnImage) return [];
  // A parent chart can set `enabled` and `global` for any chart.
  const known = ['enabled', 'global', ...Object.keys(table), ...offByDefault].map((key) => key.replace(/\..*/, ''));
  return [
    // A misspelled key is reported with the conversion.
    ...Object.keys(values).filter((key) => ignoredKeys.includes(key) || nearest(key, known) === undefined),
    ...(hasOwnImage === false ? ['image.repository'] : []),
  ];
}

/** The most keys that an error names. A copy of a whole values file has dozens. */
const MAX_LISTED_KEYS = 5;

function undetectedError(similar: readonly Candidate[]): Error {
  const known = SOURCE_FORMATS.map(({ id, title }) => `${id} (${title})`).join(', ');
  const [foreign = []] = similar.map(foreignKeysIn).sort((one, other) => one.length - other.length);
  if (foreign.length === 0) {
    return new Error(`Cannot detect which chart these values are for. Use --from with one of: ${known}`);
  }
  return new Error(
    `These values seem to be for an unknown chart, because they set ${foreign.slice(0, MAX_LISTED_KEYS).join(', ')}. ` +
      `Write the topology by hand, starting with the command init. If the chart is supported after all, use --from with one of: ${known}`,
  );
}

/** Returns the top level, and each enabled first- or second-level section whose name contains `redis` or `valkey`. */
function sectionsOf(top: Values): Section[] {
  const below = (values: Values, above: string): Section[] =>
    Object.entries(values).flatMap(([key, inner]) => {
      if (!isMapping(inner) || Object.keys(inner).length === 0) return [];
      if (/redis|valkey/i.test(key)) return [{ values: inner, below: `${above}${key}` }];
      return above === '' ? below(inner, `${key}.`) : [];
    });
  const nested = below(top, '');
  const enabled = nested.filter(({ values }) => values.enabled !== false);
  return [{ values: top, below: '' }, ...(enabled.length > 0 ? enabled : nested)];
}

function sectionAt(top: Values, section: string): Section {
  const path = section === '.' ? [] : section.split('.');
  const values = has(top, path) && path.reduce<unknown>((inner, key) => (inner as Values)[key], top);
  if (!isMapping(values))
    throw new Error(`The values have no section '${section}'. Pass its dotted path to --section.`);
  return { values, below: path.join('.') };
}

/** Top-level keys that identify the values of Argo CD's chart. */
const ARGO_KEYS = ['server', 'repoServer', 'controller', 'configs', 'applicationSet'];

/** Returns the keys of a parent chart's values that do not belong to the subchart. `below` is the subchart's path. */
function keysOutside(top: Values, below: string): string[] {
  const [first = '', ...rest] = below.split('.');
  const inside = rest.length === 0 ? [] : keysOutside(top[first] as Values, rest.join('.'));
  return [...inside.map((key) => `${first}.${key}`), ...Object.keys(top).filter((key) => key !== first)];
}

/** Keys that occur in the charts of other databases, and in parent charts. A top level with one is not Redis'. */
const OTHER_DATABASE_KEYS = ['auth.database', 'auth.username', 'auth.rootPassword', 'secondary', 'readReplicas'];

function candidatesAt(section: Section, top: Values, formats: readonly SourceFormat[]): Candidate[] {
  const { values, below } = section;
  if (below === '' && OTHER_DATABASE_KEYS.some((mark) => has(values, mark.split('.')))) return [];
  const isArgoCd = below === 'redis-ha' && ARGO_KEYS.some((one) => one in top);
  if (isArgoCd && formats.includes(ARGO_CD)) return [{ ...section, format: ARGO_CD, score: 100 }];
  return formats.map((format) => ({
    ...section,
    format,
    score: signatureKeysIn(values, format) + bonusScore(section, format),
  }));
}

function signatureKeysIn(values: Values, { signatureKeys }: SourceFormat): number {
  return signatureKeys.filter((mark) => has(values, mark.split('.'))).length;
}

/**
 * Returns extra points for a format's detection score, based on the names of the section and the image, and a few distinctive keys. Counting the
 * format's `signatureKeys` is not enough, because Bitnami's two charts and the official Valkey chart share many keys.
 */
function bonusScore({ values, below }: Section, format: SourceFormat): number {
  if (below.includes('redis-ha') && format === REDIS_HA) return 3;
  const isOfficialValkey = ['replica.enabled', 'auth.aclUsers'].some((key) => has(values, key.split('.')));
  if (isOfficialValkey && !has(values, ['architecture'])) return format === VALKEY ? 10 : 0;
  const repository = isMapping(values.image) ? String(values.image.repository) : '';
  if (/(^|\/)valkey\/valkey$/.test(repository) && format === VALKEY) return 2.5;
  if (/valkey/.test(repository)) return format === BITNAMI_VALKEY ? 2 : 0;
  if (/bitnami/.test(repository)) return format === BITNAMI_REDIS ? 2 : 0;
  return format === (/valkey/i.test(below) ? BITNAMI_VALKEY : BITNAMI_REDIS) ? 0.5 : 0;
}

function has(value: unknown, [key, ...rest]: readonly string[]): boolean {
  if (key === undefined) return true;
  return isMapping(value) && Object.hasOwn(value, key) && has(value[key], rest);
}

function metadata(object: Values | undefined): { name?: string; namespace?: string } {
  return isMapping(object?.metadata) ? object.metadata : {};
}

function nameOf(object: Values): string {
  return `${object.kind} ${metadata(object).name ?? ''}`.trim();
}

function multipleObjectsError(kind: string, objects: readonly Values[]): Error {
  const names = objects.filter((one) => one.kind === kind).map((one) => metadata(one).name);
  return new Error(
    `The file contains several ${kind} objects (${names.join(', ')}). Put each into its own file, because each becomes a topology.`,
  );
}
