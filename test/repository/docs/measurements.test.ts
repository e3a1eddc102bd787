import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { ClientOutcome } from '../../e2e/clients/record.js';
import type { Figure } from '../../e2e/cluster/support/figures.js';
import type { Outcome } from '../../e2e/faults/outcome.js';
import { type Beyond, FOLDER, pagesOf } from '../../e2e/faults/pages.js';
import { read, root } from './support/pages.js';

const kept = <T>(file: string) => JSON.parse(readFileSync(join(root, 'bench/records', file), 'utf8')) as readonly T[];
const [outcomes, figures] = [kept<Outcome>('report.json'), kept<Figure>('figures.json')];
const pages = pagesOf(
  { outcomes, figures, beyond: kept<Beyond>('beyond.json'), clients: kept<ClientOutcome>('clients.json') },
  read,
);

it.each([...pages])('%s shows the recorded results of the fault suite and the cluster tests', (page, text) => {
  expect(existsSync(join(root, page)) && read(page)).toBe(text);
});

it('has a page for each measured profile and for the clients, and no others', () => {
  const found = readdirSync(join(root, FOLDER)).map((file) => `${FOLDER}/${file}`);
  expect(found.sort()).toEqual([...pages.keys()].filter((page) => page.startsWith(`${FOLDER}/`)).sort());
});
