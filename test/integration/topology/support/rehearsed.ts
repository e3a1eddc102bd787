import { join } from 'node:path';
import { App, Chart } from 'cdk8s';
import { Rehearsal, type RehearsalOptions } from '../../../../src/cli/rehearse/rehearsal.js';
import type { KubeObject } from '../../../../src/cli/shared/kubernetes.js';
import type { RedisSentinelProps } from '../../../../src/constructs/topology/props.js';
import { RedisSentinel } from '../../../../src/constructs/topology/redis-sentinel.js';
import { withFile } from '../../../support/patched-agent.js';
import { closeAfterTest } from '../../../support/test-cleanup.js';
import './hexadecimal-hosts.cjs';

const WITH_HOST_NAMES = { NODE_OPTIONS: `--require "${join(import.meta.dirname, 'hexadecimal-hosts.cjs')}"` };

export interface AgentContext extends RehearsalOptions {
  /** Overrides for environment variables that the manifest sets. */
  readonly environment?: Readonly<Record<string, string>>;
  /** The data of the Secret `cache-auth`. The keys `internal` and `verification` go into `cache-internal-auth`. */
  readonly secret?: Readonly<Record<string, string>>;
  /** Code that replaces `agent.cjs`. */
  readonly agent?: string;
}

/** Synthesizes a topology named `cache`, with a verification Job. */
export function objectsOf(props: RedisSentinelProps = {}): KubeObject[] {
  const chart = new Chart(new App(), 'test');
  new RedisSentinel(chart, 'cache', {
    name: 'cache',
    ...props,
    verification: props.verification || true,
  });
  return chart.toJson();
}

/** Creates a rehearsal without starting it. It is closed when the test finishes. */
export async function rehearsed(props?: RedisSentinelProps, testContext: AgentContext = {}): Promise<Rehearsal> {
  const { environment = {}, secret, agent, ...options } = testContext;
  const objects = objectsOf(props).map((object) => withEnvironment(object, environment));
  if (secret) objects.splice(0, objects.length, ...withSecret(objects, secret));
  const rehearsal = await Rehearsal.create(agent ? withFile(objects, 'agent.cjs', agent) : objects, {
    ...(options.named && { variables: WITH_HOST_NAMES }),
    ...options,
  });
  closeAfterTest(rehearsal);
  return rehearsal;
}

/** Starts a rehearsal, and waits until it is healthy. */
export async function healthyRehearsal(props?: RedisSentinelProps, testContext?: AgentContext) {
  const rehearsal = await rehearsed(props, testContext);
  rehearsal.start();
  return { rehearsal, master: await rehearsal.healthy() };
}

export function withSecret(objects: KubeObject[], data: Readonly<Record<string, string>>): KubeObject[] {
  const { internal, verification = 'of the verification', ...ofApplications } = data;
  const secret = (name: string, stringData: object) => ({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name },
    stringData,
  });
  return [
    ...objects.filter(({ kind }) => kind !== 'Secret'),
    secret('cache-auth', ofApplications),
    ...(internal === undefined ? [] : [secret('cache-internal-auth', { password: internal, verification })]),
  ];
}

function withEnvironment(object: KubeObject, environment: Readonly<Record<string, string>>): KubeObject {
  return JSON.parse(JSON.stringify(object), (_, value) =>
    value?.name in environment && typeof value.value === 'string'
      ? { ...value, value: environment[value.name] }
      : value,
  );
}
