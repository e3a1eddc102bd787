import { expect, it } from 'vitest';
import * as ports from '../../../src/contract/ports.js';
import { tableAfter } from './support/tables.js';

it('the threat model covers every port that a pod listens on', () => {
  const rows = tableAfter('docs/security.md', '### Access to a port');
  const covered = rows.flatMap(([names = '']) => names.match(/\d+/g) ?? []).map(Number);
  const missing = Object.entries(ports).filter(([, port]) => typeof port === 'number' && !covered.includes(port));
  expect(missing).toEqual([]);
});
