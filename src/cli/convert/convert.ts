import { stringify } from 'yaml';
import { ReadContext } from '../../constructs/schema/read-context.js';
import { isMapping } from '../../constructs/schema/value-kind.js';
import { tlsSecretOf } from '../../constructs/tls/tls.js';
import { aclPropsOf } from '../../constructs/topology/members.js';
import { GROUPS, type NamedProps, topologyKeys } from '../../constructs/topology/props.js';
import { Topology, type TopologySettings } from '../../constructs/topology/settings.js';
import { clientLabels, objectNames } from '../../contract/names.js';
import { listed } from '../shared/phrases.js';
import { escapeControls, wrapped } from '../shared/terminal.js';
import { type KeyPath, TopologyDraft } from './draft.js';
import { formatOf, keepProtections } from './protections.js';
import { shape } from './shape.js';
import { fullnameOf, type SourceFile, sourceOf } from './source.js';
import { type SentinelLogin, type ServiceTarget, walk } from './source-format.js';

/** Keys of the input file that were not converted, all for the same reason. */
export interface UnconvertedKeys {
  readonly keys: readonly string[];
  /** The reason why the keys were not converted, and the recommended alternative. */
  readonly reason: string;
}

/** A Service of the old installation, and the topology's Service that applications must use instead. */
export interface ServiceReplacement {
  readonly old: string;
  /** The new address. Undefined if the topology has no equivalent Service. */
  readonly now?: string;
  /** The advice to show if there is no new address. */
  readonly hint?: string;
}

/** The result of converting a chart's values or an operator's custom resources. */
export interface Conversion {
  /** A description of the source format. */
  readonly from: string;
  /** The keys and values of the topology file. */
  readonly topology: Readonly<Record<string, unknown>>;
  /** Sentences that describe how the topology's defaults differ from those of the chart or operator. */
  readonly differences: readonly string[];
  /**
   * Maps each converted key of the input file to the topology key that it set. The value is an empty string if the
   * input key has no direct equivalent.
   */
  readonly taken: Readonly<Record<string, string>>;
  readonly notTaken: readonly UnconvertedKeys[];
  /** Shell commands that copy the password into the topology's Secret. Empty if none are needed. */
  readonly secret: readonly string[];
  readonly addresses: readonly ServiceReplacement[];
  /** The `migrateFrom` line that the user can add to the topology file to copy the data from the old installation. */
  readonly migrateFrom: string;
  /** The label that a client pod needs to pass the topology's NetworkPolicy, as `key: "value"`. */
  readonly clientLabel: string;
  /** The mistakes in the input file that did not prevent the conversion. */
  readonly warnings: readonly string[];
  /** The text of the topology file. */
  readonly text: string;
}

/**
 * Converts a Helm chart's values or an operator's custom resources to a topology file. The result is always a valid
 * topology, and every key of the input file is either converted or listed in `notTaken` with a reason.
 *
 * @param name the name of the topology
 * @throws if the text is not YAML or its format or section cannot be detected
 */
export function convert(text: string, name: string, from?: string, section?: string): Conversion {
  const warnings: string[] = [];
  const source = sourceOf(text, warnings, { from, section });
  const old = fullnameOf(source);
  const draft = new TopologyDraft();
  // This profile accepts every layout, so no setting is dropped because of the profile. See `chooseProfile()`.
  draft.setDefault('profile', 'async');
  if (source.namespace !== undefined) draft.setDefault('namespace', source.namespace);
  const leaves = walk(source.values, formatOf(source), draft);
  const plain = draft.get('$plainPassword');
  source.format.prepare(draft);
  keepProtections(draft, source);
  const hasPassword = draft.get('$auth') !== 'none' && !draft.get('$noPassword');
  const sentinelLogin = sentinelLoginOf(source, old, draft);
  shape(draft, source.format);
  const settings = finalize(draft, name);
  const isNamed = draft.get('auth.secret.name') !== undefined;
  if (typeof plain === 'string' && hasPassword && !isNamed) {
    draft.refuse(
      plain,
      'passwords in plain text are not copied; create a Secret with the commands that `convert` prints',
    );
  }
  const conversion = {
    from: source.format.title,
    topology: draft.topology(),
    differences: [
      ...draft.notes,
      ...source.format.differences(draft, settings),
      DATA_COMMANDS_ONLY,
      ...(aclPropsOf(settings).unsafeCommands?.includes('hexpire') ? [NO_FIELD_TTLS] : []),
      ...(settings.network.isClosed ? [`only pods with the label ${clientLabel(name)} may connect`] : []),
    ],
    taken: Object.fromEntries([...draft.taken].map(([key, place]) => [inFile(source, key), place])),
    notTaken: grouped(draft.notTaken, leaves, source),
    secret: hasPassword && !isNamed ? secretCommands(source, old, name, settings) : [],
    addresses: addresses(source, old, name, settings),
    migrateFrom: migrateFromLine(source, old, settings, hasPassword, draft.get('$sentinel') === true, sentinelLogin),
    clientLabel: clientLabel(name),
    warnings,
  };
  return { ...conversion, text: fileText(conversion, draft.comments) };
}

const DATA_COMMANDS_ONLY = 'the default user cannot send CONFIG or other administrative commands; `cdkrs cli` can';
const NO_FIELD_TTLS = 'HEXPIRE and other TTLs on hash fields are denied; see `allowHashFieldTtls`, or use Valkey';

function clientLabel(name: string): string {
  return Object.entries(clientLabels(name))
    .map(([key, value]) => `${key}: "${value}"`)
    .join();
}

/**
 * Returns the full path of a key in the input file. If the values belong to a subchart, the path starts with the
 * subchart's key.
 */
function inFile({ below }: SourceFile, key: string): string {
  return below === '' ? key : `${below}.${key}`;
}

/**
 * Groups the unconverted keys by reason. If all keys in a section have the same reason, the section is listed instead
 * of its keys.
 */
function grouped(
  reasons: ReadonlyMap<string, string>,
  leaves: readonly string[],
  source: SourceFile,
): UnconvertedKeys[] {
  const groups = new Map<string, Set<string>>();
  const add = (key: string, reason: string) => groups.set(reason, (groups.get(reason) ?? new Set()).add(key));
  for (const [key, reason] of reasons) add(inFile(source, parentOf(key, leaves, reasons)), reason);
  for (const [key, reason] of source.others) add(key, reason);
  return [...groups].map(([reason, keys]) => ({ keys: [...keys], reason }));
}

function parentOf(key: string, leaves: readonly string[], reasons: ReadonlyMap<string, string>): string {
  let parent = key;
  for (let at = key.lastIndexOf('.'); at > 0; at = key.lastIndexOf('.', at - 1)) {
    const prefix = key.slice(0, at);
    const inside = leaves.filter((leaf) => leaf.startsWith(`${prefix}.`));
    const hasSameReason = (leaf: string) => {
      for (let end = leaf.length; end > prefix.length; end = leaf.lastIndexOf('.', end - 1)) {
        const found = reasons.get(leaf.slice(0, end));
        if (found !== undefined) return found === reasons.get(key);
      }
      return false;
    };
    if (inside.length < 2 || !inside.every(hasSameReason)) break;
    parent = prefix;
  }
  return parent;
}

/**
 * Returns shell commands that copy the password from the old release's Secret to the topology's own Secret. The
 * topology cannot keep using the old Secret, because uninstalling the release deletes it.
 */
function secretCommands({ format }: SourceFile, old: string, name: string, { namespace }: TopologySettings): string[] {
  const namespaceFlag = namespace === undefined ? '' : ` -n ${namespace}`;
  const key = format.secretKey;
  return [
    `kubectl get secret ${format.secret?.(old) ?? old}${namespaceFlag} -o go-template='{{index .data "${key}" | base64decode}}' |`,
    `  kubectl create secret generic ${objectNames(name).secret}${namespaceFlag} --from-file=password=/dev/stdin`,
  ];
}

function addresses(
  { format, sentinels }: SourceFile,
  old: string,
  name: string,
  { access }: TopologySettings,
): ServiceReplacement[] {
  const names = objectNames(name);
  const now: Record<ServiceTarget, Omit<ServiceReplacement, 'old'>> = {
    master: access.master
      ? { now: `${names.master}:6379` }
      : { hint: "set 'access: { master: true }' to get this Service" },
    read: access.read ? { now: `${names.read}:6379` } : { hint: "set 'access: { read: true }' to get this Service" },
    sentinel: { now: `${names.sentinels}:26379` },
    server: { hint: 'not needed: clients get server addresses from the Sentinels' },
  };
  return format.services(old, sentinels).map((service) => ({ old: service.old, ...now[service.routesTo] }));
}

/** Returns the login for the old installation's Sentinels, or undefined if they accept that of its servers. */
function sentinelLoginOf({ format }: SourceFile, old: string, draft: TopologyDraft): SentinelLogin | undefined {
  if (draft.get('$sentinelAuth') === 'none') return { password: false };
  const name = draft.get<string>('auth.sentinels.secret.name');
  if (name === undefined) return format.sentinelLogin?.(draft, old);
  return { password: { name, key: draft.get<string>('auth.sentinels.secret.key') ?? 'password' } };
}

/** Builds the `migrateFrom` line that points to the old installation. */
function migrateFromLine(
  { format, sentinels }: SourceFile,
  old: string,
  { masterName, auth, tls }: TopologySettings,
  hasPassword: boolean,
  usesSentinels: boolean,
  sentinelLogin: SentinelLogin | undefined,
): string {
  const services = format.services(old, sentinels);
  const serviceFor = (to: ServiceTarget) => services.find(({ routesTo }) => routesTo === to)?.old;
  const sentinel = format.sentinelsAreOptional && !usesSentinels ? undefined : serviceFor('sentinel');
  const named = masterName === 'mymaster' ? '' : `, masterName: ${masterName}`;
  const login = Object.entries(sentinelLogin ?? {}).map(([key, value]) => `, ${key}: ${inline(value)}`);
  const headless = format.headless?.(old);
  const place =
    sentinel === undefined
      ? `server: ${headless ?? serviceFor('master')}`
      : `sentinels: { hosts: [${headless ?? sentinel}]${named}${login.join('')} }`;
  const { source } = auth;
  const isNamed = source.kind === 'secret' && source.name !== undefined;
  const [secret, key] = isNamed ? [source.name, source.key] : [format.secret?.(old) ?? old, format.secretKey];
  const password = hasPassword ? `, password: { name: ${secret}, key: ${key} }` : '';
  return `migrateFrom: { ${place}${password}${tls ? `, tls: ${inline(tlsSecretOf(old, tls))}` : ''} }`;
}

const ORDER = GROUPS.flatMap(({ keys }) => Object.keys(keys));

/** Sorts the top-level keys in the order of the configuration reference. */
function inOrder(topology: Readonly<Record<string, unknown>>): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(topology).sort(([one], [other]) => ORDER.indexOf(one) - ORDER.indexOf(other)),
  );
}

type ConversionFields = Omit<Conversion, 'text'>;

function fileText(conversion: ConversionFields, comments: ReadonlyMap<string, string>): string {
  const { from, topology, differences, notTaken } = conversion;
  const lines = topologyLines(inOrder(topology), comments);
  return [
    ...commented(`Converted from ${from}.`),
    ...(differences.length > 0 ? ['# Defaults that differ:'] : []),
    ...differences.flatMap((line) => commented(`- ${line}`, '  ')),
    ...lines,
    ...(notTaken.length > 0 ? ['', '# Not converted:'] : []),
    ...notTaken.flatMap(({ keys, reason }) => commented(`- ${keys.join(', ')}: ${reason}`, '  ')),
    '',
  ].join('\n');
}

/** How many times `finalize` may validate the draft and drop invalid values. The limit prevents an endless loop. */
const MAX_ROUNDS = 100;

/**
 * Makes the draft a valid, minimal topology. Values that fail validation are dropped and reported with the validation
 * message. Values that equal the defaults are then removed.
 */
function finalize(draft: TopologyDraft, name: string): TopologySettings {
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const { settings, errors } = validate(draft.topology(), name);
    if (settings) return withoutDefaults(draft, name, chooseProfile(draft, name, settings));
    for (const { path, message } of errors) {
      if (path[0] === 'name') throw new Error(message);
      const keyPath = nearest(draft, path);
      if (keyPath === undefined) continue;
      draft.drop(keyPath, `not valid in a topology: ${message}`);
      // Keep a feature enabled if its last setting was dropped.
      const [feature, value] = Object.entries(FEATURES).find(([one]) => keyPath.startsWith(`${one}.`)) ?? [];
      if (feature !== undefined && !draft.paths.some((one) => one.startsWith(feature)))
        draft.setDefault(feature, value);
    }
  }
  throw new Error('The values could not be converted to a valid topology. This is a bug in the converter.');
}

/**
 * Changes the profile from `async` to `durable`, unless that conflicts with a converted setting. A comment in the file
 * explains the choice. Returns the settings with the chosen profile.
 */
function chooseProfile(draft: TopologyDraft, name: string, withAsync: TopologySettings): TopologySettings {
  const { settings, errors } = validate({ ...draft.topology(), profile: 'durable' }, name);
  const evicts = withAsync.maxmemoryPolicy !== 'noeviction';
  if (settings && !evicts) {
    const why =
      'No acknowledged write is lost, but a write now waits for a disk and a replica. `async` replies without waiting, as the old installation did.';
    draft.adjust('profile', 'durable', why);
    return settings;
  }
  const keys = new Set([...errors.map(({ path }) => String(path[0])), ...(evicts ? ['maxmemoryPolicy'] : [])]);
  const conflicts = listed([...keys].map((key) => `\`${key}\``));
  const why = `As in the old installation, a failover can lose acknowledged writes. \`durable\` loses none, but does not fit the converted ${conflicts}.`;
  draft.adjust('profile', 'async', why);
  return withAsync;
}

/** The topology keys that turn a feature on, each with its value without settings. */
const FEATURES = { 'access.master': true, 'access.read': true, 'metrics.rules': true, 'tls.secret': {} };

interface Validation {
  readonly settings?: TopologySettings;
  readonly errors: readonly { readonly path: readonly PropertyKey[]; readonly message: string }[];
}

function validate(topology: object, name: string): Validation {
  const context = ReadContext.begin();
  const props = { ...topologyKeys.read(topology, context), name } as NamedProps;
  if (context.errors.length > 0) {
    return { errors: context.errors.map(({ path, message }) => ({ path, message: `'${path.join('.')}' ${message}` })) };
  }
  const { settings, violations = [] } = Topology.resolve(props);
  return { settings, errors: violations };
}

/** Returns the draft's key that best matches the path of a validation error. Falls back to the draft's last key. */
function nearest(draft: TopologyDraft, path: readonly PropertyKey[]): KeyPath | undefined {
  for (let length = path.length; length > 0; length--) {
    const part = path.slice(0, length).join('.');
    const found =
      draft.paths.find((keyPath) => keyPath === part) ?? draft.paths.find((keyPath) => keyPath.startsWith(`${part}.`));
    if (found !== undefined) return found;
  }
  return draft.paths.at(-1);
}

function withoutDefaults(draft: TopologyDraft, name: string, settings: TopologySettings): TopologySettings {
  const whole = JSON.stringify(settings);
  for (const keyPath of draft.paths.filter((one) => one !== 'profile').reverse()) {
    const { settings: without } = validate(draft.topology(keyPath), name);
    if (without && JSON.stringify(without) === whole) draft.drop(keyPath);
  }
  return settings;
}

const WIDTH = 110;

/**
 * Formats a topology as YAML. A value is written in flow style if it fits on one line, and in block style otherwise.
 * @param comments the comments to put above top-level keys
 */
function topologyLines(
  topology: Readonly<Record<string, unknown>>,
  comments: ReadonlyMap<string, string>,
  indent = '',
): string[] {
  return Object.entries(topology).flatMap(([key, value]) => {
    const comment = comments.get(key);
    const line = `${indent}${inline(key)}: ${inline(value)}`;
    const lines =
      line.length <= WIDTH
        ? [line]
        : isMapping(value)
          ? [`${indent}${inline(key)}:`, ...topologyLines(value, new Map(), `${indent}  `)]
          : [`${indent}${inline(key)}:`, ...block(value, `${indent}  `)];
    return [...(comment === undefined ? [] : commented(comment)), ...lines];
  });
}

function inline(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inline).join(', ')}]`;
  if (isMapping(value)) {
    const entries = Object.entries(value).map(([key, one]) => `${inline(key)}: ${inline(one)}`);
    return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
  }
  // Quote strings with characters that are special in flow style, such as commas and braces.
  return typeof value === 'string' && /^[\w./@-][\w./@ -]*$/.test(value)
    ? stringify(value, { lineWidth: 0 }).trimEnd()
    : JSON.stringify(value);
}

function block(value: unknown, indent: string): string[] {
  return stringify(value, { lineWidth: 0 })
    .trimEnd()
    .split('\n')
    .map((line) => `${indent}${line}`);
}

/** Wraps text into YAML comment lines. `hanging` indents all lines after the first. */
function commented(text: string, hanging = ''): string[] {
  // Escape line breaks, which would end the YAML comment. The text can contain values from the input file.
  return wrapped(escapeControls(text), WIDTH - 2, hanging).map((line) => `# ${line}`.trimEnd());
}
