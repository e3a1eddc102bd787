import { Duration, Testing } from 'cdk8s';
import type { RuleGroup } from '../../../../../src/constructs/kube/objects.js';
import type { Alert } from '../../../../../src/constructs/metrics/rules/alert.js';
import {
  Auth,
  Persistence,
  Profile,
  type RedisSentinelProps,
  SharedMonitoring,
  Tls,
} from '../../../../../src/index.js';
import { SCRAPED } from '../../scraped.js';
import { type PlainObject, synth } from '../../synth.js';

/** A topology with the features that enable the optional alerts and panels. */
export const MONITORED: RedisSentinelProps = {
  namespace: 'shop',
  profile: Profile.DURABLE,
  persistence: Persistence.of({ appendOnly: {}, snapshots: {} }),
  access: { master: true },
  tls: Tls.fromSecret(),
  auth: Auth.fromSecret(undefined, { users: [{ name: 'shop' }] }),
  backup: { schedule: '0 3 * * *', to: 's3:bucket', continuous: true },
  network: SCRAPED,
  metrics: {
    exporter: true,
    monitor: { kind: 'PodMonitor', interval: Duration.seconds(30) },
    rules: true,
    dashboard: true,
  },
};

export function groupsOf(props: RedisSentinelProps = MONITORED): RuleGroup[] {
  return synth(props).one('PrometheusRule', 'cache-alerts').spec.groups;
}

/** The recording rules of the watched topology and of its variations, and then the shared alert rules. */
export function sharedGroups(...variations: RedisSentinelProps[]): RuleGroup[] {
  const metrics = { ...MONITORED.metrics, rules: { shared: true } };
  const thresholds = [{}, ...variations].flatMap((changes) => groupsOf({ ...MONITORED, metrics, ...changes }));
  const chart = Testing.chart();
  new SharedMonitoring(chart, 'Monitoring');
  const { groups } = chart.toJson().find(({ kind }) => kind === 'PrometheusRule').spec;
  // Prometheus Operator gives each PrometheusRule a file of its own. In one file, the groups need distinct names.
  return [...thresholds.map((group, index) => ({ ...group, name: `${group.name}-${index}` })), ...groups];
}

export function alertsOf(props: RedisSentinelProps = MONITORED): Alert[] {
  return groupsOf(props).flatMap(({ rules }) => rules);
}

/** Returns the dashboard's PromQL queries, with Grafana variables replaced by values. */
export function dashboardQueries(props: RedisSentinelProps = MONITORED): string[] {
  return dashboardOf(props)
    .panels.flatMap(({ targets = [] }: PlainObject) => targets.map(({ expr }: PlainObject) => expr))
    .map((expr: string) => expr.replaceAll('$__rate_interval', '2m').replaceAll('$namespace', 'shop'));
}

export function dashboardOf(props: RedisSentinelProps = MONITORED): PlainObject {
  return JSON.parse(synth(props).one('ConfigMap', 'cache-dashboard').data['cache-dashboard.json']);
}

/** Returns the metric names in a PromQL expression. */
export function metricsIn(expr: string): string[] {
  return [...expr.replace(/"[^"]*"/g, '""').matchAll(/\b((redis|haproxy|kube)_\w+|up(?=\{))/g)].map(([name]) => name);
}
