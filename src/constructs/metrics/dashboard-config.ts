import type { Construct } from 'constructs';
import type { Labels } from '../../contract/labels.js';
import { addConfigMap, type Metadata } from '../kube/objects.js';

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

/** The label by which Grafana's sidecar discovers dashboards. */
export const GRAFANA_LABEL = { grafana_dashboard: '1' };

/** Adds the ConfigMap with a dashboard, as the file `<name>.json`. */
export function addDashboard(scope: Construct, meta: Metadata, name: string, model: object): void {
  addConfigMap(scope, 'Dashboard', meta, { data: { [`${name}.json`]: `${JSON.stringify(model, undefined, 1)}\n` } });
}
