// Synthesizes the cdk8s charts in charts/*.ts to dist/NAME/, with the same files as the CLI writes for a topology. Each chart
// is the default export `(app: App) => Chart`. The build compiles them into this tool, which is not part of the package.
//
// Usage: node build/synth-charts.js [FOLDER]
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { App, type Chart } from 'cdk8s';
import { CHARTS, isTypeScriptChart } from '../src/cli/shared/charts.js';
import { objectFiles } from '../src/cli/synth/forms/form.js';
import { writeFolders } from '../src/cli/synth/write.js';

async function synthesize(name: string) {
  const { default: createChart }: { default: (app: App) => Chart } = await import(`../charts/${name}.ts`);
  const objects = createChart(new App()).toJson();
  return { name, source: `${CHARTS}/${name}.ts`, files: objectFiles({ name, objects }, name, false) };
}

const names = readdirSync(CHARTS)
  .map((file) => basename(file, '.ts'))
  .filter(isTypeScriptChart);

Promise.all(names.sort().map(synthesize)).then((folders) => {
  for (const { path, change } of writeFolders(folders, { output: process.argv[2] })) console.log(path, change);
});
