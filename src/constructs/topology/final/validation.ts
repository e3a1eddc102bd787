import type { ApiObjectProps } from 'cdk8s';
import type { IConstruct, IValidation } from 'constructs';
import { OWN_LABELS } from '../../../contract/names.js';
import { outdatedImages, outdatedImageText } from '../../../contract/versions/outdated.js';
import type { ManagedObject } from '../../kube/managed-object.js';
import { allContainers } from '../../kube/pod-runtime.js';
import { ALLOW_PLAIN_TEXT, isExposed } from '../props/plain-text.js';
import { today } from '../warnings.js';
import { fixed } from './comparison.js';
import { breakingChanges } from './object-rules.js';

/** The context key that stops synthesis from printing warnings, for callers that report them in their own way. */
export const QUIET_CONTEXT = 'cdk8s-redis-sentinel:quiet';

interface RenderedObject {
  readonly object: ManagedObject;
  readonly final: ApiObjectProps;
}

/**
 * Validates a topology's objects as they will be written: after `podTemplate`, JSON patches and resolvers. If they are
 * valid, it prints the topology's warnings, each only once.
 */
export class FinalValidation implements IValidation {
  private readonly printed = new Set<string>();
  private validState?: string;

  constructor(
    private readonly topology: IConstruct,
    private readonly objects: readonly ManagedObject[],
    private readonly propWarnings: readonly string[],
    /** Whether a patch may expose a Service outside the cluster. */
    private readonly mayBeExposed: boolean,
  ) {}

  /** The warnings about the props, and about the final images. */
  get warnings(): string[] {
    return this.warningsAbout(this.render());
  }

  validate(): string[] {
    // cdk8s validates the whole app again for each chart, which would take quadratic time in a large app.
    const state = JSON.stringify(this.objects.map(stateOf));
    if (state === this.validState) return [];
    const finals = this.render();
    const errors = [...this.removals(), ...this.changes(finals)];
    if (errors.length > 0) return errors;
    this.validState = state;
    if (!this.topology.node.tryGetContext(QUIET_CONTEXT)) this.print(this.warningsAbout(finals));
    return [];
  }

  private render(): RenderedObject[] {
    return this.objects.filter(isInTree).map((object) => ({ object, final: object.customized() }));
  }

  private warningsAbout(finals: readonly RenderedObject[]): string[] {
    const images = finals.flatMap(({ final }) => imagesOf(final));
    return [...this.propWarnings, ...outdatedImages(images, today()).map(outdatedImageText)];
  }

  private *removals(): Generator<string> {
    const specs = JSON.stringify(this.objects.filter(isInTree).map(({ generated }) => generated.spec));
    for (const { kind, name, generated } of this.objects.filter((object) => !isInTree(object))) {
      const isMounted = generated.immutable && specs.includes(name);
      if (kind !== 'StatefulSet' && !generated.spec?.publishNotReadyAddresses && !isMounted) continue;
      yield `The ${kind} '${name}' was removed from the construct tree. Keep it, because the topology's pods need it.`;
    }
  }

  private *changes(finals: readonly RenderedObject[]): Generator<string> {
    // A topology without a namespace works in any namespace, as long as its objects stay together.
    const home = finals.find(({ object }) => object.kind === 'StatefulSet')?.final.metadata?.namespace;
    for (const { object, final } of finals) {
      const { kind, name, generated } = object;
      const changes = [...breakingChanges(generated, final)];
      // The topology's own pods mount no mutable ConfigMap, so a dashboard may move to Grafana's namespace.
      if (kind !== 'ConfigMap' || generated.immutable) {
        const namespace = generated.metadata?.namespace ?? home;
        changes.push(...fixed('metadata.namespace', namespace, final.metadata?.namespace, "Set 'namespace' instead."));
      }
      if (kind === 'Service' && !this.mayBeExposed && isExposed(final.spec?.type)) {
        const fix = `Set 'tls', ${ALLOW_PLAIN_TEXT}. Otherwise, passwords and data leave the cluster unencrypted.`;
        changes.push({ change: `spec.type is ${final.spec.type}`, fix });
      }
      for (const { change, fix } of changes) yield `In the ${kind} '${name}', ${change}. ${fix}`;
    }
  }

  private print(warnings: readonly string[]): void {
    for (const warning of warnings.filter((each) => !this.printed.has(each))) {
      this.printed.add(warning);
      console.warn(`warning: ${this.topology.node.path}: ${warning}`);
    }
  }
}

/** Returns everything that the rules depend on and that can change after an object was created. */
function stateOf(object: ManagedObject): unknown[] {
  return [isInTree(object), object.jsonPatches.length, ...OWN_LABELS.map((key) => object.metadata.getLabel(key))];
}

function isInTree(construct: IConstruct): boolean {
  const { scope, id } = construct.node;
  return !scope || (scope.node.tryFindChild(id) === construct && isInTree(scope));
}

function imagesOf({ spec }: ApiObjectProps): string[] {
  const pod = (spec?.jobTemplate?.spec ?? spec)?.template?.spec;
  return pod ? allContainers(pod).flatMap(({ image }) => image ?? []) : [];
}
