import { ApiObject, type App, Chart, JsonPatch } from 'cdk8s';
import { Auth, type ContainerSpec, Engine, RedisSentinel, type RedisSentinelProps } from 'cdk8s-redis-sentinel';
import type { Construct } from 'constructs';

/** A company's mirror of Docker Hub, and the digests that its scanner has approved. */
export interface ApprovedImages {
  readonly registry: string;
  readonly redisDigest?: string;
  readonly nodeDigest?: string;
}

/** These values are placeholders. Replace them before you deploy this chart. */
const APPROVED: ApprovedImages = {
  registry: 'mirror.example.com/docker-hub',
  redisDigest: `sha256:${'1'.repeat(64)}`,
  nodeDigest: `sha256:${'2'.repeat(64)}`,
};
const REDIS_VERSION = '8.2.13';
const NODE_IMAGE = 'docker.io/library/node:26.15.1-slim';

/** The props that application teams may set. */
export interface CompanyRedisProps extends Omit<RedisSentinelProps, 'registry' | 'engine' | 'podTemplate'> {
  /** The team that owns the topology. It becomes a label of every object and pod. */
  readonly team: string;
  /** The mirror and the digests. @default - the company's */
  readonly approved?: ApprovedImages;
}

/** A topology that follows a company's rules. A platform team publishes such a class for its application teams. */
export class CompanyRedis extends RedisSentinel {
  constructor(scope: Construct, id: string, { team, approved = APPROVED, ...props }: CompanyRedisProps) {
    const dedicatedNodes = { key: 'dedicated', value: 'data', effect: 'NoSchedule' } as const;
    super(scope, id, {
      auth: Auth.generated(),
      verification: true,
      ...props,
      registry: approved.registry,
      engine: Engine.of({ kind: 'redis', version: REDIS_VERSION, digest: approved.redisDigest }),
      images: { ...props.images, node: nodeImage(approved) },
      labels: { ...props.labels, 'example.com/team': team },
      pod: { ...props.pod, tolerations: [...(props.pod?.tolerations ?? []), dedicatedNodes] },
      podTemplate: (spec, component) => {
        if (component !== 'server') return spec;
        const audit = nodeContainer('audit', approved, "console.log('kernel', os.release())");
        // The agent and the Sentinel are init containers too, so the existing entries must stay.
        return { ...spec, initContainers: [audit, ...(spec.initContainers ?? [])] };
      },
    });
    this.serverSet.addJsonPatch(JsonPatch.add('/spec/revisionHistoryLimit', 3));
  }
}

/** Returns a chart with the wrapper, and a placeholder application in the form that `cdk8s import` generates. */
export default function company(app: App, props: Partial<CompanyRedisProps> = {}): Chart {
  const chart = new Chart(app, 'company');
  const cache = new CompanyRedis(chart, 'Cache', { name: 'company', team: 'shop', ...props });

  const labels = { app: 'company-client' };
  const script = 'console.log(process.env.REDIS_SENTINELS); setInterval(() => {}, 2 ** 30)';
  const pod = {
    automountServiceAccountToken: false,
    securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: 'RuntimeDefault' } },
    containers: [nodeContainer('app', props.approved ?? APPROVED, script)],
  };
  const deployment = new ApiObject(chart, 'Client', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'company-client' },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
  });
  cache.bind(deployment);
  return chart;
}

function nodeImage({ registry, nodeDigest }: ApprovedImages): string {
  const image = NODE_IMAGE.replace('docker.io', registry);
  return nodeDigest ? `${image}@${nodeDigest}` : image;
}

/** Returns a container that runs a script, and meets the `restricted` Pod Security Standard. */
function nodeContainer(name: string, approved: ApprovedImages, script: string): ContainerSpec {
  return {
    name,
    image: nodeImage(approved),
    command: ['node', '--eval', script],
    resources: { requests: { cpu: '50m', memory: '96Mi' }, limits: { memory: '96Mi' } },
    securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ['ALL'] } },
  };
}
