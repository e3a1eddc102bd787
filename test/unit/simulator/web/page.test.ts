// @module-tag slow
import axe from 'axe-core';
import type { Page } from 'playwright-core';
import { describe, expect, it } from 'vitest';
import { InteractiveSession } from '../../../../simulator/scenarios/session.js';
import { STORIES } from '../../../../simulator/scenarios/stories.js';
import { DEFAULT_URL_STATE, formatUrlState, parseUrlState } from '../../../../simulator/scenarios/url-state.js';
import { browserOfFile, hasChromium } from './support.js';

const KILLED = formatUrlState({ ...DEFAULT_URL_STATE, acts: [{ at: 9000, act: 'master-killed' }], time: 12_000 });

describe.skipIf(!hasChromium)('the page, in Chromium', () => {
  const open = browserOfFile();
  /** Returns the events that the page lists, newest first. */
  const eventsOf = (page: Page) => page.locator('.events li').allTextContents();

  it.each([
    ['a failover', KILLED],
    ['a partition', formatUrlState({ ...(STORIES[1] as (typeof STORIES)[0]).urlState, time: 20_000 })],
    [
      'a custom topology',
      formatUrlState({
        ...DEFAULT_URL_STATE,
        yaml: 'profile: cache\nservers: 5',
        seed: 3,
        time: 15_000,
        acts: [{ at: 9000, act: 'zone-lost' }],
      }),
    ],
    ['a schedule from the test suite', 'test=many&seed=42&t=30000'],
  ])('produces the same events as Node.js: %s', { tags: 'long' }, async (_, hash) => {
    const { page, errors } = await open(hash);
    const session = new InteractiveSession(parseUrlState(hash).urlState);
    const expected = session.notes
      .slice(-200)
      .reverse()
      .map(({ at, note: [who, what] }) => `${(at / 1000).toFixed(3)} ${who}: ${what}`);
    expect(expected.length).toBeGreaterThan(25);
    expect(await eventsOf(page)).toEqual(expected);
    expect(errors).toEqual([]);
  });

  it('makes no network requests', async () => {
    const { page, requests } = await open(KILLED);
    await page.getByRole('button', { name: 'Run (space)' }).click();
    await page.waitForTimeout(300);
    expect(requests).toEqual([]);
  });

  it('works with the keyboard only: select a pod, kill its server and watch the failover', {
    tags: 'long',
  }, async () => {
    const { page } = await open();
    const status = page.getByRole('status');
    await expect.poll(() => status.textContent()).toBe('redis-0 is master; the topology is healthy');
    await page.keyboard.press('1');
    await page.keyboard.press('k');
    for (let step = 0; step < 40 && !/redis-[12] is master/.test((await status.textContent()) ?? ''); step++) {
      await page.keyboard.press('.');
    }
    expect(await status.textContent()).toMatch(/^redis-[12] is master; not healthy/);
    await page.keyboard.press('Space');
    await expect
      .poll(() => status.textContent(), { timeout: 20_000 })
      .toMatch(/^redis-[12] is master; the topology is healthy$/);
    expect(page.url()).toMatch(/faults=kill-server:0@8000/);
  });

  it('rewinds to the beginning', { tags: 'long' }, async () => {
    const { page } = await open(KILLED);
    await page.getByRole('button', { name: 'Rewind' }).click();
    expect(await page.locator('.clock').textContent()).toBe('8.000 s');
    expect(await page.getByRole('status').textContent()).toBe('redis-0 is master; the topology is healthy');
  });

  it('accepts a pasted topology, and shows the same errors as validate', async () => {
    const { page } = await open();
    const text = page.getByLabel('Your own topology');
    await text.fill('servers: 4\n');
    await page.getByRole('button', { name: 'Start again' }).click();
    expect(await page.getByRole('alert').textContent()).toMatch(
      /^topology\.yaml:1:10: 'servers' must be an odd number of at least 3/,
    );
    await text.fill('profile: cache\nservers: 5\n');
    await page.getByRole('button', { name: 'Start again' }).click();
    expect(await page.locator('.problems').textContent()).toBe('');
    expect(await page.getByRole('button', { name: /^pod \d runs$/ }).count()).toBe(5);
  });

  it('reports invalid parameters in the URL', { tags: 'long' }, async () => {
    const { page } = await open('seed=x&profile=cache');
    expect(await page.getByRole('alert').textContent()).toBe(
      "'seed' must be a whole number from 0 to 999999999, got 'x'",
    );
  });

  it('plays a story, and the ledger shows the writes that async loses in a partition', { tags: 'long' }, async () => {
    const { page } = await open(formatUrlState({ ...(STORIES[1] as (typeof STORIES)[0]).urlState, time: 45_000 }));
    const value = (name: string) =>
      page
        .locator('dl.ledger div', { has: page.getByText(name, { exact: true }) })
        .locator('dd')
        .textContent();
    expect(Number(await value('lost'))).toBeGreaterThan(50);
    expect(await value('lost, though confirmed')).toBe('0');
    expect(await page.locator('.told').textContent()).toMatch(/discards the writes that it accepted while isolated/);
  });

  const LOOKS = [
    ['light', { colorScheme: 'light', viewport: { width: 1280, height: 900 } }],
    ['dark', { colorScheme: 'dark', viewport: { width: 1280, height: 900 } }],
    ['phone', { colorScheme: 'light', viewport: { width: 360, height: 740 } }],
    [
      'phone, dark, reduced motion',
      { colorScheme: 'dark', viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' },
    ],
  ] as const;

  it.each(LOOKS)('has no axe accessibility violations: %s', { tags: 'long' }, async (_, look) => {
    const { page } = await open(
      formatUrlState({ ...DEFAULT_URL_STATE, acts: [{ at: 9000, act: 'partition' }], time: 14_000 }),
      look,
    );
    await page.evaluate(axe.source);
    const violations = await page.evaluate(async () => {
      const { violations } = await (window as unknown as { axe: typeof axe }).axe.run(document);
      return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`);
    });
    expect(violations).toEqual([]);
  });

  it('fits a width of 360 pixels, except for elements with their own scrollbar', { tags: 'long' }, async () => {
    const { page } = await open(KILLED, { viewport: { width: 360, height: 740 } });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  });

  it('needs at most 1/30 s of CPU time for a frame with 5 servers and 5 Sentinels', {
    tags: 'long',
  }, async () => {
    const { page } = await open(
      formatUrlState({ ...DEFAULT_URL_STATE, yaml: 'servers: 5', acts: [{ at: 9000, act: 'partition' }], time: 9500 }),
    );
    await page.getByRole('button', { name: 'Run (space)' }).click();
    // Unlike the time between frames, the main thread's CPU time does not depend on the tests that run beside this one.
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Performance.enable', { timeDomain: 'threadTicks' });
    const frames = 60;
    await page.evaluate(async (count) => {
      for (let frame = 0; frame < count; frame++) await new Promise(requestAnimationFrame);
    }, frames);
    const { metrics } = await devTools.send('Performance.getMetrics');
    const seconds = metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN;
    expect(seconds).toBeGreaterThan(0);
    expect(seconds / frames).toBeLessThan(1 / 30);
  });
});
