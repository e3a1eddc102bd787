import { build } from 'esbuild';
import { NODE_IMAGE } from '../../../../src/constructs/kube/images.js';
import { clientLabels } from '../../../../src/contract/names.js';
import type { Observation } from '../../../support/load/observation.js';
import type { Dialogue } from './dialogue.js';
import { root } from './environment.js';
import { provideImages } from './images.js';
import type { Kubectl } from './kubectl.js';
import { isReady, type KubeObject, type Pod } from './objects.js';
import type { PrintedSidecar } from './printed-sidecar.js';
import { Pending, until } from './wait.js';

const NAME = 'load';
const PROGRAM = '/program/load.cjs';
const PASSWORD = '/password';
const TLS = '/tls';
/** A namespace with a ResourceQuota refuses pods without limits. The load program never reaches these. */
const GENEROUS_LIMITS = { cpu: '4', memory: '4Gi' };

export interface ClientPodProps {
  /**
   * The pod's name.
   * @default load
   */
  readonly name?: string;
  /**
   * The node that the pod must run on.
   * @default - any
   */
  readonly node?: string;
  /**
   * The CPU request.
   * @default 500m - enough for 200 operations per second
   */
  readonly cpu?: string;
  readonly topology: string;
  /** The Secret with the password, if any. */
  readonly secret?: { readonly name: string; readonly key: string };
  /**
   * The name of the Secret with the CA certificate.
   * @default - no TLS
   */
  readonly tls?: string;
  /** Addresses as `host:port`, like `servers`. */
  readonly sentinels: readonly string[];
  readonly servers: readonly string[];
  readonly masterName: string;
  /**
   * The sidecar proxy to add to the pod.
   * @default - none
   */
  readonly sidecar?: PrintedSidecar;
}

let bundled: Promise<string> | undefined;

/** Returns the bundled load program, which is built only once. */
export function loadProgram(): Promise<string> {
  bundled ??= bundle('test/support/load/main.ts');
  return bundled;
}

/**
 * A pod like an application's, with the client label, the Secret and the load program. Tests send all Redis commands
 * from it, because the test runner may not reach the cluster's addresses.
 */
export class ClientPod {
  private observer?: Dialogue;

  constructor(
    readonly kubectl: Kubectl,
    readonly props: ClientPodProps,
  ) {}

  get name(): string {
    return this.props.name ?? NAME;
  }

  /**
   * Creates or replaces the pod, and waits until it is ready.
   * @param avoid a node that the pod must not run on
   */
  async start(avoid?: string): Promise<void> {
    await provideImages([NODE_IMAGE, ...(this.props.sidecar?.extraInitContainers ?? []).map(({ image }) => image)]);
    await this.kubectl.run(['delete', 'pod,configmap', this.name, '--ignore-not-found']);
    if (this.props.sidecar) await this.kubectl.apply([this.props.sidecar.configMap]);
    await this.kubectl.create(objects(this.props, await loadProgram(), avoid));
    await this.ready();
  }

  async ready(): Promise<void> {
    await until(`client pod in ${this.kubectl.namespace}`, 60, async () =>
      isReady(await this.pod()) ? true : new Pending('it is not ready'),
    );
  }

  pod(): Promise<Pod> {
    return this.kubectl.get<Pod>('pod', this.name);
  }

  /** Runs the load program, and returns its output. */
  run(args: readonly string[], timeout?: number): Promise<string> {
    return this.kubectl.exec(this.name, NAME, ['node', PROGRAM, ...args], { timeout });
  }

  /** Returns the current state that each server and Sentinel reports. */
  async observe(): Promise<Observation> {
    this.observer ??= this.kubectl.dialogue(this.name, NAME, ['node', PROGRAM, 'watch', ...this.access]);
    return JSON.parse(await this.observer.ask()) as Observation;
  }

  /** The load program's options for connecting to the topology. */
  get access(): string[] {
    const { sentinels, servers, masterName, tls } = this.props;
    return [
      '--sentinels',
      sentinels.join(','),
      '--servers',
      servers.join(','),
      '--master-name',
      masterName,
      '--password-file',
      this.passwordFile,
      ...(tls === undefined ? [] : ['--ca-file', this.authorityFile]),
    ];
  }

  /** The password's path in the pod, or an empty string. */
  get passwordFile(): string {
    const { secret } = this.props;
    return secret ? `${PASSWORD}/${secret.key}` : '';
  }

  /** The CA certificate's path in the pod, or an empty string. */
  get authorityFile(): string {
    return this.props.tls === undefined ? '' : `${TLS}/ca.crt`;
  }

  read(file: string): Promise<string> {
    return this.kubectl.exec(this.name, NAME, ['cat', file], { timeout: 120_000 });
  }
}

/** Bundles a program into one CommonJS file. */
export async function bundle(entry: string): Promise<string> {
  const { outputFiles } = await build({
    absWorkingDir: root,
    entryPoints: [entry],
    bundle: true,
    minify: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    logLevel: 'silent',
  });
  return outputFiles[0]?.text ?? '';
}

function objects(
  { name = NAME, node, cpu = '500m', topology, secret, tls, sidecar }: ClientPodProps,
  program: string,
  avoid?: string,
): KubeObject[] {
  const key = 'kubernetes.io/hostname';
  const expressions = [
    ...(avoid ? [{ key, operator: 'NotIn', values: [avoid] }] : []),
    ...(node ? [{ key, operator: 'In', values: [node] }] : []),
  ];
  const elsewhere = {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: expressions }] },
  };
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: clientLabels(topology) },
    spec: {
      ...(expressions.length > 0 && { affinity: { nodeAffinity: elsewhere } }),
      // docs/clients.md recommends this setting.
      ...(tls && { dnsConfig: { options: [{ name: 'ndots', value: '1' }] } }),
      terminationGracePeriodSeconds: 0,
      automountServiceAccountToken: false,
      securityContext: {
        runAsNonRoot: true,
        runAsUser: 1000,
        fsGroup: 1000,
        seccompProfile: { type: 'RuntimeDefault' },
      },
      initContainers: sidecar?.extraInitContainers,
      containers: [
        {
          name: NAME,
          image: NODE_IMAGE,
          command: ['sleep', '86400'],
          // Without a CPU request, the pod would get a hundredth of the other pods' share, and the test would measure
          // the client.
          resources: { requests: { cpu, memory: '128Mi' }, limits: GENEROUS_LIMITS },
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
          volumeMounts: [
            { name: 'program', mountPath: '/program' },
            ...(secret ? [{ name: 'password', mountPath: PASSWORD }] : []),
            ...(tls === undefined ? [] : [{ name: 'tls', mountPath: TLS }]),
            { name: 'history', mountPath: '/history' },
          ],
        },
      ],
      volumes: [
        { name: 'program', configMap: { name } },
        ...(secret ? [{ name: 'password', secret: { secretName: secret.name } }] : []),
        ...(tls === undefined
          ? []
          : [{ name: 'tls', secret: { secretName: tls, items: [{ key: 'ca.crt', path: 'ca.crt' }] } }]),
        { name: 'history', emptyDir: {} },
        ...(sidecar?.extraVolumes ?? []),
      ],
    },
  };
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { 'load.cjs': program } };
  return [configMap as KubeObject, pod as KubeObject];
}
