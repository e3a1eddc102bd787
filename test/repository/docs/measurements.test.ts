import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { FOLDER, pagesOf, readMeasurements } from '../../e2e/faults/pages.js';
import { read, root } from './support/pages.js';

const pages = pagesOf(readMeasurements(read), read);

it.each([...pages])('%s shows the recorded results of the fault suite and the cluster tests', (page, text) => {
  expect(existsSync(join(root, page)) && read(page)).toBe(text);
});

it('has a page for each measured profile, and no others', () => {
  const found = readdirSync(join(root, FOLDER)).map((file) => `${FOLDER}/${file}`);
  expect(found.sort()).toEqual([...pages.keys()].filter((page) => page.startsWith(`${FOLDER}/`)).sort());
});
