import { App, Chart } from 'cdk8s';
import { SharedMonitoring } from '../../constructs/metrics/shared-monitoring.js';
import type { monitoringCommand } from '../commands/local.js';
import { type OptionsOf, UsageError } from '../shared/command.js';
import { printObjects } from '../shared/yaml.js';

export function run({ namespace, label = [], runbooks, json }: OptionsOf<typeof monitoringCommand>): void {
  const chart = new Chart(new App(), 'monitoring');
  new SharedMonitoring(chart, 'Shared', { namespace, labels: Object.fromEntries(label.map(parseLabel)), runbooks });
  printObjects(json, chart.toJson());
}

function parseLabel(text: string): [string, string] {
  const [, key, value] = /^([\w./-]+)=([\w.-]*)$/.exec(text) ?? [];
  if (key === undefined || value === undefined) throw new UsageError(`--label must be KEY=VALUE, got '${text}'`);
  return [key, value];
}
