import { ApiObject, type ApiObjectProps, type Chart, type JsonPatch } from 'cdk8s';
import type { Construct } from 'constructs';
import { HASH_SUFFIX } from '../../contract/inventory.js';
import { REVISION_ANNOTATION } from '../../contract/names.js';
import { amountOf } from '../schema/quantities.js';
import { contentHash, deepCopy, withSortedKeys } from './json.js';

/** The context key of the list of a topology's objects. */
const OBJECTS_CONTEXT = 'cdk8s-redis-sentinel:objects';

/** Returns a list that receives every `ManagedObject` below `scope`. Call it before `scope` has children. */
export function collectObjects(scope: Construct): readonly ManagedObject[] {
  const objects: ManagedObject[] = [];
  scope.node.setContext(OBJECTS_CONTEXT, objects);
  return objects;
}

/**
 * An object of a topology, whose hashes follow its final content.
 *
 * The constructs compute hashed names when they create an object, but JSON patches and resolvers can change the object
 * afterwards. It then gets a new revision at synthesis, and the topology's other objects refer to that revision.
 */
export class ManagedObject extends ApiObject {
  /**
   * The identifier of the content as it was declared. It is the name of a Job or an immutable ConfigMap, and the name
   * with a hash of the pod template for a StatefulSet or Deployment. Undefined for other objects.
   */
  readonly revision?: string;
  /** The JSON patches that the user has added. */
  readonly jsonPatches: JsonPatch[] = [];
  private readonly declaredHash?: string;

  /**
   * @param declared The manifest, including the changes of `podTemplate`.
   * @param generated The manifest without any of the user's changes.
   */
  constructor(
    scope: Construct,
    id: string,
    private readonly declared: ApiObjectProps,
    readonly generated = declared,
    private readonly peers: ManagedObject[] = scope.node.tryGetContext(OBJECTS_CONTEXT) ?? [],
  ) {
    super(scope, id, declared);
    peers.push(this);
    if (!this.hasHashedName && !declared.spec?.template) return;
    this.declaredHash = contentHash(this.contentOf(declared));
    this.revision = this.hasHashedName ? this.name : `${this.name}-${this.declaredHash}`;
  }

  /** The name in the manifest, given the patches so far. */
  get finalName(): string {
    return this.hasHashedName ? this.finalRevision(this.name, []) : this.name;
  }

  override addJsonPatch(...patches: JsonPatch[]): void {
    super.addJsonPatch(...patches);
    this.jsonPatches.push(...patches);
  }

  /** Returns the manifest after patches and resolvers, but with the declared revisions, as in `generated`. */
  customized(): ApiObjectProps {
    return super.toJson();
  }

  override toJson(): ApiObjectProps {
    const manifest = this.customized();
    const { metadata, spec } = manifest;
    return { ...manifest, ...this.withFinalRevisions({ metadata, ...(spec && { spec: this.stamped(spec) }) }, []) };
  }

  /** Returns a StatefulSet's spec with the revision in its pod template. The revision is a hash of the rest. */
  private stamped(spec: { readonly template?: { readonly metadata?: { readonly annotations?: object } } }): object {
    const { template } = spec;
    if (this.kind !== 'StatefulSet' || !template) return spec;
    const annotations = { ...template.metadata?.annotations, [REVISION_ANNOTATION]: this.revision };
    return { ...spec, template: { ...template, metadata: withSortedKeys({ ...template.metadata, annotations }) } };
  }

  /** Replaces this object with a copy in `chart`, which still belongs to the topology. */
  moveTo(chart: Chart): void {
    const manifest = { ...this.declared, metadata: this.metadata.toJson() };
    new ManagedObject(chart, this.node.addr, manifest, this.generated, this.peers).addJsonPatch(...this.jsonPatches);
    this.peers.splice(this.peers.indexOf(this), 1);
    this.node.scope?.node.tryRemoveChild(this.node.id);
  }

  private get hasHashedName(): boolean {
    return this.kind === 'Job' || this.declared.immutable === true;
  }

  private contentOf({ spec, data, binaryData }: ApiObjectProps): unknown {
    return withSortedKeys(this.hasHashedName ? { spec, data, binaryData } : withPlainAmounts(spec?.template));
  }

  /** @param referrers The objects whose revisions are being computed. A patch can make two objects refer to each other. */
  private finalRevision(revision: string, referrers: readonly ManagedObject[]): string {
    if (referrers.includes(this)) return revision;
    const manifest = this.customized();
    const spec = this.withFinalRevisions(manifest.spec, [...referrers, this]);
    const hash = contentHash(this.contentOf({ ...manifest, spec }));
    return hash === this.declaredHash ? revision : revision.replace(HASH_SUFFIX, `-${hash}`);
  }

  private withFinalRevisions<T>(value: T, referrers: readonly ManagedObject[]): T {
    const update = (text: string, peer: ManagedObject) =>
      peer.revision && text.includes(peer.revision)
        ? text.split(peer.revision).join(peer.finalRevision(peer.revision, referrers))
        : text;
    return deepCopy(value, (text) => this.peers.reduce(update, text));
  }
}

/** Kubernetes replaces no pod if only the spelling of a quantity changes, as from 0.5 to 500m, so the revision must not. */
function withPlainAmounts(template: unknown): unknown {
  const plain = (key: string, value: unknown) =>
    /^(cpu|memory|ephemeral-storage|sizeLimit)$/.test(key) ? (amountOf(value) ?? value) : value;
  return JSON.parse(JSON.stringify(template ?? null, plain));
}
