import type { MonitoredTopology } from '../../src/constructs/metrics/monitored-topology.js';
import { ALERT_PREFIX, type Alert } from '../../src/constructs/metrics/rules/alert.js';
import { alertGroups } from '../../src/constructs/metrics/rules/alerts.js';
import { memoryBudget } from '../../src/constructs/server/memory-budget.js';

const MARKED = /<!-- alerts -->[\s\S]*?<!-- end -->/;

/** A topology with all features enabled, so that every alert is generated. */
const EVERYTHING: MonitoredTopology = {
  topology: 'production',
  servers: 3,
  sentinels: 3,
  pods: 3,
  downAfter: 3,
  hasVolumes: true,
  appendOnly: true,
  snapshots: true,
  keepsKeys: true,
  backlog: memoryBudget(2 ** 30).backlog,
  exporter: true,
  tls: true,
  masterProxies: true,
  hasMover: true,
  hasGateway: true,
  backup: { overdueAfter: 26 * 3600, testOverdueAfter: 170 * 3600 },
  hasArchive: true,
  interval: 30,
};

const SOURCES: Readonly<Record<string, string>> = {
  agents: 'agents',
  servers: 'exporter',
  proxies: 'HAProxy',
  gateways: 'gateway',
  archive: 'archiver',
  sites: 'bridge',
  backups: 'kube-state-metrics',
};

/** Returns the page with its table of alerts regenerated. */
export function withAlertTable(page: string): string {
  if (!MARKED.test(page)) throw new Error('the page has no marks <!-- alerts --> and <!-- end -->');
  // A topology with `standbyOf` has different alerts than one that receives a migration or restore, so add those too.
  const siteGroups = alertGroups({ ...EVERYTHING, isSite: true }).filter(({ name }) => name.endsWith('.sites'));
  const rows = [...alertGroups(EVERYTHING), ...siteGroups].flatMap(({ name, rules }) =>
    rules.map((alert) => rowOf(alert, SOURCES[name.split('.').at(-1) ?? ''] ?? '')),
  );
  const table = [
    '| alert | severity | fires after | description | metrics source |',
    '|---|---|---|---|---|',
    ...rows,
  ].join('\n');
  return page.replace(MARKED, () => `<!-- alerts -->\n\n${table}\n\n<!-- end -->`);
}

function rowOf({ alert, labels, annotations, for: pendingFor }: Alert, source: string): string {
  const link = `[\`${alert.slice(ALERT_PREFIX.length)}\`](runbooks.md#${alert.toLowerCase()})`;
  return `| ${[link, labels.severity, pendingFor ?? 'at once', firstSentence(annotations.description ?? ''), source].join(' | ')} |`;
}

/** The first sentence of an alert's description. */
function firstSentence(description: string): string {
  const [sentence = ''] = description.split(/(?<=\.) /);
  return sentence.replace(/\.$/, '');
}
