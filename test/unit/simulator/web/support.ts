import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, onTestFinished } from 'vitest';
import { CHROMIUM } from '../../../support/chromium.js';

/** Whether Chromium is installed. The browser tests are skipped without it. */
export const hasChromium = CHROMIUM !== undefined;

const INDEX = join(import.meta.dirname, '../../../../build/web/index.html');

interface Opened {
  readonly page: Page;
  /** The URLs that the page requested, other than its own files. */
  readonly requests: string[];
  readonly errors: string[];
}

/**
 * Launches one browser for the test file, and returns a function that opens the built page with a URL fragment. Each
 * page is closed when its test ends, because a running simulation occupies a CPU.
 */
export function browserOfFile(): (hash?: string, options?: Parameters<Browser['newPage']>[0]) => Promise<Opened> {
  let browser: Browser | undefined;
  beforeAll(async () => {
    // The sandbox is off because tests also run as root in containers. Only the project's own page is loaded.
    if (hasChromium) browser = await chromium.launch({ executablePath: CHROMIUM, args: ['--no-sandbox'] });
  });
  afterAll(() => browser?.close());
  return async (hash = '', options = {}) => {
    if (!browser) throw new Error('there is no Chromium');
    const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, ...options });
    onTestFinished(() => page.close());
    const requests: string[] = [];
    const errors: string[] = [];
    const own = pathToFileURL(join(INDEX, '..')).href;
    page.on('request', (request) => {
      if (!request.url().startsWith(own) && !request.url().startsWith('data:')) requests.push(request.url());
    });
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error') errors.push(message.text());
    });
    await page.goto(`${pathToFileURL(INDEX).href}${hash === '' ? '' : `#${hash}`}`);
    return { page, requests, errors };
  };
}
