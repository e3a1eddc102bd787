import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import type { Rehearsal } from '../../../../src/cli/rehearse/rehearsal.js';
import type { RuleGroup } from '../../../../src/constructs/kube/objects.js';
import { EXPORTER_PORT, GATEWAY_PORT, PROXY_STATUS_PORT } from '../../../../src/contract/ports.js';
import { derivedPassword } from '../../../../src/redis/internal-users.js';
import { freshAddress } from '../../../support/agent/addresses.js';
import { own } from '../../../support/own-processes.js';
import { programOf } from '../../../unit/constructs/metrics/support/programs.js';
import type { PlainObject } from '../../../unit/constructs/synth.js';
import type { RehearsedProxy } from './proxy.js';

export const PROMETHEUS = programOf('prometheus');
/** The path of redis_exporter, if it is installed. */
export const EXPORTER = programOf('redis_exporter') ?? programOf('prometheus-redis-exporter');

/**
 * The factor by which the scrape interval and all durations in the rules are shortened. An interval of 30 s becomes
 * 0.75 s, and `for: 2m` becomes 3 s, which is still four scrapes.
 */
const SPEED = 40;
const INTERVAL_MS = 30_000 / SPEED;

export interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [at: number, value: string];
}

/**
 * A real Prometheus that scrapes a rehearsal as the PodMonitors specify, and evaluates the manifest's rules at a higher
 * speed.
 */
export class RehearsedPrometheus {
  private readonly folder = mkdtempSync(join(tmpdir(), 'redis-sentinel-prometheus-'));
  private readonly address = `${freshAddress()}:9090`;
  private readonly exporters = new Map<string, ChildProcess>();

  constructor(
    private readonly rehearsal: Rehearsal,
    private readonly objects: readonly PlainObject[],
    private readonly proxy?: RehearsedProxy,
  ) {
    const rules = this.one('PrometheusRule').spec.groups as RuleGroup[];
    this.write('rules.yaml', { groups: rules.map(accelerated) });
    this.write('prometheus.yaml', {
      global: {
        scrape_interval: `${INTERVAL_MS}ms`,
        scrape_timeout: `${INTERVAL_MS}ms`,
        evaluation_interval: `${INTERVAL_MS}ms`,
      },
      rule_files: ['rules.yaml'],
      scrape_configs: this.jobs(),
    });
    for (const pod of this.hasExporters ? rehearsal.servers : []) this.exporters.set(pod, this.export(pod));
    const flags = [
      `--config.file=${join(this.folder, 'prometheus.yaml')}`,
      `--storage.tsdb.path=${join(this.folder, 'data')}`,
      `--web.listen-address=${this.address}`,
      '--log.level=error',
    ];
    const child = own(spawn(PROMETHEUS as string, flags, { stdio: ['ignore', 'ignore', 'inherit'] }));
    onTestFinished(async () => {
      const ended = new Promise((resolve) => child.once('close', resolve));
      child.kill('SIGKILL');
      for (const exporter of this.exporters.values()) exporter.kill('SIGKILL');
      await ended;
      rmSync(this.folder, { recursive: true, force: true });
    });
  }

  /**
   * Runs an instant query.
   * @throws if Prometheus is unreachable or rejects the query
   */
  async query(expr: string): Promise<Sample[]> {
    const answer = await fetch(`http://${this.address}/api/v1/query?query=${encodeURIComponent(expr)}`);
    const { status, error, data } = (await answer.json()) as PlainObject;
    if (status !== 'success') throw new Error(`${expr}: ${error}`);
    return data.result;
  }

  /** Returns the alerts that are firing, or that fired within a duration such as `1m`, without their common prefix. */
  async firing(within?: string): Promise<string[]> {
    const alerts = 'ALERTS{alertstate="firing"}';
    const samples = await this.query(within === undefined ? alerts : `count_over_time(${alerts}[${within}])`);
    return [...new Set(samples.map(({ metric }) => metric.alertname?.replace('RedisSentinel', '') ?? ''))].sort();
  }

  /** Waits until all of these alerts are firing. */
  async fire(...alerts: string[]): Promise<void> {
    let now: string[] = [];
    const fire = async () => {
      now = await this.firing();
      return alerts.every((alert) => now.includes(alert));
    };
    await this.rehearsal.until(fire, () => `of ${alerts} there fire only ${now}`, { everyMs: 200 });
  }

  endExporter(pod: string): void {
    this.exporters.get(pod)?.kill('SIGKILL');
  }

  private get hasExporters(): boolean {
    return EXPORTER !== undefined && this.endpoints().some(({ port }) => port === 'exporter');
  }

  /** Converts the PodMonitors' endpoints into scrape configs, as the Prometheus Operator does. */
  private jobs(): object[] {
    return this.endpoints()
      .filter(({ path, port }) => path === '/metrics' && this.targets(port).length > 0)
      .map(({ port, path, relabelings }) => ({
        job_name: port,
        metrics_path: path,
        static_configs: this.targets(port).map(({ pod, at }) => ({
          targets: [at],
          labels: { namespace: 'shop', pod, container: port },
        })),
        relabel_configs: relabelings.map(({ action, targetLabel, replacement }: PlainObject) => ({
          action,
          target_label: targetLabel,
          replacement,
        })),
      }));
  }

  private targets(port: string): { readonly pod: string; readonly at: string }[] {
    const { endpoints, pods } = this.rehearsal;
    const ofPods = (number: number) => pods.map((pod) => ({ pod, at: `${endpoints.addressOf(pod)}:${number}` }));
    if (port === 'agent') return ofPods(endpoints.agentPort);
    if (port === 'gateway') return ofPods(GATEWAY_PORT);
    if (port === 'exporter') return EXPORTER ? ofPods(EXPORTER_PORT) : [];
    return this.proxy ? [{ pod: 'proxy', at: `${this.proxy.address}:${PROXY_STATUS_PORT}` }] : [];
  }

  private endpoints(): PlainObject[] {
    const monitors = this.objects.filter(({ kind }) => kind === 'PodMonitor');
    return monitors.flatMap(({ spec }) => spec.podMetricsEndpoints);
  }

  private export(pod: string): ChildProcess {
    const { endpoints } = this.rehearsal;
    const flags = [
      `-redis.addr=redis://${endpoints.addressOf(pod)}:${endpoints.serverPort}`,
      // Debian's exporter cannot look up a user's password in the file.
      '-redis.user=exporter',
      `-redis.password=${derivedPassword(endpoints.internalPassword, 'exporter')}`,
      `-web.listen-address=${endpoints.addressOf(pod)}:${EXPORTER_PORT}`,
    ];
    return own(spawn(EXPORTER as string, flags, { stdio: 'ignore' }));
  }

  private one(kind: string): PlainObject {
    return this.objects.find((object) => object.kind === kind);
  }

  private write(name: string, content: object): void {
    writeFileSync(join(this.folder, name), stringify(content));
  }
}

function accelerated({ name, rules }: RuleGroup): RuleGroup {
  return {
    name,
    rules: rules.map(({ for: lasting, expr, ...rule }) => ({
      ...rule,
      expr: expr
        .replace(/\[([\dms]+)\]/g, (_, span) => `[${scaleDuration(span)}]`)
        .replace(/(waiting_seconds.*) > (\d+)$/, (_, metric, limit) => `${metric} > ${Number(limit) / SPEED}`),
      ...(lasting !== undefined && { for: scaleDuration(lasting) }),
    })),
  };
}

/** Divides a Prometheus duration by SPEED. */
function scaleDuration(span: string): string {
  const [, minutes = '0', seconds = '0'] = /^(?:(\d+)m)?(?:(\d+)s)?$/.exec(span) ?? [];
  return `${Math.round(((Number(minutes) * 60 + Number(seconds)) * 1000) / SPEED)}ms`;
}
