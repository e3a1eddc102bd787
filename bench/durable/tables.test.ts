import { expect, it } from 'vitest';
import { read } from '../../test/repository/docs/support/pages.js';
import { readRecord } from '../compare/record.js';
import { relayPages } from './tables.js';

it.each([...relayPages(readRecord('relay'), read)])('%s shows the record of every target', (page, text) => {
  expect(read(page)).toBe(text);
  expect(text).not.toContain('NaN');
});
