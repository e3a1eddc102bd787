import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { listPages, routeOf, sidebarOf } from '../../../tools/site/navigation.ts';
import { CHROMIUM } from '../../support/chromium.js';
import { anchorsOf, PAGES, read, root } from './support/pages.js';

it('the sidebar adds pages that the index omits, and omits pages that do not exist', () => {
  const pages = new Map([
    ['docs/index.md', '# Documentation\n\n## Start\n\n- [Install](install.md): how\n- [Gone](gone.md)\n'],
    ['docs/install.md', '# Installation\n'],
    ['docs/new.md', '# A new page\n'],
  ]);
  expect(sidebarOf(pages)).toMatchObject([
    { text: 'Start', items: [{ text: 'Install', link: '/docs/install' }] },
    { text: 'More', items: [{ text: 'A new page', link: '/docs/new' }] },
  ]);
});

it('the site has the same pages that the documentation tests check', () => {
  expect([...listPages(root).keys()]).toEqual([...PAGES].sort());
});

describe.skipIf(!CHROMIUM)('the built site', { tags: 'long' }, () => {
  // GitHub Pages serves a project's site under a path, so the test does too.
  const SITE = 'http://localhost/project';
  let folder: string;
  let browser: Browser;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'site-'));
    const env = { ...process.env, NODE_ENV: 'production', SITE_BASE: '/project' };
    execFileSync('npm', ['run', '-s', 'site', '--', '--outDir', folder], { cwd: root, env });
    browser = await chromium.launch({ executablePath: CHROMIUM, args: ['--no-sandbox'] });
  }, 600_000);

  afterAll(async () => {
    await browser?.close();
    if (folder) rmSync(folder, { recursive: true, force: true });
  });

  const fileOf = (page: string) => `${routeOf(page).replace(/\/$/, '/index')}.html`;

  /** Opens a page, and fails the test if it throws an error or requests anything from outside the site. */
  async function open(path: string, width = 1280): Promise<Page> {
    const page = await browser.newPage({ viewport: { width, height: 900 } });
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    await page.route('**', (route) => {
      const url = route.request().url();
      if (url.startsWith(`${SITE}/`)) return route.fulfill({ path: join(folder, url.slice(SITE.length)) });
      errors.push(`unexpected request: ${url}`);
      return route.abort();
    });
    onTestFinished(async () => {
      await page.close();
      expect(errors).toEqual([]);
    });
    await page.goto(`${SITE}${fileOf(path)}`);
    // Buttons work only after Vue has mounted the page.
    await page.waitForFunction('document.querySelector("#app").__vue_app__');
    return page;
  }

  it.each([
    ['split brain', 'guarantees'],
    ['RPO', 'backups'],
    ['point-in-time recovery', 'backups'],
    ['port-forward', 'runbooks'],
    ['Istio', 'service-mesh'],
    ['OOM', 'runbooks'],
    ['Bitnami', 'migration'],
  ])('a search for "%s" finds %s.md first', async (query, expected) => {
    const page = await open('README.md');
    await page.getByRole('button', { name: 'Search' }).click();
    await page.locator('#localsearch-input').fill(query);
    expect(await page.locator('a.result').first().getAttribute('href')).toContain(`/docs/${expected}.html`);
  });

  it('has the same heading anchors as GitHub', () => {
    const missing = PAGES.flatMap((page) => {
      const html = readFileSync(join(folder, fileOf(page)), 'utf8');
      return [...anchorsOf(page)].filter((id) => !html.includes(` id="${id}"`)).map((id) => `${page}#${id}`);
    });
    expect(missing).toEqual([]);
  });

  it.each(['README.md', 'docs/configuration/network.md', 'docs/api.md'])(
    '%s fits the width of a phone',
    async (path) => {
      const page = await open(path, 375);
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(375);
    },
  );

  it.each(PAGES.filter((page) => read(page).includes('```mermaid')))('draws the diagrams of %s', async (path) => {
    const page = await open(path);
    const count = read(path).match(/^```mermaid/gm)?.length;
    await expect.poll(() => page.locator('.diagram > svg').count(), { timeout: 60_000 }).toBe(count);
  });

  it('opens the simulator from the navigation bar, and returns to the documentation', async () => {
    const page = await open('README.md');
    await page.locator('.VPNavBarMenu').getByRole('link', { name: 'Simulator' }).click();
    await page.locator('#simulator button').first().waitFor();
    expect(page.url()).toContain(`${SITE}/simulator/index.html`);
    await page.getByRole('link', { name: 'Get started' }).click();
    await page.waitForURL(`${SITE}/docs/getting-started.html`);
  });
});
