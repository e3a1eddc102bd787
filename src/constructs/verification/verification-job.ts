import program from 'program:programs/verify/main.ts';
import { Duration } from 'cdk8s';
import type { Construct } from 'constructs';
import { RECREATED_BY_FLUX } from '../../contract/gitops.js';
import { type Labels, objectNames, VERIFIES_ANNOTATION } from '../../contract/names.js';
import { PASSWORD_FILE, PROGRAM_DIR, TLS_DIR } from '../../contract/paths.js';
import { AGENT_PORT, REDIS_PORT, SENTINEL_PORT } from '../../contract/ports.js';
import {
  CHECKS_TIMEOUT_MS,
  DEFAULT_READY_TIMEOUT_SECONDS,
  DRILL_ALLOWANCE_MS,
  readyTimeoutCount,
} from '../../contract/verification-limits.js';
import { VERIFICATION_USER } from '../../redis/internal-users.js';
import type { ProxyRole } from '../access/haproxy.js';
import {
  annotationVariable,
  type ContainerResources,
  container,
  NAMESPACE_VARIABLE,
  variables,
} from '../kube/container.js';
import { contentHash } from '../kube/json.js';
import { KubeJob } from '../kube/k8s.js';
import { addWorkload, metadata, type PartProps, type PodTemplate } from '../kube/objects.js';
import type { ContainerSpec, Volume } from '../kube/pod.js';
import { type Secrets, secretVolume } from '../kube/pod-set.js';
import { IGNORE_DISRUPTIONS, NODE_USER, podTemplate, TLS_FILES, type TlsSecret } from '../kube/pod-template.js';
import { addProgram, configMapsVolume } from '../kube/program.js';
import { TopologyResource } from '../kube/resource.js';
import { clientTlsVolume, mountsOf } from '../mover/topology-side.js';
import type { Drill, VerificationOptions } from './verification-options.js';

const PROGRAM_FILE = 'verify.cjs';

/**
 * The extra time in the Job's deadline for scheduling, pulling the image and starting Node.js. The deadline counts from
 * the Job's creation.
 */
const START_ALLOWANCE = Duration.minutes(2);

/** The settings that the Job expects to find in the running topology. */
interface ExpectedSettings {
  readonly masterName: string;
  readonly servers: number;
  readonly sentinels: number;
  readonly quorum: number;
  readonly minReplicasToWrite: number;
}

export interface VerificationJobProps extends PartProps, VerificationOptions, ExpectedSettings {
  /**
   * The `host:port` of every Sentinel, because the Job queries each one. With TLS, the names are fully qualified and
   * may contain `$(NAMESPACE)`.
   */
  readonly sentinelAddresses: readonly string[];
  /** Whether the topology has the durable profile, so that the Job checks the relay. @default false */
  readonly isDurable?: boolean;
  /** The names of all pods that run a server or a Sentinel. Each has a Service of the same name. */
  readonly pods: readonly string[];
  /** The expected value of `min-replicas-max-lag`. It is ignored if `minReplicasToWrite` is 0. */
  readonly maxLagSeconds: number;
  /** The Secret keys with the passwords that the Job logs in with. */
  readonly secrets: Secrets;
  /** The host of `access.external`, which the certificate must include. @default - no external clients */
  readonly externalHost?: string;
  /**
   * The TLS Secret, and whether clients need a certificate. If `clients` is `none`, the Job mounts only the CA.
   * @default - there is no TLS
   */
  readonly tls?: { readonly secret: TlsSecret; readonly clients: 'none' | 'optional' | 'required' };
  /**
   * Describes how the topology imports data, if it uses a migration, a restore or an active-standby pair.
   * `awaitsCutover` is true if the topology stays read-only
   * until `cdkrs cutover`.
   * @default - no data is loaded from outside
   */
  readonly receiving?: { readonly awaitsCutover: boolean };
  /** Whether the servers are stopped, in which case the Job does not run. @default false */
  readonly stopped?: boolean;
  /** The proxies' Services that the Job connects through. @default - none */
  readonly proxyRoles?: readonly ProxyRole[];
  /** The labels that let the pod pass the topology's NetworkPolicy. */
  readonly clientLabels: Labels;
  readonly image: string;
  readonly resources: ContainerResources;
  /** The name of the pod's ServiceAccount. @default - the namespace's default ServiceAccount */
  readonly serviceAccount?: string;
  /** The revisions of the workloads that the Job checks. A new revision gives a new Job, which waits for it. @default - none */
  readonly revisions?: readonly string[];
}

/**
 * A Job that connects like an application and checks whether the topology is healthy. With a `drill`, it also tests a
 * failover. It exits with 0 for healthy, 1 for unhealthy and 2 for unknown. It logs one line per check, and a JSON
 * report.
 *
 * A Job's template is immutable, so the Job's name contains a hash of its spec, and a changed topology gets a new Job.
 * That Job waits until every server and Sentinel pod has been replaced, and then runs its checks once. It is not an Argo CD hook, because a sync that waits for a hook blocks all later
 * commits, including a revert.
 */
export class VerificationJob extends TopologyResource {
  /** Names of the ConfigMaps that hold the program, each `<topology>-verify-<hash>`. */
  readonly configMapNames: readonly string[];
  readonly readyTimeout: Duration;

  constructor(scope: Construct, id: string, props: VerificationJobProps) {
    super(scope, id);
    this.readyTimeout = props.readyTimeout ?? Duration.seconds(DEFAULT_READY_TIMEOUT_SECONDS);

    const meta = metadata(props, `${props.topology}-verify`, 'verification');
    this.configMapNames = addProgram(this, 'Program', props, meta, { file: PROGRAM_FILE, text: program });

    const waitSeconds = this.readyTimeout.toSeconds() * readyTimeoutCount(props.pods.length);
    const spec = {
      suspend: props.stopped || undefined,
      // A second attempt could hide a problem, such as the lost writes of a drill.
      backoffLimit: 0,
      podFailurePolicy: IGNORE_DISRUPTIONS,
      activeDeadlineSeconds: waitSeconds + workSeconds(props.drill) + START_ALLOWANCE.toSeconds(),
      ttlSecondsAfterFinished: props.ttl?.toSeconds(),
      template: this.template(props),
    };
    const name = `${props.topology}-verify-${contentHash(spec)}`;
    const own = metadata(props, name, 'verification', { annotations: RECREATED_BY_FLUX });
    addWorkload(this, 'Resource', KubeJob, own, spec);
  }

  private template(props: VerificationJobProps): PodTemplate {
    const volumes = [
      configMapsVolume('program', this.configMapNames),
      ...secretVolume('password', props.secrets.users.get(VERIFICATION_USER), props),
      ...clientTlsVolume(props.tls, props),
    ];
    const checked = props.revisions && { [VERIFIES_ANNOTATION]: props.revisions.join(' ') };
    return podTemplate({
      ...props,
      pod: { ...props.pod, annotations: { ...props.pod?.annotations, ...checked } },
      component: 'verification',
      user: NODE_USER,
      restartPolicy: 'Never',
      grace: 10,
      podLabels: props.clientLabels,
      containers: [this.container(props, volumes)],
      volumes,
    });
  }

  private container(props: VerificationJobProps, volumes: readonly Volume[]): ContainerSpec {
    const names = objectNames(props.topology);
    const environment = {
      MODE: props.drill?.mode ?? 'verify',
      TOPOLOGY: props.topology,
      MASTER_NAME: props.masterName,
      SENTINEL_ADDRESSES: props.sentinelAddresses.join(','),
      ...(props.isDurable && { HOLDS_REPLIES: 'yes' }),
      SENTINEL_SERVICE: `${names.sentinels}:${SENTINEL_PORT}`,
      ...(props.proxyRoles?.includes('master') && { MASTER_SERVICE: `${names.master}:${REDIS_PORT}` }),
      ...(props.proxyRoles?.includes('read') && { READ_SERVICE: `${names.read}:${REDIS_PORT}` }),
      EXPECTED_SERVERS: props.servers,
      EXPECTED_SENTINELS: props.sentinels,
      EXPECTED_QUORUM: props.quorum,
      EXPECTED_MIN_REPLICAS: props.minReplicasToWrite,
      EXPECTED_MAX_LAG: props.maxLagSeconds,
      AGENT_PORT,
      MEMBER_AGENTS: props.pods.map((pod) => `${pod}:${AGENT_PORT}`).join(','),
      ...login(props.secrets),
      ...(props.tls && tlsFiles(props.tls.clients)),
      ...(props.tls && props.externalHost && { EXTERNAL_HOST: props.externalHost }),
      ...(props.receiving && {
        AGENTS: Array.from({ length: props.servers }, (_, at) => `${names.server(at)}:${AGENT_PORT}`).join(','),
        AWAITS_CUTOVER: props.receiving.awaitsCutover ? 'yes' : 'no',
      }),
      READY_TIMEOUT: this.readyTimeout.toSeconds(),
      ...(props.compareKeys !== undefined && { COMPARE_KEYS: props.compareKeys }),
      ...(props.drill && { DRILL_LIMIT: props.drill.limit.toSeconds(), DRILL_WRITERS: props.drill.writers }),
    };
    return container({
      name: 'verify',
      image: props.image,
      command: ['node', `${PROGRAM_DIR}/${PROGRAM_FILE}`],
      env: [
        ...(props.tls ? [NAMESPACE_VARIABLE] : []),
        ...variables(environment),
        // `cdkrs verify` replaces the annotation with the revisions in the cluster.
        ...(props.revisions ? [annotationVariable('REVISIONS', VERIFIES_ANNOTATION)] : []),
      ],
      resources: props.resources,
      volumeMounts: mountsOf(volumes),
    });
  }
}

function login({ servers, sentinels }: Secrets): Record<string, string> {
  const open = servers ? 'sentinels' : 'all';
  return { USER_NAME: VERIFICATION_USER, PASSWORD_FILE, ...(!sentinels && { WITHOUT_PASSWORD: open }) };
}

function tlsFiles(clients: 'none' | 'optional' | 'required'): Record<string, string> {
  const TLS_CA_FILE = `${TLS_DIR}/${TLS_FILES.ca}`;
  if (clients === 'none') return { TLS_CA_FILE };
  return {
    TLS_CA_FILE,
    TLS_CERT_FILE: `${TLS_DIR}/${TLS_FILES.certificate}`,
    TLS_KEY_FILE: `${TLS_DIR}/${TLS_FILES.key}`,
  };
}

function workSeconds(drill: Drill | undefined): number {
  return CHECKS_TIMEOUT_MS / 1000 + (drill === undefined ? 0 : drill.limit.toSeconds() + DRILL_ALLOWANCE_MS / 1000);
}
