import { Construct } from 'constructs';
import type { Labels } from '../../contract/names.js';
import { addPrometheusObject } from '../kube/objects.js';
import { mapping } from '../schema/mappings.js';
import { assertOptions } from '../schema/props-check.js';
import { text, textsByName } from '../schema/value-kind.js';
import { addDashboard, dashboard, GRAFANA_LABEL } from './dashboard/dashboard.js';
import type { MonitoredTopology } from './monitored-topology.js';
import { alertGroups } from './rules/alerts.js';

/** Properties for `SharedMonitoring`. */
export interface SharedMonitoringProps {
  /** The namespace of the PrometheusRule and the dashboard's ConfigMap. @default - the chart's namespace */
  readonly namespace?: string;
  /**
   * Labels for the PrometheusRule and the dashboard's ConfigMap, to match the selectors of your Prometheus and Grafana.
   * @default - none
   */
  readonly labels?: Labels;
  /**
   * The URL of your copy of `docs/runbooks.md`. Each alert then links to its section in the `runbook_url` annotation.
   * @default - no URL; the `runbook` annotation contains the text of the section
   */
  readonly runbooks?: string;
}

const SCHEMA = mapping<SharedMonitoringProps>(
  {
    namespace: text('monitoring'),
    labels: textsByName('{ release: prometheus }'),
    runbooks: text('https://wiki.example/runbooks'),
  },
  "{ namespace: 'monitoring' }",
);

const NAME = 'redis-sentinel-shared';

/**
 * A placeholder topology from which the shared alerts and dashboard are generated. Every feature is on, so that every
 * alert and panel exists. The actual thresholds come from each topology's recording rules.
 */
const ANY_TOPOLOGY: MonitoredTopology = {
  isShared: true,
  topology: 'shared',
  servers: 3,
  sentinels: 3,
  pods: 3,
  downAfter: 3,
  hasVolumes: true,
  appendOnly: true,
  snapshots: true,
  keepsKeys: true,
  backlog: 0,
  exporter: true,
  tls: true,
  masterProxies: true,
  hasMover: true,
  hasGateway: true,
  hasRelay: true,
  backup: { overdueAfter: 0, testOverdueAfter: 0 },
  hasArchive: true,
  interval: 30,
};

/**
 * One PrometheusRule and one Grafana dashboard for all topologies of a cluster. The alerts apply to each topology that
 * sets `metrics.rules.shared`, with that topology's own thresholds. The dashboard has a menu for the namespace and the
 * topology.
 *
 * @example
 * new SharedMonitoring(chart, 'Monitoring', { namespace: 'monitoring', labels: { release: 'prometheus' } });
 *
 * @group Constructs
 */
export class SharedMonitoring extends Construct {
  constructor(scope: Construct, id: string, props: SharedMonitoringProps = {}) {
    super(scope, id);
    assertOptions('SharedMonitoring', SCHEMA, props);
    const { namespace, labels, runbooks } = props;
    const spec = { groups: alertGroups(ANY_TOPOLOGY, runbooks) };
    addPrometheusObject(this, 'Rules', 'PrometheusRule', { name: `${NAME}-alerts`, namespace, labels }, spec);
    const metadata = { name: `${NAME}-dashboard`, namespace, labels: { ...GRAFANA_LABEL, ...labels } };
    addDashboard(this, metadata, NAME, dashboard({ ...ANY_TOPOLOGY, isSite: true }, true));
  }
}
