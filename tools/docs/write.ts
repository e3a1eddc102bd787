import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runJob } from '../../simulator/scenarios/job.js';
import { SCHEMA_FILE, topologyJsonSchema } from '../../src/topology-file/json-schema.js';
import { withAlertTable } from './alerts.js';
import { CHARTS, renderChart } from './charts.js';
import { withCommands } from './commands.js';
import { CONFIGURATION_INDEX, configurationPages } from './configuration.js';
import { withDiffOutput } from './diff-output.js';
import { extract } from './medians.js';
import { jobOfPage, withSimulated } from './simulated.js';

// Regenerates the JSON schema, the generated sections of the documentation, the pictures and the cluster measurements
// that are bundled with the simulator. `npm run docs` runs this file as build/docs.js.

const ROOT = join(__dirname, '..');

writeFileSync(join(ROOT, SCHEMA_FILE), `${JSON.stringify(topologyJsonSchema(), undefined, 2)}\n`);
for (const [page, text] of configurationPages(readFileSync(join(ROOT, CONFIGURATION_INDEX), 'utf8'))) {
  writeFileSync(join(ROOT, page), text);
}
rewrite('docs/day-2.md', (page) =>
  withDiffOutput(page, readFileSync(join(ROOT, 'charts/production.yaml'), 'utf8'), join(__dirname, 'main.js')),
);
rewrite('docs/metrics.md', withAlertTable);
rewrite('docs/cli.md', (page) => {
  const described = execFileSync(process.execPath, [join(__dirname, 'main.js'), 'help', '--json'], {
    encoding: 'utf8',
  });
  return withCommands(page, JSON.parse(described));
});

const report = JSON.parse(readFileSync(join(ROOT, 'bench/records/report.json'), 'utf8'));
const medians = extract(report);
writeFileSync(join(ROOT, 'simulator/scenarios/measured.json'), `${JSON.stringify(medians, undefined, 2)}\n`);

mkdirSync(join(ROOT, 'docs/pictures'), { recursive: true });
for (const picture of CHARTS) writeFileSync(join(ROOT, `docs/pictures/${picture.name}.svg`), renderChart(picture));

runJob(jobOfPage(), join(__dirname, 'scenario-worker.js')).then((rows) => {
  rewrite('bench/records/simulated-and-measured.md', (page) => withSimulated(page, rows, medians));
});

function rewrite(file: string, change: (page: string) => string): void {
  const path = join(ROOT, file);
  writeFileSync(path, change(readFileSync(path, 'utf8')));
}
