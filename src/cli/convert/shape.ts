import { sizeText } from '../../constructs/schema/quantities.js';
import { MIN_MEMORY, maxmemoryBounds } from '../../constructs/server/memory-budget.js';
import { majority } from '../../constructs/topology/props/members.js';
import { isExposed } from '../../constructs/topology/props/plain-text.js';
import { Engine, type EngineKind, OLDEST_VERSION } from '../../contract/engine/engine.js';
import { isAtLeast } from '../../contract/versions/version.js';
import type { TopologyDraft } from './draft.js';
import { bytesIn } from './rules.js';
import type { SourceFormat } from './source-format.js';

/**
 * Completes the draft after the input file has been read. Turns temporary values (paths that start with `$`) into
 * topology keys, and adjusts values that a topology would reject. These steps are the same for all source formats.
 */
export function shape(draft: TopologyDraft, { secretKey }: SourceFormat): void {
  members(draft);
  containers(draft);
  memory(draft);
  persistence(draft);
  password(draft, secretKey);
  engine(draft);
  tls(draft);
  services(draft);
  plainText(draft);
  network(draft);
  account(draft);
}

/**
 * Chooses a valid number of servers and Sentinels, and a valid quorum. An even number of servers needs separate
 * Sentinel pods.
 */
function members(draft: TopologyDraft): void {
  const servers = draft.get<number>('servers') ?? 3;
  if (servers < 2)
    draft.drop('servers', 'failover needs replicas, so the topology has 3 servers: one master and two replicas');
  const isEven = servers >= 2 && servers % 2 === 0;
  let sentinels = servers < 2 ? 3 : servers;
  if (isEven) {
    const configured = draft.get<number>('$separateSentinels') ?? 3;
    sentinels = configured >= 3 && configured % 2 === 1 ? configured : 3;
    draft.move('$separateSentinels', 'sentinels.separate.count', sentinels);
    draft.comments.set(
      'sentinels',
      'An even number of servers needs separate Sentinel pods. With `servers: 3`, Sentinels run in the server pods.',
    );
  }
  if (servers === 2) draft.setDefault('writeSafety.minReplicasToWrite', 0);
  if (draft.get('writeSafety.minReplicasToWrite') === 0)
    draft.drop('writeSafety.maxLag', 'has no effect, because `writeSafety.minReplicasToWrite` is 0');
  const quorum = draft.get<number>('quorum');
  if (quorum !== undefined && (quorum < majority(sentinels) || quorum > sentinels)) {
    draft.drop(
      'quorum',
      `the quorum must be a majority of the ${sentinels} Sentinels, so it is set to ${majority(sentinels)}`,
    );
  }
}

/**
 * Rewrites a container's `resources` to the short form `{ memory, cpu }` if its memory request equals its memory limit
 * and it has no CPU limit.
 */
function containers(draft: TopologyDraft): void {
  for (const container of ['sentinel', 'exporter', 'proxy']) {
    const keyPath = `resources.${container}`;
    const [request, limit] = [`${keyPath}.requests.memory`, `${keyPath}.limits.memory`];
    if (draft.get(request) === undefined || draft.get(limit) === undefined) continue;
    if (bytesIn(draft.get(request)) !== bytesIn(draft.get(limit)) || draft.get(`${keyPath}.limits.cpu`)) continue;
    draft.move(limit, `${keyPath}.memory`);
    draft.drop(request);
    if (draft.get(`${keyPath}.requests.cpu`) !== undefined) draft.move(`${keyPath}.requests.cpu`, `${keyPath}.cpu`);
  }
}

function memory(draft: TopologyDraft): void {
  if (draft.get('$redis.limits.memory') !== undefined) draft.move('$redis.limits.memory', 'memory');
  else if (draft.get('$redis.requests.memory') === undefined && draft.get('$preset')) draft.move('$preset', 'memory');
  const configured = bytesIn(draft.get('memory'));
  if (configured < MIN_MEMORY) {
    const why = `Raised from ${draft.get('memory')}, which is too little for the data and the replication buffers.`;
    draft.adjust('memory', sizeText(MIN_MEMORY), why);
  }
  convertMaxmemory(draft);
  const request = draft.get('$redis.requests.memory');
  const requestCoversLimit = request !== undefined && bytesIn(request) >= bytesIn(draft.get('memory'));
  if (requestCoversLimit) draft.drop('$redis.requests.memory');
  const usesShorthand = (request === undefined || requestCoversLimit) && draft.get('$redis.limits.cpu') === undefined;
  if (usesShorthand && draft.get('$redis.requests.cpu') !== undefined) {
    draft.move('$redis.requests.cpu', 'resources.redis.cpu');
  }
  draft.moveBelow('$redis', 'resources.redis');
}

const GIB = 2 ** 30;

/** Converts `maxmemory`, and raises `memory` if it would leave too little headroom for replication and forks. */
function convertMaxmemory(draft: TopologyDraft): void {
  const maxmemory = draft.get<number>('$maxmemory');
  if (maxmemory === undefined) return;
  const container = Number.isNaN(bytesIn(draft.get('memory'))) ? GIB : bytesIn(draft.get('memory'));
  if (maxmemory > maxmemoryBounds(container).max) {
    const enough = Math.ceil((maxmemory * 1.5) / (GIB / 4)) * (GIB / 4);
    const why = `Raised to fit a maxmemory of ${sizeText(maxmemory)}, plus headroom for a full sync and a fork.`;
    draft.adjust('memory', sizeText(enough), why);
  }
  draft.move('$maxmemory', 'maxmemory', sizeText(Math.ceil(maxmemory / 1024) * 1024));
}

function persistence(draft: TopologyDraft): void {
  const save = draft.get<string[]>('$save');
  const isAofOff = draft.get('$appendOnly') === false;
  const isPersistenceOff =
    draft.get('$noVolume') === true || (isAofOff && (save?.length ?? 0) === 0 && save !== undefined);
  if (isPersistenceOff) {
    draft.moveBelow('persistence', undefined, 'has no effect, because persistence is off');
    draft.move(draft.get('$noVolume') === true ? '$noVolume' : '$appendOnly', 'persistence', 'none');
    return;
  }
  if (save !== undefined && save.length > 0) {
    if (!isAofOff) draft.setDefault('persistence.appendOnly', {});
    draft.move('$save', 'persistence.snapshots.save');
  } else if (isAofOff) {
    draft.move('$appendOnly', 'persistence.snapshots', {});
  }
  if (draft.get('$fsync') !== undefined && !isAofOff) {
    draft.drop('persistence.appendOnly');
    draft.move('$fsync', 'persistence.appendOnly.fsync');
  }
  const size = bytesIn(draft.get('persistence.size'));
  const memory = Number.isNaN(bytesIn(draft.get('memory'))) ? GIB : bytesIn(draft.get('memory'));
  if (size < 2 * memory) {
    const why = `The size was raised from ${draft.get('persistence.size')}, because an AOF rewrite needs a volume twice as large as \`memory\`.`;
    draft.adjust('persistence.size', sizeText(2 * memory), why);
  }
}

function password(draft: TopologyDraft, defaultKey: string): void {
  if (draft.get('$auth') === 'none' || draft.get('$noPassword')) {
    draft.moveBelow('auth', undefined, 'there is no password');
    draft.drop('$plainPassword', 'there is no password');
    draft.move(draft.get('$auth') === 'none' ? '$auth' : '$noPassword', 'auth', 'none');
    return;
  }
  if (draft.get('auth.secret.name') !== undefined) {
    draft.drop('$plainPassword', 'has no effect, because the chart uses the existing Secret');
    draft.setDefault('auth.secret.key', defaultKey);
  } else {
    draft.drop('auth.secret.key', 'not needed: store the password under the key `password` of the new Secret');
    // The applications keep their password, so it is copied instead of generated.
    draft.setDefault('auth.secret', {});
  }
  if (draft.get('$sentinelAuth') === 'none') {
    draft.moveBelow('auth.sentinels', undefined, 'the Sentinels require no password');
    draft.move('$sentinelAuth', 'auth.sentinels');
  }
}

const OFFICIAL = /^(docker\.io\/)?((library\/)?redis|valkey\/valkey)$/;
/** Matches the images that are built for a specific chart or operator. */
const CHART_IMAGES = /bitnami|opstree/;

/**
 * Derives the engine (Redis or Valkey) and its version from the input file's image. A custom image is kept. An image
 * that was built for the chart or operator is replaced with the official image.
 */
function engine(draft: TopologyDraft): void {
  const { repository, tag } = imageOf(draft);
  const kind: EngineKind = draft.get('$engine') === 'valkey' || /valkey/.test(repository) ? 'valkey' : 'redis';
  const [number] = /^\d+\.\d+(\.\d+)?(?=-|$)/.exec(tag.replace(/^v/, '')) ?? [];
  const isCustomImage = repository !== '' && !OFFICIAL.test(repository) && !CHART_IMAGES.test(repository);
  const isSupported = number !== undefined && isAtLeast(number, OLDEST_VERSION[kind]);
  const tagKey = draft.get('$image.whole') === undefined ? '$image.tag' : '$image.whole';
  if (isSupported) {
    const version = CHART_IMAGES.test(repository) || repository === '' ? number : tag;
    if (!isCustomImage && isPatchOf(Engine[kind]().version, version)) draft.drop(tagKey);
    else draft.move(tagKey, `engine.${kind}`, version);
    if (isCustomImage) draft.setDefault('engine.image', repository);
  } else if (isCustomImage) {
    useUnversionedImage(draft, kind);
  } else {
    if (kind === 'valkey') draft.setDefault('engine', 'valkey');
    if (tag !== '') refuseTag(draft, tagKey, tag, number);
  }
  if (!isCustomImage) useOfficialImage(draft, repository);
  draft.drop('$image.digest', "the digest belongs to the old image; to pin the new image, set 'engine: { digest: … }'");
  draft.moveBelow('$image', undefined);
}

function refuseTag(draft: TopologyDraft, tagKey: '$image.tag' | '$image.whole', tag: string, version?: string): void {
  const why = version ? `${version} is older than the oldest supported version` : `'${tag}' is not a version`;
  for (const key of draft.keysOf(tagKey)) {
    draft.refuse(key, `${why}; the default version is used; set 'engine' to choose another`);
  }
}

/** Keeps a custom image whose tag is missing or is not a supported version. */
function useUnversionedImage(draft: TopologyDraft, kind: EngineKind): void {
  const { repository, tag } = imageOf(draft);
  if (tag === '' && draft.get('$image.whole') === undefined) {
    // The values do not ask for `latest`, with which any restart could upgrade a server irreversibly.
    draft.setDefault(`engine.${kind}`, Engine[kind]().version);
    draft.setDefault('engine.image', repository);
    return;
  }
  if (kind === 'valkey') draft.setDefault('engine', 'valkey');
  draft.setDefault('images.redis', `${repository}:${tag || 'latest'}`);
}

/** Matches the registries from which the charts pull by default. They are not mirrors of Docker Hub. */
const PUBLIC_REGISTRIES = /^((index\.|registry-1\.)?docker\.io|quay\.io|ghcr\.io|public\.ecr\.aws)$/;

/** Keeps a mirror in `image.registry` as `registry`. As in the charts, `global.imageRegistry` takes precedence. */
function useOfficialImage(draft: TopologyDraft, repository: string): void {
  const reason = "the official image is used; set 'registry' to pull it from a mirror";
  const isReplaced = CHART_IMAGES.test(repository);
  const registry = draft.get<string>('$image.registry') ?? 'docker.io';
  if (!PUBLIC_REGISTRIES.test(registry)) {
    for (const key of draft.keysOf('$image.registry')) draft.put('registry', registry, key);
  } else if (isReplaced || !registry.endsWith('docker.io')) draft.drop('$image.registry', reason);
  if (isReplaced) draft.drop('$image.repository', reason);
}

/** Whether the version `ours` equals `theirs` or is a later patch release of it, such as 8.2.3 for 8.2.1. */
function isPatchOf(ours: string, theirs: string): boolean {
  const minor = (version: string) => version.split('.', 2).join('.');
  return /^[\d.]+$/.test(theirs) && minor(ours) === minor(theirs) && isAtLeast(ours, theirs);
}

function imageOf(draft: TopologyDraft): { repository: string; tag: string } {
  const whole = draft.get<string>('$image.whole');
  if (whole !== undefined) {
    const [, repository = '', tag = ''] = /^([^@]+?)(?::([\w][\w.-]*))?(?:@.*)?$/.exec(whole) ?? [];
    return { repository, tag };
  }
  const [registry, name = ''] = [draft.get<string>('$image.registry'), draft.get<string>('$image.repository')];
  return { repository: registry && name ? `${registry}/${name}` : name, tag: draft.get<string>('$image.tag') ?? '' };
}

function tls(draft: TopologyDraft): void {
  if (!draft.get('$tls') && draft.get('tls.secret.name') === undefined) {
    draft.moveBelow('tls', undefined, 'TLS is off');
    return;
  }
  draft.drop('$tls');
  if (draft.get('tls.secret.name') === undefined) draft.setDefault('tls.secret', {});
  if (draft.get('$tlsClients') === 'required') draft.move('$tlsClients', 'tls.clients');
}

/** Sets `access.master`, `access.read` or `metrics.rules` to `true` if the feature is on but has no settings. */
function services(draft: TopologyDraft): void {
  for (const [flag, keyPath] of [
    ['$wantsMaster', 'access.master'],
    ['$wantsRead', 'access.read'],
    ['$rules', 'metrics.rules'],
  ] as const) {
    if (!draft.get(flag)) continue;
    if (draft.keysBelow(keyPath).length === 0) draft.move(flag, keyPath, true);
  }
}

/** Keeps a Service that the source exposes without TLS, which a topology must allow explicitly. */
function plainText(draft: TopologyDraft): void {
  const hasTls = draft.paths.some((keyPath) => keyPath.startsWith('tls.'));
  if (hasTls || draft.get('auth') === 'none' || !isExposed(draft.get('access.master.type'))) return;
  draft.adjust(
    'allowPlainText',
    true,
    "As in the source, passwords and data leave the cluster unencrypted. Prefer 'tls'.",
  );
}

/** Lets the source's Prometheus and external clients pass the NetworkPolicy. */
function network(draft: TopologyDraft): void {
  const notes: string[] = [];
  if (draft.paths.some((path) => path.startsWith('metrics.monitor')) && !draft.isSet('network.metrics.namespaces')) {
    draft.setDefault('network.metrics.namespaces', ['monitoring']);
    notes.push('Replace `monitoring` with the namespace of your Prometheus.');
  }
  // Without a password, the Service is reported as not converted instead.
  if (isExposed(draft.get('access.master.type')) && draft.get('auth') !== 'none') {
    draft.setDefault('network.clients', 'any');
    notes.push("The exposed Service needs clients without a label. Prefer to list their addresses in 'from'.");
  }
  if (notes.length > 0) draft.comments.set('network', notes.join(' '));
}

/** Reuses the old installation's ServiceAccount, unless the chart created it and would delete it on uninstall. */
function account(draft: TopologyDraft): void {
  if (draft.get('$ownAccount')) draft.move('$account', 'pod.serviceAccountName');
  else
    draft.drop(
      '$account',
      'this ServiceAccount is deleted with the old chart; the topology creates its own, without permissions',
    );
}
