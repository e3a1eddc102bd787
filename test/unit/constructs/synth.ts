import { App, Chart } from 'cdk8s';
import { QUIET_CONTEXT } from '../../../src/constructs/topology/final/validation.js';
import type { RedisSentinelProps } from '../../../src/constructs/topology/props.js';
import { RedisSentinel } from '../../../src/constructs/topology/redis-sentinel.js';

/** An untyped Kubernetes object or part of one. */
// biome-ignore lint/suspicious/noExplicitAny: tests reach into objects of every kind
export type PlainObject = any;

export interface Synthesized {
  readonly cache: RedisSentinel;
  readonly objects: PlainObject[];
  /** Returns all objects of a kind. */
  all(kind: string): PlainObject[];
  /** The ConfigMap that contains redis.conf. */
  readonly config: PlainObject;
  /** Returns the only object with this kind and name, or throws. Without a name, it ignores the objects that generate Secrets by default. */
  one(kind: string, name?: string): PlainObject;
}

/** Synthesizes a topology named `cache`. `more` runs before the synthesis. */
export function synth(props: RedisSentinelProps = {}, more: (cache: RedisSentinel, chart: Chart) => void = () => {}) {
  const chart = new Chart(new App(), 'chart');
  chart.node.setContext(QUIET_CONTEXT, true);
  const cache = new RedisSentinel(chart, 'cache', { name: 'cache', ...props });
  more(cache, chart);
  return inspect(cache, chart.toJson(), props.auth ? isForInternalSecret : isForSecret);
}

/** Whether an object is one of those that generate the internal Secret, which almost every topology has. */
export function isForInternalSecret({ metadata }: PlainObject): boolean {
  return metadata.name.includes('-internal-auth');
}

const isForSecret = (object: PlainObject) =>
  isForInternalSecret(object) || object.metadata.labels?.['app.kubernetes.io/component'] === 'secret';

function inspect(
  cache: RedisSentinel,
  objects: PlainObject[],
  isIgnored: (object: PlainObject) => boolean,
): Synthesized {
  const all = (kind: string) => objects.filter((object) => object.kind === kind);
  return {
    cache,
    objects,
    all,
    config: objects.find(({ data = {} }) => 'redis.conf' in data),
    one(kind, name) {
      const found = all(kind).filter((object) =>
        name === undefined ? !isIgnored(object) : object.metadata.name === name,
      );
      if (found.length === 1) return found[0];
      const names = objects.map((object) => `${object.kind} ${object.metadata.name}`).join(', ');
      throw new Error(`${found.length} objects are ${kind} ${name ?? ''}; there are ${names}`);
    },
  };
}
