import type { Duration } from 'cdk8s';
import { Construct } from 'constructs';
import { COMPONENT, type Component, type Labels, objectNames, selector, TOPOLOGY } from '../../contract/names.js';
import { addPrometheusObject, addService, metadata, type PartProps, type ServicePort } from '../kube/objects.js';

/** The kind of Prometheus Operator object that configures scraping. */
export type MonitorKind = 'PodMonitor' | 'ServiceMonitor';

/** Options for the PodMonitor or ServiceMonitor. */
export interface MonitorOptions {
  /**
   * The kind of Prometheus Operator monitor. For a ServiceMonitor, a Service is created too.
   * @default PodMonitor
   * @see https://prometheus-operator.dev/docs/developer/getting-started/
   */
  readonly kind?: MonitorKind;
  /** The scrape interval, in whole seconds. @default - the global interval of Prometheus */
  readonly interval?: Duration;
  /** Labels for the monitor, to match the selector of your Prometheus. @default - none */
  readonly labels?: Labels;
}

/** `MonitorOptions` with the default kind filled in. */
export type ResolvedMonitor = MonitorOptions & { readonly kind: MonitorKind };

export interface MonitorsProps extends PartProps {
  readonly monitor: ResolvedMonitor;
  readonly scraped: readonly ScrapeTarget[];
}

/**
 * A PodMonitor or ServiceMonitor for each component. A ServiceMonitor gets its own headless Service. That Service also
 * includes pods that are not ready, because their metrics matter most.
 *
 * Every series gets two labels in addition to `namespace` and `pod`. `topology` distinguishes the topologies in a
 * namespace, and `endpoint` distinguishes two URL paths on the same port.
 */
export class Monitors extends Construct {
  constructor(scope: Construct, id: string, props: MonitorsProps) {
    super(scope, id);
    for (const scraped of props.scraped) this.add(scraped, props);
  }

  private add({ component, endpoints }: ScrapeTarget, props: MonitorsProps): void {
    const { topology, monitor } = props;
    const name = objectNames(topology).metrics(component);
    const matchLabels = selector(topology, component);
    const own = metadata(props, name, component, monitor);
    const monitorEndpoints = endpoints.map((endpoint) => monitored(endpoint, props));
    if (monitor.kind === 'PodMonitor') {
      const spec = { selector: { matchLabels }, podMetricsEndpoints: monitorEndpoints };
      addPrometheusObject(this, `${component}-monitor`, 'PodMonitor', own, spec);
      return;
    }
    const metricsLabels = { [METRICS_LABEL]: name };
    const service = metadata(props, name, component, { labels: metricsLabels });
    addService(this, `${component}-service`, service, {
      clusterIp: 'None',
      publishNotReadyAddresses: true,
      // Some admission policies refuse a selector that another Service has.
      selector: { [TOPOLOGY]: topology, [COMPONENT]: component },
      ports: servicePorts(endpoints),
    });
    addPrometheusObject(this, `${component}-monitor`, 'ServiceMonitor', own, {
      // Argo CD overwrites the instance label of the Service, so the monitor must not select by it.
      selector: { matchLabels: { [TOPOLOGY]: topology, ...metricsLabels } },
      endpoints: monitorEndpoints,
    });
  }
}

/**
 * The label that distinguishes a metrics Service from the other Services of the same pods, so that each pod is scraped
 * once.
 */
const METRICS_LABEL = 'cdk8s-redis-sentinel/metrics';

function servicePorts(endpoints: readonly ScrapeEndpoint[]): ServicePort[] {
  const ports = new Map(endpoints.map(({ port, number }) => [port, number]));
  return [...ports].map(([name, port]) => ({ name, port, targetPort: name }));
}

function monitored(endpoint: ScrapeEndpoint, { topology, monitor }: MonitorsProps) {
  const { port, path, params, of } = endpoint;
  const interval = monitor.interval && `${monitor.interval.toSeconds()}s`;
  const labels = { topology, endpoint: of };
  const relabelings = Object.entries(labels).map(([targetLabel, replacement]) => ({
    action: 'replace',
    targetLabel,
    replacement,
  }));
  return { port, path, params, interval, relabelings };
}

/** An HTTP endpoint that Prometheus scrapes. */
export interface ScrapeEndpoint {
  /**
   * The process that the metrics describe, such as `agent` or `redis`. It becomes the label `endpoint`, which
   * distinguishes the series of two URL paths on the same port.
   */
  readonly of: string;
  /** The name of the container's port. */
  readonly port: string;
  readonly number: number;
  readonly path: string;
  readonly params?: Readonly<Record<string, readonly string[]>>;
}

/** The metrics endpoints of one component's pods. */
export interface ScrapeTarget {
  readonly component: Component;
  readonly endpoints: readonly ScrapeEndpoint[];
}
