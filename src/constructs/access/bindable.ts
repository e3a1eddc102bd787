import type { ApiObjectMetadataDefinition } from 'cdk8s';
import type { IConstruct } from 'constructs';
import type { NameOrResource } from '../kube/reference.js';
import type { SidecarOptions } from './sidecar.js';

/** Options for connecting an application's container to the topology. */
export interface BindOptions {
  /**
   * The name of the container or init container to bind, if the workload has several.
   * @default - the first container
   */
  readonly container?: string;
  /**
   * The prefix of the environment variables. A container that uses several topologies needs a different prefix for each
   * topology.
   * @default REDIS
   */
  readonly prefix?: string;
  /**
   * The user from `auth.users` that the application logs in as. Required if there are several users. During the
   * stage `defaultUser: used`, the application still logs in as the default user.
   * @default - the only user
   */
  readonly user?: string;
  /**
   * Also sets `<prefix>_PASSWORD`, for programs that cannot read the password from a file. The variable is visible to
   * anyone who can inspect the container, and is not updated when the Secret changes.
   * @default false
   */
  readonly passwordInEnvironment?: boolean;
  /**
   * The Secret to read the password from: a copy of the topology's Secret in the application's namespace.
   * @default - the topology's Secret, which only pods in the topology's namespace can mount
   */
  readonly secret?: NameOrResource;
  /**
   * The Secret to read the CA certificates from: a copy of the topology's TLS Secret in the application's namespace.
   * Only used with TLS.
   * @default - the topology's Secret
   */
  readonly caSecret?: NameOrResource;
  /**
   * Adds a proxy to the application's pod, for clients without good Sentinel or TLS support. The proxy routes
   * `127.0.0.1:6379` to the master and closes connections when the master changes. The application gets this address
   * instead of the Sentinels' addresses.
   * @default false
   */
  readonly sidecar?: boolean | SidecarOptions;
}

/** A container from cdk8s-plus-27 or any later version. This interface avoids a dependency on cdk8s-plus. */
export interface BindableContainer {
  /** The name of the container. */
  readonly name: string;
  /** The environment variables of the container. */
  // biome-ignore lint/suspicious/noExplicitAny: Each version of cdk8s-plus has its own `EnvValue` class.
  readonly env: { addVariable(name: string, value: any): void };
  /** Mounts a volume into the container. */
  // biome-ignore lint/suspicious/noExplicitAny: Each version of cdk8s-plus has its own `Volume` class.
  mount(path: string, storage: any, options?: { readonly readOnly?: boolean }): void;
}

/** A Pod, Deployment, StatefulSet, DaemonSet, Job or CronJob from cdk8s-plus-27 or any later version. */
export interface BindableWorkload extends IConstruct {
  /** The metadata of the workload. */
  readonly metadata: { readonly namespace?: string };
  /** The metadata of the workload's pods. */
  readonly podMetadata: Pick<ApiObjectMetadataDefinition, 'addLabel' | 'addAnnotation'>;
  /** The main containers. */
  readonly containers: readonly BindableContainer[];
  /** The init containers. */
  readonly initContainers: readonly BindableContainer[];
  /** Adds an init container. */
  addInitContainer(container: { readonly name: string; readonly image: string }): BindableContainer;
}

/**
 * Wraps a plain Kubernetes volume spec so that every version of cdk8s-plus can mount it. Using the `Volume` class of
 * cdk8s-plus would tie this library to one version.
 */
export class PlainVolume {
  readonly name: string;

  constructor(private readonly spec: { readonly name: string }) {
    this.name = spec.name;
  }

  asVolume(): this {
    return this;
  }

  /** cdk8s-plus calls this method to render the volume. */
  _toKube(): object {
    return this.spec;
  }
}
