import type { MonitoredTopology } from './monitored-topology.js';

/** PromQL expressions for the kube-state-metrics series of a CronJob. These series have no `topology` label. */
export class CronJobSeries {
  constructor(
    private readonly monitored: MonitoredTopology,
    private readonly cronJob: string,
  ) {}

  /** PromQL for the CronJob's creation time, as a Unix timestamp. */
  get created(): string {
    return this.of('created');
  }

  /** PromQL for the seconds since the last successful run, or since the CronJob's creation if no run has succeeded. */
  get sinceSuccess(): string {
    return `time() - max by (namespace) (${this.of('status_last_successful_time')} or ${this.created})`;
  }

  private of(metric: string): string {
    const { namespace } = this.monitored;
    const labels = { ...(namespace !== undefined && { namespace }), cronjob: this.cronJob };
    const pairs = Object.entries(labels).map(([name, value]) => `${name}="${value}"`);
    return `kube_cronjob_${metric}{${pairs.join(', ')}}`;
  }
}
