import { topologyManifest } from '../../../../src/cli/shared/manifests.js';
import { parseTopology } from '../../../../src/topology-file/load.js';
import { isForInternalSecret, type PlainObject } from '../../constructs/synth.js';

/** Shortcuts to the parts of a manifest that the cases check. */
export interface Inspection {
  readonly all: (kind: string) => PlainObject[];
  /** The servers' StatefulSet. */
  readonly servers: PlainObject;
  readonly pod: PlainObject;
  readonly redis: PlainObject;
  readonly agent: PlainObject;
  /** The Sentinel container. */
  readonly sentinel: PlainObject;
  /** The servers' volume claim template, if any. */
  readonly claim: PlainObject;
  /** The agent's environment variables. */
  readonly env: Readonly<Record<string, string>>;
  /** The lines of redis.conf. */
  readonly conf: readonly string[];
  /** The members' NetworkPolicy. */
  readonly policy: PlainObject;
  /** The external Service of pod 0, if any. */
  readonly externalService: PlainObject;
  /** The mounted Secrets except the internal one, as `name/key`. */
  readonly secrets: readonly string[];
}

export function inspect(topology: string): Inspection {
  const { objects } = topologyManifest(parseTopology('cache.yaml', topology));
  const all = (kind: string) =>
    objects.filter((object) => object.kind === kind && !isForInternalSecret(object)) as PlainObject[];
  const [servers, separate] = all('StatefulSet');
  const pod = servers.spec.template.spec;
  const agent = pod.initContainers[0];
  const config = all('ConfigMap').find(({ data }) => 'redis.conf' in data);
  return {
    all,
    servers,
    pod,
    redis: pod.containers[0],
    agent,
    sentinel: separate?.spec.template.spec.containers[0] ?? pod.initContainers[1],
    claim: servers.spec.volumeClaimTemplates?.[0],
    env: Object.fromEntries(agent.env.map(({ name, value }: PlainObject) => [name, value])),
    conf: config.data['redis.conf'].trimEnd().split('\n'),
    policy: all('NetworkPolicy')[0],
    externalService: all('Service').find(({ metadata }) => metadata.name.endsWith('-0-external')),
    secrets: pod.volumes.flatMap(({ name, secret }: PlainObject) =>
      secret && name !== 'internal-auth' ? [`${secret.secretName}/${secret.items[0].key}`] : [],
    ),
  };
}
