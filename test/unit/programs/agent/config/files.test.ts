import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  readStateFile,
  repairStateFile,
  writeStateFile,
} from '../../../../../src/programs/agent/storage/durable-files.js';
import { temporary } from '../../../../support/agent/engine.js';

const STATE = { phase: 'active', id: '64e37a4ee21c9904' };

it.each<[string, (text: string) => string]>([
  ['truncated', (text) => text.slice(0, 20)],
  ['emptied', () => ''],
  ['zero-filled', (text) => text.slice(0, 20).padEnd(text.length, '\0')],
  ['changed and stripped of its checksum', (text) => text.replace('64e3', '0000').replace('checksum', 'checksul')],
  ['replaced by an empty object', () => '{}'],
  ['changed to other valid JSON', (text) => text.replace('64e3', '0000')],
])('a state file that is %s is restored from its other copy, and is never taken for absent', async (_, damage) => {
  const path = join(temporary(), 'state.json');
  expect(readStateFile(path)).toBeUndefined();
  await writeStateFile(path, STATE);
  const text = readFileSync(path, 'utf8');
  for (const copy of [path, `${path}.copy`]) {
    writeFileSync(copy, damage(text));
    expect(readStateFile(path)).toEqual(STATE);
    expect(await repairStateFile(path)).toBe(true);
    expect(readFileSync(copy, 'utf8')).toBe(text);
  }
  expect(await repairStateFile(path)).toBe(false);
  for (const copy of [path, `${path}.copy`]) writeFileSync(copy, damage(text));
  expect(() => readStateFile(path)).toThrow('no copy is intact');
});
