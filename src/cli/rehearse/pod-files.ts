import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ConfigMapProjection, Container as ContainerSpec, KeyToPath, Volume } from 'kubernetes-types/core/v1.js';
import { VOLUMES } from '../../constructs/kube/container.js';
import { OWNER_KEY } from '../../contract/names.js';
import type { Modules } from './binaries.js';
import { contentOf, type IssuedCertificate } from './certificates.js';
import { type PodPlan, type RehearsedManifest, SERVER_CONFIGURATION, secretsIn } from './manifest.js';

type MountedFile = [name: string, content: string | Buffer];

/** The current contents of the Secrets in a local run of a topology. All pods share this object. */
export interface SecretValue {
  /** A random string from which passwords are derived for Secrets that are not in the manifest. */
  readonly passwordSeed: string;
  /** The passwords that were changed during the run, by `SECRET/KEY` or by key. The key `''` is the fallback for all other keys. */
  readonly changed: Map<string, string>;
  /** The certificate to use if the manifest does not contain the TLS Secret. */
  certificate?: IssuedCertificate;
  /** The most recently applied manifest. Its Secrets and users reach running pods too. @default - each pod's own */
  applied?: RehearsedManifest;
}

/**
 * Emulates a pod's volumes as local folders, `<folder>/<volume>`. PVCs keep their data when the pod is recreated. All
 * other volumes are rebuilt at each start.
 *
 * The files differ from the manifest's ConfigMaps and Secrets in two ways: module paths point to local files, and
 * passwords that were changed during the run have their new values.
 */
export class PodFiles {
  constructor(
    readonly folder: string,
    private readonly plan: PodPlan,
    private readonly manifest: RehearsedManifest,
    private readonly secret: SecretValue,
    private readonly modules: Modules,
  ) {}

  /** Creates missing PVC folders and rebuilds all other volumes. Appends `directives` to redis.conf. */
  prepare(directives: readonly string[] = []): void {
    for (const claim of this.plan.claims) mkdirSync(this.path(claim), { recursive: true, mode: 0o700 });
    for (const volume of this.plan.spec.volumes ?? []) {
      rmSync(this.path(volume.name), { recursive: true, force: true });
      mkdirSync(this.path(volume.name), { recursive: true, mode: 0o700 });
      for (const [file, content] of this.filesOf(volume)) {
        const path = join(this.path(volume.name), file);
        mkdirSync(dirname(path), { recursive: true });
        const complete =
          file === SERVER_CONFIGURATION ? content + directives.map((line) => `\n${line}\n`).join('') : content;
        writeFileSync(path, complete, { mode: 0o444 });
      }
    }
  }

  /** Updates the mounted Secrets and users, as the kubelet does after they change. Each file is replaced atomically. */
  refreshSecret(): void {
    for (const volume of this.plan.spec.volumes ?? []) {
      if (secretsIn(volume).length === 0 && volume.name !== VOLUMES.acl) continue;
      const folder = this.path(volume.name);
      const files = this.filesOf(volume);
      for (const [file, content] of files) {
        writeFileSync(join(folder, '.draft'), content, { mode: 0o444 });
        renameSync(join(folder, '.draft'), join(folder, file));
      }
      for (const file of readdirSync(folder)) if (!files.some(([name]) => name === file)) rmSync(join(folder, file));
    }
  }

  loseClaims(): void {
    for (const claim of this.plan.claims) rmSync(this.path(claim), { recursive: true, force: true });
  }

  /** Returns a function that replaces a container's mount paths in a string with the local folders. */
  mapPaths(container: ContainerSpec): (text: string) => string {
    const mounts = new Map(
      (container.volumeMounts ?? []).map(({ name, mountPath, subPath = '' }) => [
        mountPath.replace(/\/$/, ''),
        join(this.path(name), subPath),
      ]),
    );
    if (mounts.size === 0) return (text) => text;
    const longestFirst = [...mounts.keys()].sort((a, b) => b.length - a.length).map(escapeForPattern);
    const pattern = new RegExp(`(?<=^|[\\s=:,])(${longestFirst.join('|')})(?=$|[/\\s:,])`, 'g');
    return (text) => text.replace(pattern, (path) => mounts.get(path) ?? path);
  }

  private get newest(): RehearsedManifest {
    return this.secret.applied ?? this.manifest;
  }

  private path(volume: string): string {
    return join(this.folder, volume);
  }

  private filesOf(volume: Volume): MountedFile[] {
    if (volume.emptyDir) return [];
    if (volume.configMap) return this.configFiles(volume.name, volume.configMap);
    if (volume.secret && volume.name === VOLUMES.tls) return this.certificateFiles(volume.secret);
    if (volume.secret) {
      const { secretName = '', items, optional } = volume.secret;
      return this.secretFiles(secretName, items, optional);
    }
    if (volume.projected) {
      return (volume.projected.sources ?? []).flatMap(({ configMap, secret }) => [
        ...(configMap ? this.configFiles(volume.name, configMap) : []),
        ...(secret ? this.secretFiles(secret.name ?? '', secret.items, secret.optional) : []),
      ]);
    }
    throw new Error(
      `volume '${volume.name}' of pod '${this.plan.name}' has a type that a rehearsal does not support. Use ` +
        "configMap, secret, projected, emptyDir or a StatefulSet's volumeClaimTemplates",
    );
  }

  private configFiles(volume: string, { name = '', items }: ConfigMapProjection): MountedFile[] {
    const content = (volume === VOLUMES.acl ? this.newest : this.manifest).content('ConfigMap', name);
    if (!content) throw new Error(`volume '${volume}' refers to ConfigMap '${name}', which is not in the manifest`);
    return select(content, items, `ConfigMap '${name}'`).map(([file, text]) => [
      file,
      file === SERVER_CONFIGURATION ? this.modules.localize(String(text)) : text,
    ]);
  }

  private certificateFiles({ secretName = '', items = [], optional }: NonNullable<Volume['secret']>): MountedFile[] {
    const { certificate } = this.secret;
    const fromManifest = this.manifest.content('Secret', secretName);
    if (fromManifest || !certificate)
      return fromManifest ? select(fromManifest, items, `Secret '${secretName}'`, optional) : [];
    const original = contentOf(certificate);
    return items.map(({ path }) => [path, original[path] ?? '']);
  }

  private secretFiles(name: string, items: KeyToPath[] | undefined, optional?: boolean): MountedFile[] {
    const { userList } = this.newest;
    const passwordKeys = [userList, ...(userList?.users ?? [])].flatMap((one) => one?.passwordKey ?? []);
    const keys = items?.map(({ key }) => key) ?? ['password', ...passwordKeys];
    const { passwordSeed, changed } = this.secret;
    const generated = Object.fromEntries(keys.map((key) => [key, `${passwordSeed}.${name}.${key}`]));
    // The Job that marks a generated Secret does not run locally.
    const content = this.newest.content('Secret', name) ?? this.manifest.content('Secret', name) ?? generated;
    const original = { [OWNER_KEY]: this.manifest.topology, ...content };
    const now = Object.fromEntries(
      Object.entries(original).map(([key, value]) => [
        key,
        changed.get(`${name}/${key}`) ?? changed.get(key) ?? changed.get('') ?? value,
      ]),
    );
    return select(now, items, `Secret '${name}'`, optional);
  }
}

function select(
  content: Record<string, string | Buffer>,
  items: KeyToPath[] | undefined,
  from: string,
  optional = false,
) {
  if (!items) return Object.entries(content);
  return items.flatMap(({ key, path }): MountedFile[] => {
    const value = Object.hasOwn(content, key) ? content[key] : undefined;
    if (value === undefined && !optional) throw new Error(`${from} has no key '${key}'`);
    return value === undefined ? [] : [[path, value]];
  });
}

function escapeForPattern(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
