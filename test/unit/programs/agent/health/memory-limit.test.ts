import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { EngineContainer } from '../../../../../src/programs/agent/engine/container.js';
import { MemoryLimitMonitor } from '../../../../../src/programs/agent/health/memory-limit.js';
import { testContext } from '../../../../support/agent/test-context.js';

const GIB = 2 ** 30;

it('reads the memory limit of the server container, and logs once that it is lower than planned', () => {
  const context = testContext(['10.0.0.1']);
  const asked: string[] = [];
  const redis = { runningToken: 'token', order: (what: string, token: string) => asked.push(`${what} ${token}`) };
  const limit = new MemoryLimitMonitor(context, GIB, redis as unknown as EngineContainer);
  const now = context.clock.now();
  /** Writes the container's reply, runs the check at that minute, and returns the status. */
  const answers = (text: string, minute: number) => {
    writeFileSync(join(context.settings.runDir, 'redis.limit'), text);
    limit.tick(now + minute * 60_000);
    return limit.status;
  };
  limit.tick(now);
  expect(limit.status).toBeUndefined();
  expect(answers('max\n', 1)).toBeUndefined();
  expect(answers('', 2)).toBeUndefined();
  expect(answers(`${GIB}\n`, 3)).toEqual({ limit: GIB, planned: GIB, isLowered: false });
  expect(context.said).toEqual([]);
  for (const minute of [4, 5]) expect(answers(`${GIB / 2}\n`, minute)).toMatchObject({ isLowered: true });
  expect(context.said).toEqual([`memory-limit-lowered limitBytes=${GIB / 2} plannedBytes=${GIB}`]);
  expect(asked).toEqual(Array.from({ length: 6 }, () => 'limit token'));
});
