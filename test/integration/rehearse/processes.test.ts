import { expect, it } from 'vitest';
import { type ProcessInfo, parentsFirst } from '../../../src/cli/rehearse/processes.js';

const found = (pid: number, parent: number, program: string): ProcessInfo => ({
  pid,
  parent,
  session: 32_714,
  program,
});

it('sorts a server before its forked child, even if the child has a lower PID', () => {
  const leader = found(32_714, 1, 'sh');
  const server = found(32_716, 32_714, 'redis-server');
  const copying = found(530, 32_716, 'redis-server');
  expect(parentsFirst([copying, leader, server])).toEqual([leader, server, copying]);
});

it('sorts an orphaned process before its children', () => {
  const orphan = found(700, 1, 'sh');
  const child = found(20, 700, 'sleep');
  expect(parentsFirst([child, orphan])).toEqual([orphan, child]);
});
