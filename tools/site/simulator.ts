// Adds the simulator to the built site. The simulator is a separate application that also runs without the site, so it
// gets the site's font and navigation bar here.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildPage } from '../build/page.ts';
import type { PageLink } from './navigation.ts';

/**
 * Writes the simulator into the folder `simulator` of the built site.
 * @param links The entries of the navigation bar.
 */
export async function writeSimulator(outDir: string, links: readonly PageLink[]): Promise<void> {
  const files = await buildPage();
  const anchors = links.map(({ text, link }) => `<a href="..${link}.html">${text}</a>`);
  files['index.html'] = files['index.html'].replace('<header>', `<nav>${anchors.join('')}</nav><header>`);

  const font = readdirSync(join(outDir, 'assets')).find((file) => file.startsWith('inter-roman-latin.'));
  files['simulator.css'] += `@font-face { font-family: Inter; font-weight: 100 900; src: url(../assets/${font}); }\n`;
  files['simulator.css'] += readFileSync(new URL('simulator.css', import.meta.url), 'utf8');

  mkdirSync(join(outDir, 'simulator'), { recursive: true });
  for (const [file, text] of Object.entries(files)) writeFileSync(join(outDir, 'simulator', file), text);
}
