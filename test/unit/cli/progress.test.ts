import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Progress } from '../../../src/cli/shared/terminal.js';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

/** Returns the lines that a terminal would show, after erased text is removed. */
function screen(written: string): string[] {
  return written.split('\n').map((line) => line.split('\r\x1b[K').at(-1) ?? '');
}

it('on a terminal, shows the elapsed time until the next line is printed', () => {
  let written = '';
  const progress = new Progress({
    live: true,
    write: (text) => {
      written += text;
    },
  });
  progress.print('created job/cache-verify');
  vi.advanceTimersByTime(1000);
  expect(screen(written)).toEqual(['created job/cache-verify', '']);
  vi.advanceTimersByTime(4000);
  expect(screen(written)).toEqual(['created job/cache-verify', '… 5 s']);
  progress.print('wait  pod  its image is pulled');
  expect(screen(written)).toEqual(['created job/cache-verify', 'wait  pod  its image is pulled', '']);
  vi.advanceTimersByTime(2000);
  progress.end();
  vi.advanceTimersByTime(9000);
  expect(screen(written)).toEqual(['created job/cache-verify', 'wait  pod  its image is pulled', '']);
});

it('without a terminal, shows no timer', () => {
  let written = '';
  const progress = new Progress({
    live: false,
    write: (text) => {
      written += text;
    },
  });
  vi.advanceTimersByTime(60_000);
  progress.end();
  expect(written).toBe('');
});
