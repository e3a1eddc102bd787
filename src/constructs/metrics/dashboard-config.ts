import { Construct } from 'constructs';
import type { Labels } from '../../contract/labels.js';
import { Names } from '../../contract/names.js';
import { addConfigMap, metadata, type PartProps } from '../kube/objects.js';
import { dashboard } from './dashboard/dashboard.js';
import type { MonitoredTopology } from './monitored-topology.js';

/** Options for the ConfigMap with the Grafana dashboard. */
export interface DashboardOptions {
  /**
   * Labels for the dashboard's ConfigMap. They are merged with the default label `grafana_dashboard`, and can override
   * its value.
   * @default { grafana_dashboard: '1' }
   */
  readonly labels?: Labels;
  /** Annotations for the dashboard's ConfigMap, such as `grafana_folder: Redis`. @default - none */
  readonly annotations?: Labels;
}

export interface DashboardConfigProps extends PartProps {
  readonly dashboard: DashboardOptions;
  readonly monitored: MonitoredTopology;
  /** Whether the topology has alert rules. The dashboard then shows the firing alerts. */
  readonly hasAlerts: boolean;
}

/** The label by which Grafana's sidecar discovers dashboards. */
export const GRAFANA_LABEL = { grafana_dashboard: '1' };

export class DashboardConfig extends Construct {
  constructor(scope: Construct, id: string, props: DashboardConfigProps) {
    super(scope, id);
    const { topology, dashboard: options, monitored, hasAlerts } = props;
    const name = new Names(topology).dashboard;
    const own = metadata(props, name, undefined, { ...options, labels: { ...GRAFANA_LABEL, ...options.labels } });
    const text = `${JSON.stringify(dashboard(monitored, hasAlerts), undefined, 1)}\n`;
    addConfigMap(this, 'Resource', own, { data: { [`${name}.json`]: text } });
  }
}
