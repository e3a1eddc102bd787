import type { Watched } from './watched.js';

/** What kube-state-metrics tells of a CronJob. It knows of no topologies. */
export class CronJobSeries {
  constructor(
    private readonly watched: Watched,
    private readonly cronJob: string,
  ) {}

  /** When it was made, in seconds since 1970. */
  get created(): string {
    return this.of('created');
  }

  /** For how long it has not been successful, seconds: before the first time, since it was made. */
  get sinceSuccess(): string {
    return `time() - max by (namespace) (${this.of('status_last_successful_time')} or ${this.created})`;
  }

  private of(metric: string): string {
    const { namespace } = this.watched;
    const labels = { ...(namespace !== undefined && { namespace }), cronjob: this.cronJob };
    const pairs = Object.entries(labels).map(([name, value]) => `${name}="${value}"`);
    return `kube_cronjob_${metric}{${pairs.join(', ')}}`;
  }
}
