// Commands that process the results of a run, without a cluster:
//   check HISTORY…         Evaluates histories again. Exits with 1 if a confirmed write was lost.
//   pages                  Generates the tables in docs/ and the README from bench/records (`npm run docs`).
//   plot HISTORY FILE.svg  Draws a chart of one failover.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { evaluateFault } from '../../support/load/evaluate.js';
import { parseHistory } from '../../support/load/history.js';
import { FOLDER, pagesOf, readMeasurements } from './pages.js';
import { plot } from './plot.js';

const [command, ...args] = process.argv.slice(2);
const read = (file: string | undefined): string => {
  if (!file) throw new Error(`${command}: the name of a file is missing`);
  return readFileSync(file, 'utf8');
};

switch (command) {
  case 'check':
    for (const file of args) {
      const { staleReads, pinnedStaleReads, ...found } = evaluateFault(parseHistory(read(file)));
      console.log(file, { ...found, staleReads: staleReads.length, pinnedStaleReads: pinnedStaleReads.length });
      if (found.lostConfirmed.length > 0) process.exitCode = 1;
    }
    break;
  case 'pages':
    writePages();
    break;
  case 'plot': {
    const [history, target] = args;
    if (!target) throw new Error('plot: the name of the SVG file is missing');
    writeFileSync(target, plot(parseHistory(read(history))));
    break;
  }
  default:
    throw new Error(`the command must be one of check, pages, plot, got '${command}'`);
}

function writePages(): void {
  mkdirSync(FOLDER, { recursive: true });
  const pages = pagesOf(readMeasurements(read), read);
  for (const [page, text] of pages) writeFileSync(page, text);
  const old = readdirSync(FOLDER).map((file) => `${FOLDER}/${file}`);
  for (const page of old.filter((page) => !pages.has(page))) rmSync(page);
}
